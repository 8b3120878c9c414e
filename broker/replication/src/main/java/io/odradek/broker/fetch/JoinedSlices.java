package io.odradek.broker.fetch;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.odradek.broker.net.OutboundRecords;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntPredicate;

/** Record batches from several ranges of a log, sent as one record set. */
record JoinedSlices(List<SliceRecords> parts) implements OutboundRecords {
    @Override
    public int sizeInBytes() {
        return parts.stream().mapToInt(SliceRecords::sizeInBytes).sum();
    }

    @Override
    public void copyTo(ByteBuffer target) {
        parts.forEach(part -> part.copyTo(target));
    }

    @Override
    public Object toMessage(IntPredicate reserveCopy) {
        int bytes = sizeInBytes();
        // They can only be sent by copying, so they are copied even if the copy budget is used up. They are still
        // charged, so that other responses use zero-copy.
        var _ = reserveCopy.test(bytes);
        ByteBuf buffer = PooledByteBufAllocator.DEFAULT.directBuffer(bytes);
        try {
            copyTo(buffer.nioBuffer(0, bytes));
            return buffer.writerIndex(bytes).retain();
        } finally {
            buffer.release();
        }
    }

    @Override
    public void drop() {
        parts.forEach(SliceRecords::drop);
    }
}
