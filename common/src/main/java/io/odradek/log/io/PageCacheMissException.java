package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a read on an event loop would have to wait for the disk. The caller runs {@link #prefetch} once on an I/O
 * thread and then retries the read. Thread-safe.
 */
@SuppressWarnings("serial") // Never serialized.
public final class PageCacheMissException extends Exception {
    /** Does the blocking part of a read, so that its retry need not wait. */
    public interface Prefetch {
        void run() throws IOException;
    }

    private final @Nullable Path path;
    private final List<SharedFile> files;
    private final Prefetch prefetcher;
    private volatile @Nullable IOException failure;
    private volatile boolean done;

    /** @param files stay open until the prefetch has ended or is abandoned */
    PageCacheMissException(@Nullable Path path, List<SharedFile> files, Prefetch prefetcher) {
        super("The data is not in the page cache", null, false, false);
        files.forEach(SharedFile::retain);
        this.path = path;
        this.files = files;
        this.prefetcher = prefetcher;
    }

    /** The file or directory that the prefetch reads, if that is known. */
    public @Nullable Path path() {
        return path;
    }

    /** Reads the data into the page cache. Blocks. A failure is rethrown by the retried read. */
    public void prefetch() {
        try {
            prefetcher.run();
        } catch (IOException e) {
            failure = e;
        } finally {
            releaseFiles();
        }
        done = true;
    }

    /** Takes the place of {@link #prefetch} if the read is given up. Its {@link NonBlockingReader} must not be used again. */
    public void abandon() {
        releaseFiles();
    }

    private void releaseFiles() {
        for (SharedFile file : files) {
            try {
                file.release();
            } catch (IOException e) {
                failure = e;
            }
        }
    }

    /**
     * Returns false while the prefetch is still running.
     *
     * @throws IOException the I/O thread's failure; the read is not repeated, because a failing disk is slow
     */
    boolean isPrefetched() throws IOException {
        if (done && failure != null) {
            throw failure;
        }
        return done;
    }
}
