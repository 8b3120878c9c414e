package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A disk that passes everything on to another. Who changes one thing about a disk extends it and
 * says only that; a rare case where inheritance is shorter than what would stand in its place.
 */
public abstract class WrappedDisk implements Disk {

    private final Disk real;

    protected WrappedDisk(Disk real) {
        this.real = real;
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        return real.open(path, mode);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return real.exists(path);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return real.list(directory);
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return real.isDirectory(path);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        real.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        real.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        real.delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        real.syncDirectory(directory);
    }

    @Override
    public OptionalLong writtenMs(Path file) throws IOException {
        return real.writtenMs(file);
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return real.usableBytes(path);
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        return real.totalBytes(path);
    }

    /** An open file that does so. */
    public abstract static class File implements DiskFile {

        private final DiskFile real;

        protected File(DiskFile real) {
            this.real = real;
        }

        @Override
        public void sync() throws IOException {
            real.sync();
        }

        @Override
        public int read(ByteBuffer dst, long position) throws IOException {
            return real.read(dst, position);
        }

        @Override
        public boolean isCached(long position, int bytes) {
            return real.isCached(position, bytes);
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            real.write(src, position);
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            real.write(sources, position);
        }

        @Override
        public @Nullable FileChannel sendable() {
            return real.sendable();
        }

        @Override
        public void truncate(long size) throws IOException {
            real.truncate(size);
        }

        @Override
        public long size() throws IOException {
            return real.size();
        }

        @Override
        public void close() throws IOException {
            real.close();
        }

        /** Messages name the file, not what is around it. */
        @Override
        public String toString() {
            return real.toString();
        }
    }
}
