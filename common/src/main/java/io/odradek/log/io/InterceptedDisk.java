package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * A disk that calls {@link #before} ahead of every call that reaches the device, including those on its open files. A
 * subclass fails, delays or counts calls there. Closing a file and zero-copy transfers are not intercepted.
 */
public abstract class InterceptedDisk extends WrappedDisk {
    /** The kinds of call. */
    public enum Call {
        /** Opening a file that must exist. */
        OPEN,
        /** Opening a file that is created when missing. */
        CREATE,
        /** A question about a path or a file's size. */
        STAT,
        LIST,
        READ,
        WRITE,
        TRUNCATE,
        SYNC,
        MKDIR,
        /** Intercepted with the old name. */
        RENAME,
        DELETE,
        SYNC_DIRECTORY;

        /** Whether the call may change what is, or will be, on the device. */
        public boolean changes() {
            return this != OPEN && this != STAT && this != LIST && this != READ;
        }
    }

    protected InterceptedDisk(Disk delegate) {
        super(delegate);
    }

    /** Runs on the caller's thread. If it throws, the call is not made. */
    protected abstract void before(Call call, Path path) throws IOException;

    private Path passed(Call call, Path path) throws IOException {
        before(call, path);
        return path;
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        before(mode == Mode.CREATE ? Call.CREATE : Call.OPEN, path);
        return new InterceptedFile(super.open(path, mode), path);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return super.exists(passed(Call.STAT, path));
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return super.list(passed(Call.LIST, directory));
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return super.isDirectory(passed(Call.STAT, path));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        super.createDirectories(passed(Call.MKDIR, directory));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        super.rename(passed(Call.RENAME, from), to);
    }

    @Override
    public void delete(Path path) throws IOException {
        super.delete(passed(Call.DELETE, path));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        super.syncDirectory(passed(Call.SYNC_DIRECTORY, directory));
    }

    @Override
    public OptionalLong writtenMs(Path file) throws IOException {
        return super.writtenMs(passed(Call.STAT, file));
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return super.usableBytes(passed(Call.STAT, path));
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        return super.totalBytes(passed(Call.STAT, path));
    }

    private final class InterceptedFile extends File {
        private final Path path;

        InterceptedFile(DiskFile file, Path path) {
            super(file);
            this.path = path;
        }

        @Override
        public int read(ByteBuffer dst, long position) throws IOException {
            before(Call.READ, path);
            return super.read(dst, position);
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            before(Call.WRITE, path);
            super.write(src, position);
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            before(Call.WRITE, path);
            super.write(sources, position);
        }

        @Override
        public void truncate(long size) throws IOException {
            before(Call.TRUNCATE, path);
            super.truncate(size);
        }

        @Override
        public long size() throws IOException {
            before(Call.STAT, path);
            return super.size();
        }

        @Override
        public void sync() throws IOException {
            before(Call.SYNC, path);
            super.sync();
        }
    }
}
