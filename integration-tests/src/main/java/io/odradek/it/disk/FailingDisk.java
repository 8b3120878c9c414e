package io.odradek.it.disk;

import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The real disk of a node in another process, with faults that marker files next to a directory {@code X} switch on for
 * everything in it. With {@code X.failed}, every operation fails with EIO. {@code X.room} holds the free bytes, and
 * {@code X.slow} the milliseconds that an fsync takes. It reports a size of 100 GiB, whatever the real disk has.
 *
 * <p>Enable it on a node with {@code -Dodradek.disk=} and this class's name.
 */
public final class FailingDisk extends WrappedDisk {
    private static final String SUFFIX = ".failed";
    private static final long TOTAL_BYTES = 100L << 30;

    public FailingDisk() {
        super(new NioDisk());
    }

    /** The marker file that makes {@code directory} fail while it exists. */
    public static Path markerFile(Path directory) {
        return directory.resolveSibling(directory.getFileName() + SUFFIX);
    }

    /** The marker's content; null if neither the path nor a directory above it has one. */
    private static @Nullable String marker(Path path, String suffix) {
        for (Path at = path; at != null; at = at.getParent()) {
            Path marker = Path.of(at + suffix);
            if (Files.exists(marker)) {
                try {
                    return Files.readString(marker);
                } catch (IOException e) {
                    return null; // It has just been removed.
                }
            }
        }
        return null;
    }

    private static long number(Path path, String suffix, long fallback) {
        @Nullable String text = marker(path, suffix);
        return text == null || text.isEmpty() ? fallback : Long.parseLong(text);
    }

    private static Path checked(Path path) throws IOException {
        if (marker(path, SUFFIX) != null) {
            throw new IOException(path + ": Input/output error");
        }
        return path;
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        return new FailingFile(path, super.open(checked(path), mode));
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return super.exists(checked(path));
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return super.list(checked(directory));
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return super.isDirectory(checked(path));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        super.createDirectories(checked(directory));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        super.rename(checked(from), checked(to));
    }

    @Override
    public void delete(Path path) throws IOException {
        super.delete(checked(path));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        super.syncDirectory(checked(directory));
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return number(checked(path), ".room", TOTAL_BYTES / 2);
    }

    @Override
    public long totalBytes(Path path) {
        return TOTAL_BYTES;
    }

    /** A file that was opened before the failure. */
    private final class FailingFile extends File {
        private final Path path;

        FailingFile(Path path, DiskFile file) {
            super(file);
            this.path = path;
        }

        @Override
        public int read(ByteBuffer dst, long position) throws IOException {
            checked(path);
            return super.read(dst, position);
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            requireSpace();
            super.write(src, position);
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            requireSpace();
            super.write(sources, position);
        }

        @Override
        public @Nullable FileChannel sendable() {
            return null;
        }

        @Override
        public void truncate(long size) throws IOException {
            checked(path);
            super.truncate(size);
        }

        @Override
        public long size() throws IOException {
            checked(path);
            return super.size();
        }

        @Override
        public void sync() throws IOException {
            try {
                for (long ms = 0; ms < number(checked(path), ".slow", 0); ms += 50) {
                    Thread.sleep(50);
                }
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            super.sync();
        }

        private void requireSpace() throws IOException {
            if (usableBytes(path) == 0) {
                throw new DiskFullException(path, "No space left on device", null);
            }
        }
    }
}
