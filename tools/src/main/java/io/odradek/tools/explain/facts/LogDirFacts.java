package io.odradek.tools.explain.facts;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * A log directory. Bytes are negative where the broker does not tell them.
 *
 * @param sizes the bytes of each replica in it
 */
public record LogDirFacts(
        String path, boolean failed, long usableBytes, long totalBytes, Map<TopicPartition, Long> sizes) {
    private static final long MAX_RESERVE = 64L << 20;
    private static final long BATCH_BYTES = 1L << 20;

    public LogDirFacts {
        sizes = Map.copyOf(sizes);
    }

    /** Whether a batch no longer fits above the reserve that a broker keeps for itself. */
    public boolean isFull() {
        long reserve = totalBytes > 0 ? Math.min(MAX_RESERVE, totalBytes / 16) : MAX_RESERVE;
        return usableBytes >= 0 && usableBytes < reserve + BATCH_BYTES;
    }

    public boolean isNearlyFull() {
        return usableBytes >= 0 && usableBytes < (totalBytes > 0 ? totalBytes / 20 : 4 * MAX_RESERVE);
    }
}
