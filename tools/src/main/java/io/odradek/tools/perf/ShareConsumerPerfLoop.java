package io.odradek.tools.perf;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;

/** Thread-safe: the consumers that run it have one atomic count in common. Reads and counts. */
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
     * Reads until all consumers together have enough records, or none came to this one for too long.
     *
     * @param report is told, every interval, how far this consumer was at the last one and is now
     */
    ConsumerProgress run(ShareConsumer<byte[], byte[]> consumer, BiConsumer<ConsumerProgress, ConsumerProgress> report) {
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
