package io.odradek.log.io;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What was looked for has to come from the disk, and a shard does not wait for that. Whoever catches it has an I/O
 * thread {@link #prefetch} it, once, and then looks again. Thread-safe.
 */
@SuppressWarnings("serial") // It never leaves the process.
public final class PageCacheMissException extends Exception {
    /** Reads, and changes nothing. */
    interface Prefetch {
        void run() throws IOException;
    }

    private final Prefetch prefetcher;
    private volatile @Nullable IOException failure;
    private volatile boolean done;

    PageCacheMissException(Prefetch prefetcher) {
        super("not in the page cache", null, false, false);
        this.prefetcher = prefetcher;
    }

    /** Reads it into the page cache. Blocks. A failure is thrown at whoever looks again. */
    public void prefetch() {
        try {
            prefetcher.run();
        } catch (IOException e) {
            failure = e;
        }
        done = true;
    }

    /**
     * False while it is on its way.
     *
     * @throws IOException what the I/O thread met: a disk that fails is slow at it, and is not asked twice
     */
    boolean isPrefetched() throws IOException {
        if (done && failure != null) {
            throw failure;
        }
        return done;
    }
}
