package io.odradek.broker.fetch;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.odradek.broker.net.OutboundRecords;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntPredicate;

/** Batches from several places of a log, sent as one. */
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
        // There is no other way to send them, so they are copied even without room; others then are not.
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
