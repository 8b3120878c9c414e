package io.odradek.tools.perf;

import java.time.Duration;
import java.util.Collection;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/**
 * The poll loop of the consumer performance test; counts records, bytes and rebalance time. Confined to the polling
 * thread.
 */
final class ConsumerPerfLoop implements ConsumerRebalanceListener {
    private static final Duration POLL = Duration.ofMillis(100);

    private final ConsumerProgress start = new ConsumerProgress(System.currentTimeMillis(), 0, 0, 0);
    private long waitingSinceMs = start.atMs();
    private long rebalancingMs;
    private long bytes;
    private long records;

    ConsumerProgress start() {
        return start;
    }

    /**
     * Consumes until it has {@code wanted} records or the idle timeout expires.
     *
     * @param report called every interval with the previous and the current progress
     * @return the final progress
     */
    ConsumerProgress run(
            Consumer<byte[], byte[]> consumer,
            long wanted,
            long idleTimeoutMs,
            long intervalMs,
            BiConsumer<ConsumerProgress, ConsumerProgress> report) {
        ConsumerProgress last = start;
        ConsumerProgress now = start;
        long readMs = start.atMs();
        while (records < wanted && now.atMs() - readMs <= idleTimeoutMs) {
            ConsumerRecords<byte[], byte[]> polled = consumer.poll(POLL);
            for (ConsumerRecord<byte[], byte[]> each : polled) {
                bytes += Math.max(0, each.serializedKeySize());
                bytes += Math.max(0, each.serializedValueSize());
            }
            records += polled.count();
            now = new ConsumerProgress(System.currentTimeMillis(), bytes, records, rebalancingMs);
            if (!polled.isEmpty()) {
                readMs = now.atMs();
                if (now.atMs() - last.atMs() >= intervalMs) {
                    report.accept(last, now);
                    last = now;
                }
            }
        }
        return now;
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        waitingSinceMs = System.currentTimeMillis();
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        rebalancingMs += System.currentTimeMillis() - waitingSinceMs;
    }
}
