package io.odradek.broker.fetch;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.odradek.broker.net.OutboundRecords;
import io.odradek.log.partition.LogSlice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.function.IntPredicate;

/**
 * Batches of a log on their way out. Small ones are read into the buffer that is sent: one system
 * call instead of two, and the page cache has them. Large ones go from file to socket, and so do
 * all while there is no room for copies.
 */
final class SliceRecords implements OutboundRecords {
    static final int COPIED_BYTES_MAX = 256 << 10;

    private LogSlice slice;
    private boolean released;

    /** Takes over the slice. */
    SliceRecords(LogSlice slice) {
        this.slice = slice;
    }

    /**
     * Reads the slice, which brings it into the page cache, and leaves out what is not as it was
     * written. Blocks; for an I/O thread, before it is sent.
     *
     * @return whether all of it is sound
     */
    boolean verify() throws IOException {
        int validBytes = slice.validBytes();
        if (validBytes == slice.sizeInBytes()) {
            return true;
        }
        slice = slice.first(validBytes);
        return false;
    }

    /** The first offset asked for. */
    long firstOffset() {
        return slice.firstOffset();
    }

    /** Sends nothing of it. */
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
                throw new IOException("A truncation has shortened the " + sent);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Object toMessage(IntPredicate reserveCopy) {
        int bytes = slice.sizeInBytes();
        FileChannel file = slice.sendable();
        if (file != null && (bytes > COPIED_BYTES_MAX || !reserveCopy.test(bytes))) {
            released = true;
            return new ZeroCopySliceRegion(file, slice);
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
}
