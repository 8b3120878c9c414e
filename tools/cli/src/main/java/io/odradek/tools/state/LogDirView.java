package io.odradek.tools.state;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The state of one log directory. Byte counts are negative if the broker does not report them.
 *
 * @param sizes the size in bytes of each replica in it
 */
public record LogDirView(
        String path, boolean failed, long usableBytes, long totalBytes, Map<TopicPartition, Long> sizes) {
    private static final long MAX_RESERVE = 64L << 20;
    private static final long BATCH_BYTES = 1L << 20;

    public LogDirView {
        sizes = Map.copyOf(sizes);
    }

    /** Whether a batch no longer fits above the free space that a broker keeps in reserve. */
    public boolean isFull() {
        long reserve = totalBytes > 0 ? Math.min(MAX_RESERVE, totalBytes / 16) : MAX_RESERVE;
        return usableBytes >= 0 && usableBytes < reserve + BATCH_BYTES;
    }

    public boolean isNearlyFull() {
        return usableBytes >= 0 && usableBytes < (totalBytes > 0 ? totalBytes / 20 : 4 * MAX_RESERVE);
    }
}
