package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A disk that delegates every call to another. Subclasses override only the operations that they change. */
public abstract class WrappedDisk implements Disk {

    private final Disk delegate;

    protected WrappedDisk(Disk delegate) {
        this.delegate = delegate;
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        return delegate.open(path, mode);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return delegate.exists(path);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return delegate.list(directory);
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return delegate.isDirectory(path);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        delegate.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        delegate.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        delegate.delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        delegate.syncDirectory(directory);
    }

    @Override
    public OptionalLong writtenMs(Path file) throws IOException {
        return delegate.writtenMs(file);
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return delegate.usableBytes(path);
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        return delegate.totalBytes(path);
    }

    /** An open file that delegates every call to another. */
    public abstract static class File implements DiskFile {

        private final DiskFile delegate;

        protected File(DiskFile delegate) {
            this.delegate = delegate;
        }

        @Override
        public void sync() throws IOException {
            delegate.sync();
        }

        @Override
        public int read(ByteBuffer dst, long position) throws IOException {
            return delegate.read(dst, position);
        }

        @Override
        public boolean isCached(long position, int bytes) {
            return delegate.isCached(position, bytes);
        }

        @Override
        public boolean isBuffered(long position) {
            return delegate.isBuffered(position);
        }

        @Override
        public void writeOut() throws IOException {
            delegate.writeOut();
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            delegate.write(src, position);
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            delegate.write(sources, position);
        }

        @Override
        public @Nullable FileChannel sendable() {
            return delegate.sendable();
        }

        @Override
        public void truncate(long size) throws IOException {
            delegate.truncate(size);
        }

        @Override
        public long size() throws IOException {
            return delegate.size();
        }

        @Override
        public void close() throws IOException {
            delegate.close();
        }

        /** Error messages should name the file, not its wrapper. */
        @Override
        public String toString() {
            return delegate.toString();
        }
    }
}
