package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A disk that retries, instead of failing, when it runs out of space or file descriptors. It is for components that
 * cannot continue after a failed write; to them it looks like a slow disk. A write is retried from its beginning. As
 * thread-safe as the wrapped disk. Never use it on an event loop, because a call blocks until it succeeds or the thread
 * is interrupted.
 */
public final class RetryingDisk extends WrappedDisk {
    private static final Logger LOG = LoggerFactory.getLogger(RetryingDisk.class);
    private static final long RETRY_BACKOFF_MS = 250;
    private static final int RETRIES_PER_REMINDER = 240;

    private final Remedy remedy;
    private final Runnable onResumed;

    /** Prepares another attempt after a shortage, or gives up by throwing. */
    public interface Remedy {
        void apply(IOException shortage, int earlierAttempts) throws IOException;
    }

    /** An operation that needs disk space or a file descriptor. */
    public interface Attempt<T> {
        T run() throws IOException;
    }

    /**
     * @param onRetry runs on the blocked thread before every retry
     */
    public RetryingDisk(Disk disk, Runnable onRetry) {
        this(
                disk,
                (shortage, attempts) -> {
                    if (attempts % RETRIES_PER_REMINDER == 0) {
                        LOG.error(
                                "{}. Writes are blocked and will be retried until they succeed.",
                                shortage.getMessage());
                    }
                    onRetry.run();
                    backOff(shortage);
                },
                () -> LOG.info("The blocked disk write succeeded; writing has resumed."));
    }

    /** Retries after {@code remedy} instead of a pause. */
    public RetryingDisk(Disk disk, Remedy remedy) {
        this(disk, remedy, () -> {});
    }

    private RetryingDisk(Disk disk, Remedy remedy, Runnable onResumed) {
        super(disk);
        this.remedy = remedy;
        this.onResumed = onResumed;
    }

    public <T> T retry(Attempt<T> attempt) throws IOException {
        for (int attempts = 0; ; attempts++) {
            try {
                T result = attempt.run();
                if (attempts > 0) {
                    onResumed.run();
                }
                return result;
            } catch (DiskFullException | OpenFilesException e) {
                remedy.apply(e, attempts);
            }
        }
    }

    private static void backOff(IOException reason) throws IOException {
        try {
            Thread.sleep(RETRY_BACKOFF_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw reason;
        }
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        return new RetryingFile(retry(() -> super.open(path, mode)));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        retry(() -> {
            super.createDirectories(directory);
            return directory;
        });
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return retry(() -> super.list(directory));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        retry(() -> {
            super.rename(from, to);
            return to;
        });
    }

    /** Only opening the directory can meet a shortage. A failed fsync is never reported as one. */
    @Override
    public void syncDirectory(Path directory) throws IOException {
        retry(() -> {
            super.syncDirectory(directory);
            return directory;
        });
    }

    private final class RetryingFile extends File {
        RetryingFile(DiskFile file) {
            super(file);
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            int startPosition = src.position();
            retry(() -> {
                super.write(src.position(startPosition), position);
                return src;
            });
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            int[] startPositions = new int[sources.length];
            for (int i = 0; i < sources.length; i++) {
                startPositions[i] = sources[i].position();
            }
            retry(() -> {
                for (int i = 0; i < sources.length; i++) {
                    sources[i].position(startPositions[i]);
                }
                super.write(sources, position);
                return sources;
            });
        }
    }
}
