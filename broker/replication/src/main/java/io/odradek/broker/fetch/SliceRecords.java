package io.odradek.broker.fetch;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.odradek.broker.net.MemoryRegion;
import io.odradek.broker.net.OutboundRecords;
import io.odradek.log.partition.LogSlice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Record batches of a log in a fetch response. Small slices are copied from memory or the page cache into the response buffer,
 * which takes one system call instead of two. Large slices use zero-copy transfer from file to socket
 * ({@code sendfile}), as do all slices while the budget for copies is used up. Remote records are sent from the cache instead,
 * and unwritten ones from the log's tail.
 *
 * <p>Segments are not memory-mapped for sending over TLS: that is no faster than reading them, and a concurrent
 * truncation would crash the process.
 */
final class SliceRecords implements OutboundRecords {
    static final int COPIED_BYTES_MAX = 256 << 10;

    private LogSlice slice;
    private boolean released;
    private boolean valid;
    private @Nullable IOException readFailure;

    /** Takes ownership of the slice. */
    SliceRecords(LogSlice slice) {
        this.slice = slice;
    }

    /**
     * Verifies the slice's CRCs, which also loads it into the page cache, and shortens it to its valid prefix. Blocks;
     * call it on an I/O thread before sending.
     *
     * @param hidesResets whether the prefix also ends before the first producer reset
     */
    void verify(boolean hidesResets) {
        try {
            LogSlice.Verified verified = slice.verify();
            int sentBytes = hidesResets ? verified.bytesBeforeReset() : verified.validBytes();
            valid = verified.validBytes() == slice.sizeInBytes();
            slice = sentBytes == slice.sizeInBytes() ? slice : slice.first(sentBytes);
        } catch (IOException e) {
            readFailure = e;
        }
    }

    /**
     * Whether {@link #verify} found the whole slice valid.
     *
     * @throws IOException if it failed to read the slice
     */
    boolean wasValid() throws IOException {
        if (readFailure != null) {
            throw readFailure;
        }
        return valid;
    }

    /** The requested fetch offset. */
    long firstOffset() {
        return slice.firstOffset();
    }

    @Nullable
    Path path() {
        return slice.path();
    }

    /** Hands the slice over to the caller, who closes it. */
    LogSlice take() {
        released = true;
        return slice;
    }

    /** Closes the slice without sending it. */
    @Override
    public void drop() {
        if (!released) {
            released = true;
            LogSlices.close(slice);
        }
    }

    @Override
    public int sizeInBytes() {
        return slice.sizeInBytes();
    }

    @Override
    public void copyTo(ByteBuffer target) {
        released = true;
        try (LogSlice sent = slice) {
            int copied = sent.copyTo(target);
            if (copied < sent.sizeInBytes()) {
                throw new IOException("A log truncation shortened the " + sent);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Object toMessage(IntPredicate reserveCopy) {
        int bytes = slice.sizeInBytes();
        if (slice.isInMemory() && (bytes > COPIED_BYTES_MAX || slice.buffer() == null || !reserveCopy.test(bytes))) {
            released = true;
            return new MemoryRegion(slice::buffer, slice.sizeInBytes(), 256 << 10, () -> LogSlices.close(slice));
        }
        if (!slice.isInMemory() && (bytes > COPIED_BYTES_MAX || !reserveCopy.test(bytes))) {
            FileChannel file = slice.sendable();
            released = true;
            return file != null
                    ? new ZeroCopySliceRegion(file, slice)
                    : new MemoryRegion(new SliceSource(slice), bytes, 256 << 10, () -> LogSlices.close(slice));
        }
        ByteBuf buffer = PooledByteBufAllocator.DEFAULT.directBuffer(bytes);
        boolean copied = false;
        try {
            copyTo(buffer.nioBuffer(0, bytes));
            buffer.writerIndex(bytes);
            copied = true;
            return buffer;
        } finally {
            if (!copied) {
                buffer.release();
            }
        }
    }

    private record SliceSource(LogSlice slice) implements MemoryRegion.Source {
        @Override
        public ByteBuffer part(int from, int length) throws IOException {
            return slice.copy(from, length);
        }

        @Override
        public int send(int from, int length, WritableByteChannel target) throws IOException {
            return slice.transferTo(from, length, target);
        }
    }
}
