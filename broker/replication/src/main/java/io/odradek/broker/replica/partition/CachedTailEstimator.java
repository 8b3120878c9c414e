package io.odradek.broker.replica.partition;

import java.util.ArrayDeque;

/**
 * Estimates which part of a log's tail is in the page cache, from when it was written. <i>Fresh</i> records, written in
 * the last seconds, are assumed to be cached. <i>Cold</i> records, including all that existed at startup, are assumed
 * to be on disk only. For the rest the caller asks the operating system. Confined to its event loop.
 */
final class CachedTailEstimator {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int NEGLIGIBLE_BYTES = 16 << 10;
    private static final long FRESH_NANOS = 4_000_000_000L;

    /**
     * The first offset of a chunk of the log, and the value of {@link RecentWriteWindow#written} when it was appended.
     */
    private record Chunk(long offset, long written) {}

    private final RecentWriteWindow writes;
    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>(1);
    private long bytesInChunk;
    private long appendedBytes;

    // The log end offset at two points in time; the newer is less than half of FRESH_NANOS before the last append.
    private long olderEnd = Long.MAX_VALUE;
    private long olderNanos;
    private long newerEnd = Long.MAX_VALUE;
    private long newerNanos;

    CachedTailEstimator(RecentWriteWindow writes) {
        this.writes = writes;
    }

    /** Records an append of {@code bytes} to a log that ended at {@code endBefore}. */
    void onAppend(long endBefore, int bytes, long nowNanos) {
        if (endBefore < newerEnd || nowNanos - newerNanos >= FRESH_NANOS / 2) {
            olderEnd = newerEnd;
            olderNanos = newerNanos;
            newerEnd = endBefore;
            newerNanos = nowNanos;
        }
        // A chunk's age is that of its first byte, so a slowly growing log must start new chunks too.
        if (chunks.isEmpty()
                || bytesInChunk >= CHUNK_BYTES
                || writes.isAging(chunks.getLast().written())) {
            evictOld();
            chunks.add(new Chunk(endBefore, writes.written()));
            bytesInChunk = 0;
        }
        bytesInChunk += bytes;
        appendedBytes += bytes;
        writes.wrote(bytes);
    }

    /** Whether everything from {@code offset} on was written in the last few seconds. */
    boolean isFresh(long offset, long nowNanos) {
        return (offset >= newerEnd && nowNanos - newerNanos < FRESH_NANOS)
                || (offset >= olderEnd && nowNanos - olderNanos < FRESH_NANOS);
    }

    boolean isCold(long offset) {
        evictOld();
        return chunks.isEmpty() || offset < chunks.getFirst().offset();
    }

    /** Whether so little is cached that treating all of it as cold costs nothing. */
    boolean isNegligible() {
        evictOld();
        return chunks.isEmpty() || appendedBytes <= NEGLIGIBLE_BYTES;
    }

    private void evictOld() {
        while (!chunks.isEmpty() && !writes.isRecent(chunks.getFirst().written())) {
            chunks.remove();
        }
    }
}
