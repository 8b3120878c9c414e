package io.odradek.tools.perf;

import java.text.DateFormat;
import java.util.Locale;

/**
 * A consumer's cumulative counters at one moment. The difference of two makes an output line. Pure.
 *
 * @param rebalancingMs the total time spent waiting for an assignment
 */
record ConsumerProgress(long atMs, long bytes, long records, long rebalancingMs) {
    private static final String COLUMNS =
            "data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec";

    static final String HEADER = "start.time, end.time, " + COLUMNS;
    static final String DETAILED_HEADER = "time, threadId, " + COLUMNS;

    static final String SHARE_HEADER =
            "start.time, end.time, data.consumed.in.MB, MB.sec, nMsg.sec, data.consumed.in.nMsg, fetch.time.ms";
    private static final double MEGABYTE = 1 << 20;

    /** The whole run, which began at {@code start}. */
    String line(ConsumerProgress start, DateFormat format) {
        return "%s, %s, %s".formatted(format.format(start.atMs), format.format(atMs), columns(start));
    }

    /** The line for the interval since {@code last}. The thread id is always 0. */
    String detailedLine(ConsumerProgress last, DateFormat format) {
        return "%s, 0, %s".formatted(format.format(atMs), columns(last));
    }

    /** The line of a share consumer: totals, and the rates since {@code since}. */
    String shareLine(ConsumerProgress since, DateFormat format) {
        long elapsedMs = atMs - since.atMs;
        return String.format(
                Locale.ROOT,
                "%s, %s, %.4f, %.4f, %.4f, %d, %d",
                format.format(since.atMs),
                format.format(atMs),
                bytes / MEGABYTE,
                ThroughputCounter.perSecond((bytes - since.bytes) / MEGABYTE, elapsedMs),
                ThroughputCounter.perSecond((double) (records - since.records), elapsedMs),
                records,
                elapsedMs);
    }

    /** The totals, and the rates since {@code since}. */
    private String columns(ConsumerProgress since) {
        long elapsedMs = atMs - since.atMs;
        long waitedMs = rebalancingMs - since.rebalancingMs;
        long fetchingMs = elapsedMs - waitedMs;
        double megabytes = (bytes - since.bytes) / MEGABYTE;
        double count = (double) (records - since.records);
        return String.format(
                Locale.ROOT,
                "%.4f, %.4f, %d, %.4f, %d, %d, %.4f, %.4f",
                bytes / MEGABYTE,
                ThroughputCounter.perSecond(megabytes, elapsedMs),
                records,
                ThroughputCounter.perSecond(count, elapsedMs),
                waitedMs,
                fetchingMs,
                ThroughputCounter.perSecond(megabytes, fetchingMs),
                ThroughputCounter.perSecond(count, fetchingMs));
    }
}
