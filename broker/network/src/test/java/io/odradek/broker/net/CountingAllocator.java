package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;

/** An allocator that records its buffers, so that tests can detect leaks and oversized allocations. */
final class CountingAllocator extends io.netty.buffer.AbstractByteBufAllocator {
    private final UnpooledByteBufAllocator delegate = new UnpooledByteBufAllocator(true);
    private final List<ByteBuf> allocated = new ArrayList<>();
    int largest;

    private ByteBuf count(ByteBuf buffer) {
        largest = Math.max(largest, buffer.capacity());
        allocated.add(buffer);
        return buffer;
    }

    long open() {
        return allocated.stream().filter(b -> b.refCnt() > 0).count();
    }

    @Override
    protected ByteBuf newHeapBuffer(int initial, int max) {
        return count(delegate.heapBuffer(initial, max));
    }

    @Override
    protected ByteBuf newDirectBuffer(int initial, int max) {
        return count(delegate.directBuffer(initial, max));
    }

    @Override
    public boolean isDirectBufferPooled() {
        return false;
    }
}
