package io.odradek.broker.replica.partition;

import java.util.ArrayDeque;

/**
 * What of a log was written lately. What is fresh is taken to be in the page cache, what is cold to come from the disk,
 * as does all that was there when the process started. About the rest the system is asked. Confined to its shard.
 */
final class CachedTailEstimator {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final long FRESH_NANOS = 4_000_000_000L;

    /** Where a step of the log begins, and {@link RecentWriteWindow#written} when it did. */
    private record Chunk(long offset, long written) {}

    private final RecentWriteWindow writes;
    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>(1);
    private long bytesInChunk;

    // Where the log ended at two moments, the newer less than half of FRESH_NANOS before the last append.
    private long olderEnd = Long.MAX_VALUE;
    private long olderNanos;
    private long newerEnd = Long.MAX_VALUE;
    private long newerNanos;

    CachedTailEstimator(RecentWriteWindow writes) {
        this.writes = writes;
    }

    /** So many bytes were appended; the log ended at {@code endBefore}. */
    void onAppend(long endBefore, int bytes, long nowNanos) {
        if (endBefore < newerEnd || nowNanos - newerNanos >= FRESH_NANOS / 2) {
            olderEnd = newerEnd;
            olderNanos = newerNanos;
            newerEnd = endBefore;
            newerNanos = nowNanos;
        }
        // A step is as old as its beginning, so that of a slow log must not last.
        if (chunks.isEmpty()
                || bytesInChunk >= CHUNK_BYTES
                || writes.isAging(chunks.getLast().written())) {
            evictOld();
            chunks.add(new Chunk(endBefore, writes.written()));
            bytesInChunk = 0;
        }
        bytesInChunk += bytes;
        writes.wrote(bytes);
    }

    /** Whether all from {@code offset} on was written in the last seconds. */
    boolean isFresh(long offset, long nowNanos) {
        return (offset >= newerEnd && nowNanos - newerNanos < FRESH_NANOS)
                || (offset >= olderEnd && nowNanos - olderNanos < FRESH_NANOS);
    }

    boolean isCold(long offset) {
        evictOld();
        return chunks.isEmpty() || offset < chunks.getFirst().offset();
    }

    private void evictOld() {
        while (!chunks.isEmpty() && !writes.isRecent(chunks.getFirst().written())) {
            chunks.remove();
        }
    }
}
