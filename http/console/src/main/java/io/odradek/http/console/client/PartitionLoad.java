package io.odradek.http.console.client;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;

/**
 * The size of a partition on its leader and its growth rate, or the sum for several partitions. Null means unknown.
 * Pure.
 *
 * @param end the high watermark
 * @param rate offsets per second
 * @param byteRate growth on disk in bytes per second
 */
public record PartitionLoad(
        @JsonIgnore @Nullable Long end,
        @Nullable Long size,
        @Nullable Double rate,
        @Nullable Double byteRate) {
    public static final PartitionLoad UNKNOWN = new PartitionLoad(null, null, null, null);

    PartitionLoad next(@Nullable Long newEnd, @Nullable Long newSize, long afterMs) {
        return new PartitionLoad(newEnd, newSize, growth(end, newEnd, afterMs), growth(size, newSize, afterMs));
    }

    /** A value that has shrunk, through retention or a re-created topic, gives no rate. */
    private static @Nullable Double growth(@Nullable Long before, @Nullable Long now, long ms) {
        return before == null || now == null || now < before || ms <= 0 ? null : (now - before) * 1000.0 / ms;
    }

    PartitionLoad plus(PartitionLoad other) {
        return new PartitionLoad(null, sum(size, other.size), sum(rate, other.rate), sum(byteRate, other.byteRate));
    }

    private static @Nullable Long sum(@Nullable Long a, @Nullable Long b) {
        return a == null ? b : b == null ? a : Long.valueOf(a + b);
    }

    private static @Nullable Double sum(@Nullable Double a, @Nullable Double b) {
        return a == null ? b : b == null ? a : Double.valueOf(a + b);
    }
}
