package io.odradek.log.io;

import java.io.Closeable;
import java.io.IOException;
import java.lang.ScopedValue.CallableOp;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One reader on a shard, which waits for no disk. Within {@link #tryRead}, code that is about to read a file asks here
 * first, and the look ends with a {@link PageCacheMissException} where the page cache lacks the bytes. Outside of it nothing changes.
 * Confined to the shard that owns the files.
 *
 * <p>No reader is put off for ever. It waits after {@value #MAX_ATTEMPTS} tries in a row, and for a file that seems as cold
 * after it was read as before: its file system has a cache of its own (ZFS).
 */
public final class NonBlockingReader {
    static final int MAX_ATTEMPTS = 32;

    /** For so long the page cache is trusted to keep what it had. */
    private static final long TRUST_NANOS = 1_000_000_000;

    /** So much is brought on either side of what is missing: scans and searches go on nearby. */
    private static final int PREFETCH_MARGIN_BYTES = 32 << 10;

    private static final ScopedValue<NonBlockingReader> READER = ScopedValue.newInstance();

    private int attempts;
    private boolean blocking;
    private @Nullable Miss lastMiss;

    // Of the file that was read last, and of the one before: a segment and its index take turns.
    private CachedRange latest = new CachedRange();
    private CachedRange previous = new CachedRange();
    private long trustedSinceNanos;

    private record Range(SharedFile file, long from, long to) {}

    private record Miss(Range range, PageCacheMissException exception) {}

    /** Carries a {@link PageCacheMissException} through code that takes every {@link IOException} for a failed disk. */
    @SuppressWarnings("serial") // It never leaves the process.
    private static final class MissSignal extends RuntimeException {
        private final PageCacheMissException exception;

        MissSignal(PageCacheMissException exception) {
            super(null, null, false, false);
            this.exception = exception;
        }
    }

    /** Runs {@code read}, which must bear being ended at any read and run again. */
    public <T extends @Nullable Object, X extends Exception> T tryRead(CallableOp<T, X> read) throws X, PageCacheMissException {
        clearCachedRanges();
        return run(read);
    }

    /** The same, but cheaper for who reads on where it stopped: what the page cache had a moment ago is not asked again. */
    public <T extends @Nullable Object, X extends Exception> T tryContinueRead(long nowNanos, CallableOp<T, X> read)
            throws X, PageCacheMissException {
        if (Math.abs(nowNanos - trustedSinceNanos) > TRUST_NANOS) {
            clearCachedRanges();
            trustedSinceNanos = nowNanos;
        }
        return run(read);
    }

    private void clearCachedRanges() {
        latest.clear();
        previous.clear();
    }

    private <T extends @Nullable Object, X extends Exception> T run(CallableOp<T, X> read) throws X, PageCacheMissException {
        blocking = attempts >= MAX_ATTEMPTS;
        try {
            T result = ScopedValue.where(READER, this).call(read);
            attempts = 0;
            lastMiss = null;
            return result;
        } catch (MissSignal signal) {
            attempts++;
            throw signal.exception;
        }
    }

    private static @Nullable NonBlockingReader reader() {
        return READER.isBound() && !READER.get().blocking ? READER.get() : null;
    }

    /** Ends the look that is under way, if any, unless these bytes can be read at once. */
    public static void beforeRead(SharedFile file, long position, int bytes) throws IOException {
        @Nullable NonBlockingReader reader = reader();
        if (reader != null) {
            reader.require(new Range(file, position, position + bytes));
        }
    }

    /** Whether there is a look under way for which these bytes would have to come from the disk. */
    public static boolean isCold(SharedFile file, long position, int bytes) {
        @Nullable NonBlockingReader reader = reader();
        return reader != null && !reader.isCached(new Range(file, position, position + bytes));
    }

    /** Ends the look that is under way, if any, until {@code prefetcher} has run: for files that are not open yet. */
    public static void defer(Runnable prefetcher) {
        if (reader() != null) {
            throw new MissSignal(new PageCacheMissException(prefetcher::run));
        }
    }

    /** Runs what must not be ended half way. */
    public static <T, X extends Exception> T allowBlocking(CallableOp<T, X> work) throws X {
        @Nullable NonBlockingReader reader = reader();
        if (reader == null) {
            return work.call();
        }
        reader.blocking = true;
        try {
            return work.call();
        } finally {
            reader.blocking = false;
        }
    }

    /** The look that is under way has learnt what no later one will have to: its tries were not in vain. */
    public static void noteProgress() {
        if (READER.isBound()) {
            READER.get().attempts = 0;
            READER.get().blocking = false;
        }
    }

    private void require(Range range) throws IOException {
        if (isCached(range)) {
            return;
        }
        @Nullable Miss last = lastMiss;
        lastMiss = null;
        if (last != null && last.range.equals(range) && last.exception.isPrefetched()) {
            range.file.disableCacheCheck();
            return;
        }
        range.file.retain();
        lastMiss = new Miss(range, new PageCacheMissException(() -> prefetch(range)));
        throw new MissSignal(lastMiss.exception);
    }

    private boolean isCached(Range range) {
        if (!latest.isIn(range.file)) {
            CachedRange other = previous;
            previous = latest;
            latest = other;
        }
        return latest.isCached(range.file, range.from, (int) (range.to - range.from));
    }

    private static void prefetch(Range range) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(2 * PREFETCH_MARGIN_BYTES);
        try (Closeable _ = range.file::release) {
            long to = range.to + PREFETCH_MARGIN_BYTES;
            for (long at = Math.max(0, range.from - PREFETCH_MARGIN_BYTES); at < to; at += chunk.position()) {
                chunk.clear().limit((int) Math.min(chunk.capacity(), to - at));
                if (range.file.file().read(chunk, at) < 0) {
                    return;
                }
            }
        }
    }
}
