package io.odradek.tools.perf;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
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

    /** The producer bounds only the buffered bytes; for tiny records the per-record objects take more memory. */
    private static final int IN_FLIGHT_MAX = 1_000_000;

    /** Returns when every record has completed, or when the first failed before any succeeded. */
    void run(Producer<byte[], byte[]> producer, ProducerPerfStats report) throws InterruptedException {
        if (transactionMs > 0) {
            producer.initTransactions();
        }
        Semaphore permits = new Semaphore(IN_FLIGHT_MAX);
        long startNanos = System.nanoTime();
        long transactionStartMs = 0;
        boolean open = false;
        for (long number = 0; number < records && !report.hasOnlyFailures(); number++) {
            TimeUnit.NANOSECONDS.sleep(throttler.waitNanos(number, System.nanoTime() - startNanos));
            if (transactionMs > 0 && !open) {
                producer.beginTransaction();
                transactionStartMs = report.nowMs();
                open = true;
            }
            permits.acquire();
            send(producer, report, number, permits);
            if (open && report.nowMs() - transactionStartMs >= transactionMs) {
                producer.commitTransaction();
                open = false;
            }
        }
        if (!report.hasOnlyFailures()) {
            if (open) {
                producer.commitTransaction();
            }
            producer.flush();
        }
    }

    private void send(Producer<byte[], byte[]> producer, ProducerPerfStats report, long number, Semaphore permits) {
        byte[] key = keys == null ? null : keys.of(number);
        byte[] value = values.of(number);
        int size = value.length;
        long sentMs = report.nowMs();
        var _ = producer.send(new ProducerRecord<>(topic, key, value), (_, e) -> {
            permits.release();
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
