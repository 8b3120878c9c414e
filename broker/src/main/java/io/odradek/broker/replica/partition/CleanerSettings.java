package io.odradek.broker.replica.partition;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.config.CleanerKeys;
import io.odradek.controller.image.config.TopicConfigs;
import java.util.concurrent.TimeUnit;

/**
 * What compaction may use of this broker.
 *
 * @param threads partitions compacted at once; 0 for none
 * @param backoffNanos how often partitions are sought that are worth it
 * @param mapBytes memory for the keys of one partition
 * @param loadFactor how full that may get
 * @param bytesPerSecond what compacting one partition may read and write
 */
public record CleanerSettings(int threads, long backoffNanos, long mapBytes, double loadFactor, double bytesPerSecond) {

    private static final int MAP_HEAP_DIVISOR = 6;

    /** As of {@code image}: an administrator may change all of it at run time. */
    public static CleanerSettings of(TopicConfigs configs, ClusterImage image) {
        int threads =
                configs.ofThisBroker(image, CleanerKeys.ENABLE) ? configs.ofThisBroker(image, CleanerKeys.THREADS) : 0;
        int shares = Math.max(1, threads);
        return new CleanerSettings(
                threads,
                TimeUnit.MILLISECONDS.toNanos(Math.max(1, configs.ofThisBroker(image, CleanerKeys.BACKOFF_MS))),
                configs.ofThisBroker(image, CleanerKeys.DEDUPE_BYTES) / shares,
                configs.ofThisBroker(image, CleanerKeys.LOAD_FACTOR),
                configs.ofThisBroker(image, CleanerKeys.BYTES_PER_SECOND) / shares);
    }

    /** The same with offset maps that fit the heap. A smaller map only takes more passes. */
    public CleanerSettings fit(long heapBytes) {
        long maxMapBytes = heapBytes / MAP_HEAP_DIVISOR / Math.max(1, threads);
        return new CleanerSettings(threads, backoffNanos, Math.min(mapBytes, maxMapBytes), loadFactor, bytesPerSecond);
    }

    /** How long to rest after so many bytes were read, and at most as many written. */
    long throttleNanos(long bytes) {
        return (long) Math.min(2.0 * bytes / bytesPerSecond * 1e9, 10e9);
    }
}
