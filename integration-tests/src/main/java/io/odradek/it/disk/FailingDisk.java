package io.odradek.it.disk;

import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.InterceptedDisk;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The real disk of a node in another process, with faults that marker files next to a directory {@code X} switch on for
 * everything in it. With {@code X.failed}, every operation fails with EIO. {@code X.room} holds the free bytes, and
 * {@code X.slow} the milliseconds that an fsync takes. While {@code X.hung} exists, no call but a read returns.
 * It reports a size of 100 GiB, whatever the real disk has.
 *
 * <p>Enable it on a node with {@code -Dodradek.disk=} and this class's name.
 */
public final class FailingDisk extends InterceptedDisk {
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
    protected void before(Call call, Path path) throws IOException {
        checked(path);
        if (call == Call.WRITE && usableBytes(path) == 0) {
            throw new DiskFullException(path, "No space left on device", null);
        }
        try {
            while (call != Call.READ && marker(path, ".hung") != null) {
                Thread.sleep(50);
            }
            for (long ms = 0; call == Call.SYNC && ms < number(checked(path), ".slow", 0); ms += 50) {
                Thread.sleep(50);
            }
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        return new File(super.open(path, mode)) {
            // A zero-copy transfer could not fail.
            @Override
            public @Nullable FileChannel sendable() {
                return null;
            }
        };
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return number(checked(path), ".room", TOTAL_BYTES / 2);
    }

    @Override
    public long totalBytes(Path path) {
        return TOTAL_BYTES;
    }
}
