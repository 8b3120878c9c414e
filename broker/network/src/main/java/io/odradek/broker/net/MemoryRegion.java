package io.odradek.broker.net;

import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A Netty file region that sends bytes from memory a chunk at a time, so that heap bytes need direct memory for only one chunk. It
 * asks for them each time: a cache can take its memory back from a client that does not read, and the connection then fails.
 */
public final class MemoryRegion extends AbstractReferenceCounted implements ReadableRegion {
    /** Returns a part of the region, which is used at once. */
    public interface Source {
        ByteBuffer part(int from, int length) throws IOException;

        /** Returns how many of these bytes the target has taken. */
        default int send(int from, int length, WritableByteChannel target) throws IOException {
            return target.write(part(from, length));
        }
    }

    private final Source source;
    private final int size;
    private final int chunkBytes;
    private final Runnable onRelease;
    private long transferred;

    public MemoryRegion(Supplier<@Nullable ByteBuffer> bytes, int size, int chunkBytes, Runnable onRelease) {
        this((from, length) -> required(bytes.get()).slice(from, length), size, chunkBytes, onRelease);
    }

    public MemoryRegion(Source source, int size, int chunkBytes, Runnable onRelease) {
        this.source = source;
        this.size = size;
        this.chunkBytes = chunkBytes;
        this.onRelease = onRelease;
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    @SuppressWarnings("deprecation") // The library still declares it as abstract.
    public long transfered() {
        return transferred;
    }

    @Override
    public long transferred() {
        return transferred;
    }

    @Override
    public long count() {
        return size;
    }

    @Override
    public long transferTo(WritableByteChannel target, long position) throws IOException {
        int written = source.send((int) position, (int) Math.min(chunkBytes, size - position), target);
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
        return source.part((int) from, (int) Math.min(bytesMax, size - from));
    }

    private static ByteBuffer required(@Nullable ByteBuffer all) throws IOException {
        if (all == null) {
            throw new IOException("The client did not read its remote records before the cache needed their memory");
        }
        return all;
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
