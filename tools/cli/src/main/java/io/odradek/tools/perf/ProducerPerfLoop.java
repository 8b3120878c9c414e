package io.odradek.tools.perf;

import io.odradek.tools.cli.BoundedProducer;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The send loop of the producer performance test, paced to its target rate.
 *
 * @param keys null for records without keys
 * @param transactionMs the duration of each transaction; 0 for no transactions
 */
record ProducerPerfLoop(
        String topic,
        long records,
        ThroughputThrottler throttler,
        @Nullable Payloads keys,
        Payloads values,
        long transactionMs) {

    /** Returns when every record has completed, after a fatal error, or when the first failed before any succeeded. */
    void run(BoundedProducer producer, ProducerPerfStats report) throws InterruptedException {
        if (transactionMs > 0) {
            producer.client().initTransactions();
        }
        long startNanos = System.nanoTime();
        long transactionStartMs = 0;
        boolean open = false;
        for (long number = 0; number < records && !producer.hasFailed() && !report.hasOnlyFailures(); number++) {
            TimeUnit.NANOSECONDS.sleep(throttler.waitNanos(number, System.nanoTime() - startNanos));
            if (transactionMs > 0 && !open) {
                producer.client().beginTransaction();
                transactionStartMs = report.nowMs();
                open = true;
            }
            send(producer, report, number);
            if (open && !producer.hasFailed() && report.nowMs() - transactionStartMs >= transactionMs) {
                producer.client().commitTransaction();
                open = false;
            }
        }
        if (!report.hasOnlyFailures()) {
            if (open && !producer.hasFailed()) {
                producer.client().commitTransaction();
            }
            producer.flush();
        }
    }

    private void send(BoundedProducer producer, ProducerPerfStats report, long number) throws InterruptedException {
        byte[] key = keys == null ? null : keys.of(number);
        byte[] value = values.of(number);
        int size = value.length;
        long sentMs = report.nowMs();
        producer.send(new ProducerRecord<>(topic, key, value), (_, e) -> {
            if (e == null) {
                report.written(size, sentMs);
            } else {
                report.failed(e);
            }
        });
    }

    /**
     * Paces the producer performance test to a target rate. Pure.
     *
     * @param perSecond negative for no limit
     */
    record ThroughputThrottler(double perSecond) {
        private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

        /** Shorter sleeps overshoot, so those records are sent slightly early instead. */
        private static final long MIN_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

        /** How long to wait before the next record, given the records sent and the time elapsed. */
        long waitNanos(long sent, long elapsedNanos) {
            if (perSecond < 0) {
                return 0;
            }
            double ahead = sent * NANOS_PER_SECOND / perSecond - elapsedNanos;
            return ahead < MIN_SLEEP_NANOS ? 0 : (long) ahead;
        }
    }
}
