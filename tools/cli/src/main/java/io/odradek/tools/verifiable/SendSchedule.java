package io.odradek.tools.verifiable;

import java.util.concurrent.TimeUnit;

/**
 * Computes when each record of the verifiable producer is due, at a constant rate. Pure.
 *
 * @param perSecond negative for no limit; 0 for never
 */
record SendSchedule(long perSecond, long startNanos) {

    private static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    /** How long to wait before sending the record with this zero-based number. */
    long waitNanos(long number, long nowNanos) {
        if (perSecond < 0) {
            return 0;
        }
        if (perSecond == 0) {
            return Long.MAX_VALUE;
        }
        double dueNanos = (double) number * NANOS_PER_SECOND / perSecond;
        return Math.max(0, (long) dueNanos - (nowNanos - startNanos));
    }
}
