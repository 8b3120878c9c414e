package io.odradek.tools.perf;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.perf.PerfSummary.PerfLatencyHistogram;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Measures end-to-end latency with one record at a time in flight from the producer to the consumer. */
record EndToEndLatencyProbe(
        Producer<byte[], byte[]> producer, Consumer<byte[], byte[]> consumer, SampleRecords samples) {
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(60);
    private static final int PRINT_EVERY = 1000;
    private static final double MILLISECOND_NANOS = 1e6;

    void run(String topic, long records, PrintWriter out) throws InterruptedException, ExecutionException {
        List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
        // seekToEnd is lazy; position() forces it.
        partitions.forEach(consumer::position);
        PerfLatencyHistogram latencies = new PerfLatencyHistogram();
        double sumMs = 0;
        for (long number = 0; number < records; number++) {
            double tookMs = roundTripNanos(samples.next()) / MILLISECOND_NANOS;
            if (number % PRINT_EVERY == 0) {
                out.println(number + "\t" + tookMs);
            }
            sumMs += tookMs;
            latencies.add((long) tookMs);
        }
        out.println(String.format(Locale.ROOT, "Avg latency: %.4f ms", sumMs / records));
        out.printf(
                "Percentiles: 50th = %d, 99th = %d, 99.9th = %d%n",
                latencies.percentileMs(0.5), latencies.percentileMs(0.99), latencies.percentileMs(0.999));
    }

    /** Returns the record's end-to-end latency in nanoseconds. */
    private long roundTripNanos(ProducerRecord<byte[], byte[]> record) throws InterruptedException, ExecutionException {
        long startNanos = System.nanoTime();
        var _ = producer.send(record).get();
        var read = consumer.poll(POLL_TIMEOUT);
        long tookNanos = System.nanoTime() - startNanos;
        if (read.isEmpty()) {
            throw new CommandException("A record was written to %s and not read within %d s"
                    .formatted(record.topic(), POLL_TIMEOUT.toSeconds()));
        }
        for (ConsumerRecord<byte[], byte[]> each : read) {
            if (read.count() > 1 || !Arrays.equals(record.value(), each.value())) {
                throw new CommandException("Another producer writes to %s: use a topic that no other client uses"
                        .formatted(record.topic()));
            }
        }
        return tookNanos;
    }
}
