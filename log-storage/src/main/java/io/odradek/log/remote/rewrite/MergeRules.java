package io.odradek.log.remote.rewrite;

import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.Retention;
import io.odradek.log.remote.ObjectEntry;

/**
 * Which objects may become one. Retention deletes whole objects, so merging makes it coarser.
 *
 * @param objectBytes the maximum size of the result
 * @param windowMs objects are merged only within an aligned window of this length, so that no number of merges delays
 *     a deletion by more
 */
public record MergeRules(int objectBytes, long windowMs, DeliveryRules delivery) {

    /** A merge may exceed a retention limit by this fraction (1/n) of it. */
    private static final int RETENTION_DIVISOR = 8;

    /** Retention becomes no coarser than with the topic's local segments. */
    public static MergeRules of(int objectBytes, LogConfig log, Retention retention, boolean compacted) {
        long bytes = retention.maxBytes() < 0
                ? objectBytes
                : Math.min(objectBytes, Math.min(log.segmentBytes(), retention.maxBytes() / RETENTION_DIVISOR));
        long windowMs = retention.maxAgeMs() >= 0
                ? Math.min(log.segmentMs(), retention.maxAgeMs() / RETENTION_DIVISOR)
                : compacted ? Long.MAX_VALUE : log.segmentMs();
        return new MergeRules((int) Math.max(1, bytes), Math.max(1, windowMs), log.delivery());
    }

    boolean inSameWindow(ObjectEntry one, ObjectEntry other) {
        return one.summary().dueMs(delivery) / windowMs == other.summary().dueMs(delivery) / windowMs;
    }
}
