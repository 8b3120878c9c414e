package io.odradek.tools.perf;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;

/**
 * The poll loop of the share consumer performance test. Thread-safe: the consumers that run it share one atomic record
 * count.
 */
final class ShareConsumerPerfLoop {
    private static final Duration POLL = Duration.ofMillis(100);

    private final ConsumerProgress start = new ConsumerProgress(System.currentTimeMillis(), 0, 0, 0);
    private final AtomicLong total = new AtomicLong();
    private final long wanted;
    private final long idleTimeoutMs;
    private final long intervalMs;

    ShareConsumerPerfLoop(long wanted, long idleTimeoutMs, long intervalMs) {
        this.wanted = wanted;
        this.idleTimeoutMs = idleTimeoutMs;
        this.intervalMs = intervalMs;
    }

    ConsumerProgress start() {
        return start;
    }

    boolean hasEnough() {
        return total.get() >= wanted;
    }

    /**
     * Consumes until all consumers together have enough records, or this one's idle timeout expires.
     *
     * @param report called every interval with this consumer's previous and current progress
     */
    ConsumerProgress run(
            ShareConsumer<byte[], byte[]> consumer, BiConsumer<ConsumerProgress, ConsumerProgress> report) {
        ConsumerProgress last = start;
        ConsumerProgress now = start;
        long readMs = System.currentTimeMillis();
        while (!hasEnough() && now.atMs() - readMs <= idleTimeoutMs) {
            ConsumerRecords<byte[], byte[]> polled = consumer.poll(POLL);
            long bytes = now.bytes();
            for (ConsumerRecord<byte[], byte[]> each : polled) {
                bytes += Math.max(0, each.serializedKeySize());
                bytes += Math.max(0, each.serializedValueSize());
            }
            total.addAndGet(polled.count());
            now = new ConsumerProgress(System.currentTimeMillis(), bytes, now.records() + polled.count(), 0);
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
}
