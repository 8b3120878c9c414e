package io.odradek.tools.perf;

/** Counts records, bytes and latency since a start time. Not thread-safe. */
final class ThroughputCounter {
    private static final double MEGABYTE = 1 << 20;
    private static final double SECOND_MS = 1000;

    private final long startMs;
    private long records;
    private long bytes;
    private long sumMs;
    private long maxMs;

    ThroughputCounter(long startMs) {
        this.startMs = startMs;
    }

    void add(long size, long latencyMs) {
        records++;
        bytes += size;
        sumMs += latencyMs;
        maxMs = Math.max(maxMs, latencyMs);
    }

    long records() {
        return records;
    }

    long ageMs(long nowMs) {
        return nowMs - startMs;
    }

    double recordsPerSecond(long nowMs) {
        return perSecond((double) records, ageMs(nowMs));
    }

    double megabytesPerSecond(long nowMs) {
        return perSecond(bytes / MEGABYTE, ageMs(nowMs));
    }

    double averageMs() {
        return records == 0 ? 0 : (double) sumMs / records;
    }

    double maxMs() {
        return maxMs;
    }

    /** Returns 0 for an empty period. */
    static double perSecond(double amount, long periodMs) {
        return periodMs <= 0 ? 0 : SECOND_MS * amount / periodMs;
    }
}
