package io.odradek.log.io;

import java.io.IOException;
import java.lang.ScopedValue.CallableOp;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets an event loop read files without blocking on the disk. Within {@link #tryRead}, code checks here before each
 * file read, and the call ends with a {@link PageCacheMissException} if the bytes are not in the page cache. Outside
 * that scope, reads block as usual. Confined to the event loop that owns the files.
 *
 * <p>A read is never deferred indefinitely. It blocks after {@value #MAX_ATTEMPTS} consecutive misses, and on a file
 * that still appears uncached after a prefetch, which happens if the file system has its own cache (ZFS).
 */
public final class NonBlockingReader {
    static final int MAX_ATTEMPTS = 32;

    /** How long a range that was found in the page cache is assumed to stay there. */
    private static final long TRUST_NANOS = 1_000_000_000;

    /** The bytes prefetched on each side of a miss, because scans and searches continue nearby. */
    private static final int PREFETCH_MARGIN_BYTES = 32 << 10;

    private static final ScopedValue<NonBlockingReader> READER = ScopedValue.newInstance();

    private int attempts;
    private long furthest = Long.MIN_VALUE;
    private boolean blocking;
    private @Nullable Miss lastMiss;

    /** What {@link #deferOnce} has prefetched for the current read. */
    private @Nullable Map<Path, PageCacheMissException> prefetched;

    // The cached ranges of the last two files read, because reads alternate between a segment and its index.
    private CachedRange latest = new CachedRange();
    private CachedRange previous = new CachedRange();
    private long trustedSinceNanos;

    private record Range(SharedFile file, long from, long to) {}

    private record Miss(Range range, PageCacheMissException exception) {}

    /**
     * Carries a {@link PageCacheMissException} through code that treats every {@link IOException} as a disk failure.
     */
    @SuppressWarnings("serial") // Never serialized.
    private static final class MissSignal extends RuntimeException {
        private final PageCacheMissException exception;

        MissSignal(PageCacheMissException exception) {
            super(null, null, false, false);
            this.exception = exception;
        }
    }

    /** Runs the operation, which must tolerate being aborted at any read and run again. */
    public <T extends @Nullable Object, X extends Exception> T tryRead(CallableOp<T, X> read)
            throws X, PageCacheMissException {
        clearCachedRanges();
        return run(read);
    }

    /**
     * Like {@link #tryRead}, but cheaper for a sequential reader: ranges that were recently in the page cache are not
     * checked again.
     */
    public <T extends @Nullable Object, X extends Exception> T tryContinueRead(long nowNanos, CallableOp<T, X> read)
            throws X, PageCacheMissException {
        if (Math.abs(nowNanos - trustedSinceNanos) > TRUST_NANOS) {
            clearCachedRanges();
            trustedSinceNanos = nowNanos;
        }
        return run(read);
    }

    /** Whether the last attempt has ended with a miss, so that its retry relies on what has been loaded. */
    public boolean awaitsRetry() {
        return attempts > 0;
    }

    private void clearCachedRanges() {
        latest.clear();
        previous.clear();
    }

    private <T extends @Nullable Object, X extends Exception> T run(CallableOp<T, X> read)
            throws X, PageCacheMissException {
        blocking = attempts >= MAX_ATTEMPTS;
        boolean ended = true;
        try {
            return ScopedValue.where(READER, this).call(read);
        } catch (MissSignal signal) {
            ended = false;
            attempts++;
            throw signal.exception;
        } finally {
            if (ended) {
                attempts = 0;
                furthest = Long.MIN_VALUE;
                lastMiss = null;
                prefetched = null;
            }
        }
    }

    private static @Nullable NonBlockingReader reader() {
        return READER.isBound() && !READER.get().blocking ? READER.get() : null;
    }

    /** Aborts the current non-blocking read, if any, unless these bytes are in the page cache. */
    public static void beforeRead(SharedFile file, long position, int bytes) throws IOException {
        @Nullable NonBlockingReader reader = reader();
        if (reader != null) {
            reader.require(new Range(file, position, position + bytes));
        }
    }

    /** Returns whether a non-blocking read is in progress and these bytes are not in the page cache. */
    public static boolean isCold(SharedFile file, long position, int bytes) {
        @Nullable NonBlockingReader reader = reader();
        return reader != null && !reader.isCached(new Range(file, position, position + bytes));
    }

    /**
     * Aborts the current non-blocking read, if any, so that the given task runs on an I/O thread first. For files that
     * are not open yet.
     */
    public static void defer(Runnable prefetcher) {
        defer(null, prefetcher);
    }

    /** @param path the file or directory that the task reads */
    public static void defer(@Nullable Path path, Runnable prefetcher) {
        if (reader() != null) {
            throw new MissSignal(new PageCacheMissException(path, List.of(), prefetcher::run));
        }
    }

    /**
     * Like {@link #defer}, unless this read has already waited for a task for that path.
     *
     * @param files stay open for the task
     * @throws IOException the failure of that task
     */
    public static void deferOnce(Path path, List<SharedFile> files, PageCacheMissException.Prefetch task)
            throws IOException {
        @Nullable NonBlockingReader reader = reader();
        if (reader == null) {
            return;
        }
        Map<Path, PageCacheMissException> known = reader.prefetched == null ? new HashMap<>() : reader.prefetched;
        reader.prefetched = known;
        // Removed first, so that a failure is reported only once.
        @Nullable PageCacheMissException earlier = known.remove(path);
        if (earlier != null && earlier.isPrefetched()) {
            known.put(path, earlier);
            return;
        }
        var miss = new PageCacheMissException(path, files, task);
        known.put(path, miss);
        noteProgress();
        throw new MissSignal(miss);
    }

    /** Resets the miss count, because the current read has made progress that a retry will keep. */
    public static void noteProgress() {
        if (READER.isBound()) {
            READER.get().attempts = 0;
            READER.get().blocking = false;
        }
    }

    /** Counts as progress if no earlier attempt of the current read has come as far as {@code position}. */
    public static void noteReached(long position) {
        if (READER.isBound() && position > READER.get().furthest) {
            READER.get().furthest = position;
            noteProgress();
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
        lastMiss = new Miss(
                range, new PageCacheMissException(range.file.path(), List.of(range.file), () -> prefetch(range)));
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
        long to = range.to + PREFETCH_MARGIN_BYTES;
        for (long at = Math.max(0, range.from - PREFETCH_MARGIN_BYTES); at < to; at += chunk.position()) {
            chunk.clear().limit((int) Math.min(chunk.capacity(), to - at));
            if (range.file.file().read(chunk, at) < 0) {
                return;
            }
        }
    }
}
