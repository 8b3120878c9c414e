package io.odradek.broker.convert;

import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import io.odradek.broker.net.ReadableRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * A Netty file region that writes heap bytes to the socket in chunks. Direct memory is needed for only one chunk, and
 * only while it is written.
 */
final class HeapFileRegion extends AbstractReferenceCounted implements ReadableRegion {
    private static final int CHUNK_BYTES = 64 << 10;

    private final ByteBuffer bytes;
    private final Runnable onRelease;
    private long transferred;

    HeapFileRegion(ByteBuffer bytes, Runnable onRelease) {
        this.bytes = bytes.slice();
        this.onRelease = onRelease;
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
        return bytes.limit();
    }

    @Override
    public long transferTo(WritableByteChannel target, long position) throws IOException {
        int from = (int) position;
        int written = target.write(bytes.slice(from, Math.min(CHUNK_BYTES, bytes.limit() - from)));
        if (written > 0) {
            transferred += written;
        }
        return written;
    }

    @Override
    public int read(ByteBuffer target, long from) {
        int offset = (int) from;
        int length = Math.min(target.remaining(), bytes.limit() - offset);
        target.put(bytes.slice(offset, length));
        return length;
    }

    @Override
    protected void deallocate() {
        onRelease.run();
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
