package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A disk whose writes wait for room, and for files it may open, where others fail: for who could
 * not go on after a failure, and whose callers take it for a slow disk. A write that ran out of
 * room is done again from its beginning. Thread-safe, as the disk it stands before is; never to be
 * used on a shard, for a wait ends only when there is room, or with its thread's interruption.
 */
public final class RetryingDisk extends WrappedDisk {
    private static final Logger LOG = LoggerFactory.getLogger(RetryingDisk.class);
    private static final long RETRY_BACKOFF_MS = 250;
    private static final int RETRIES_PER_REMINDER = 240;

    private final Runnable onRetry;

    /** A write, or whatever else needs room. */
    private interface Attempt<T> {
        T run() throws IOException;
    }

    /**
     * @param onRetry runs on the waiting thread, before every new attempt
     */
    public RetryingDisk(Disk disk, Runnable onRetry) {
        super(disk);
        this.onRetry = onRetry;
    }

    private <T> T retry(Attempt<T> attempt) throws IOException {
        for (int attempts = 0; ; attempts++) {
            try {
                T result = attempt.run();
                if (attempts > 0) {
                    LOG.info("Writing goes on.");
                }
                return result;
            } catch (DiskFullException | OpenFilesException e) {
                if (attempts % RETRIES_PER_REMINDER == 0) {
                    LOG.error("{}. Writing waits until it can go on.", e.getMessage());
                }
                onRetry.run();
                backOff(e);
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
