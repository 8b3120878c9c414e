package io.odradek.broker.fetch;

import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import io.odradek.broker.net.ReadableRegion;
import io.odradek.log.partition.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.jspecify.annotations.Nullable;

/**
 * A Netty file region that sends remote records from the cache, a chunk at a time. It keeps no reference to their memory,
 * so the cache can take it back from a client that does not read; the connection then fails.
 */
final class MemorySliceRegion extends AbstractReferenceCounted implements ReadableRegion {
    private static final int CHUNK_BYTES = 256 << 10;

    private final LogSlice slice;
    private long transferred;

    /** Takes ownership of the slice. */
    MemorySliceRegion(LogSlice slice) {
        this.slice = slice;
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    @Deprecated
    public long transfered() {
        return transferred;
    }

    @Override
    public long transferred() {
        return transferred;
    }

    @Override
    public long count() {
        return slice.sizeInBytes();
    }

    @Override
    public long transferTo(WritableByteChannel target, long position) throws IOException {
        int written = target.write(part(position, CHUNK_BYTES));
        transferred += Math.max(0, written);
        return written;
    }

    @Override
    public int read(ByteBuffer target, long from) throws IOException {
        ByteBuffer part = part(from, target.remaining());
        int length = part.remaining();
        target.put(part);
        return length;
    }

    private ByteBuffer part(long from, int bytesMax) throws IOException {
        @Nullable ByteBuffer all = slice.buffer();
        if (all == null) {
            throw new IOException("The client did not read its remote records before the cache needed their memory");
        }
        return all.slice((int) from, (int) Math.min(bytesMax, count() - from));
    }

    @Override
    protected void deallocate() {
        LogSlices.close(slice);
    }

    @Override
    public FileRegion retain() {
        super.retain();
        return this;
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }
}
