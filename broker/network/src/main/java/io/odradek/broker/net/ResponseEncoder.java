package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ShareFetchResponse;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a response for the channel into one buffer of the exact size, passing large record data through without copying it.
 */
final class ResponseEncoder {
    /** Up to this much record data is copied into the response's buffer, instead of two more buffers for each partition. */
    private static final int COPIED_BYTES_MAX = 64 << 10;

    private ResponseEncoder() {}

    /**
     * Writes without flushing and returns the frame's size in bytes.
     *
     * @param reserveMemory passed to {@link OutboundRecords#toMessage}
     */
    static int write(
            ChannelHandlerContext context,
            ResponseWriter writer,
            InFlightRequest inFlightRequest,
            Response response,
            IntPredicate reserveMemory) {
        OutFrame frame = OutFrame.response(inFlightRequest.correlationId, response, inFlightRequest.version);
        int recordBytes = frame.totalBytes() - frame.bufferBytes();
        boolean whole = recordBytes == 0 || (recordBytes <= COPIED_BYTES_MAX && reserveMemory.test(recordBytes));
        int bytes = whole ? frame.totalBytes() : frame.bufferBytes();
        ByteBuf buffer = context.alloc().directBuffer(bytes, bytes);
        try {
            if (whole) {
                frame.writeWhole(buffer.internalNioBuffer(0, bytes));
                writer.send(context, buffer.writerIndex(bytes).retain());
            } else {
                frame.write(buffer.nioBuffer(0, bytes), new Sender(context, writer, buffer, reserveMemory));
            }
        } finally {
            buffer.release();
        }
        return frame.totalBytes();
    }

    /** Releases record data that was not sent. Only Fetch and ShareFetch responses contain any. */
    static void drop(Response response) {
        if (response instanceof FetchResponse fetch) {
            for (FetchResponse.FetchableTopicResponse topic : fetch.responses()) {
                for (FetchResponse.PartitionData partition : topic.partitions()) {
                    drop(partition.records());
                }
            }
        } else if (response instanceof ShareFetchResponse fetch) {
            fetch.responses().forEach(topic -> topic.partitions().forEach(partition -> drop(partition.records())));
        }
    }

    private static void drop(@Nullable RecordData data) {
        if (data instanceof OutboundRecords records) {
            records.drop();
        }
    }

    /** See {@link OutboundRecords#heldBytes}. */
    static long heldBytes(@Nullable Response response) {
        long bytes = 0;
        if (response instanceof FetchResponse fetch) {
            for (FetchResponse.FetchableTopicResponse topic : fetch.responses()) {
                for (FetchResponse.PartitionData partition : topic.partitions()) {
                    bytes += partition.records() instanceof OutboundRecords records ? records.heldBytes() : 0;
                }
            }
        }
        return bytes;
    }

    /** Sends the chunks of a frame in order. */
    private record Sender(
            ChannelHandlerContext context, ResponseWriter writer, ByteBuf buffer, IntPredicate reserveMemory)
            implements WireWriter.Chunks {

        @Override
        public void bytes(int from, int to) {
            send(buffer.retainedSlice(from, to - from));
        }

        @Override
        public void records(RecordData data) {
            switch (data) {
                case OutboundRecords outbound -> send(outbound.toMessage(reserveMemory));
                case ByteRecords(var bytes) -> send(Unpooled.wrappedBuffer(bytes));
                default -> {
                    ByteBuf copy = context.alloc().directBuffer(data.sizeInBytes());
                    data.copyTo(copy.nioBuffer(0, data.sizeInBytes()));
                    send(copy.writerIndex(data.sizeInBytes()));
                }
            }
        }

        private void send(Object message) {
            writer.send(context, message);
        }
    }
}
