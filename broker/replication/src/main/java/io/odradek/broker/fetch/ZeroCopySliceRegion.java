package io.odradek.broker.fetch;

import io.netty.channel.DefaultFileRegion;
import io.odradek.broker.net.ReadableRegion;
import io.odradek.log.partition.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** A Netty file region that sends a log slice from the page cache with zero-copy transfer ({@code sendfile}). */
final class ZeroCopySliceRegion extends DefaultFileRegion implements ReadableRegion {
    private final FileChannel file;
    private final LogSlice slice;

    /**
     * @param file the slice's {@link LogSlice#sendable}; it is shared with other readers, so it stays open
     */
    ZeroCopySliceRegion(FileChannel file, LogSlice slice) {
        super(file, slice.position(), slice.sizeInBytes());
        this.file = file;
        this.slice = slice;
    }

    @Override
    public int read(ByteBuffer target, long from) throws IOException {
        return file.read(target, position() + from);
    }

    @Override
    protected void deallocate() {
        LogSlices.close(slice);
    }
}
