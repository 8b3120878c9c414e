package io.odradek.broker.share;

/** The consecutive offsets that a read-ahead has recently checked and loaded into the page cache. Confined to its event loop. */
final class FreshRange {
    /** How long the page cache is assumed to retain what was read. */
    private static final long FRESH_MS = 10_000;

    private long first = Long.MAX_VALUE;
    private long end;
    private long sinceMs;

    /** A scan that has skipped some batches starts a new range, because a delivered slice may include them. */
    void onScanned(long from, long to, long nowMs) {
        if (covers(from, from, nowMs)) {
            end = Math.max(end, to);
        } else {
            first = from;
            end = to;
            sinceMs = nowMs;
        }
    }

    /** @param to exclusive */
    boolean covers(long from, long to, long nowMs) {
        return first <= from && to <= end && nowMs - sinceMs < FRESH_MS;
    }
}
