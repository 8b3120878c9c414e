package io.odradek.benchmarks.load;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * An open-loop producer that sends to all partitions in turn at a fixed rate, and consumer groups that each read all its
 * records. Latency is measured from a record's scheduled send time, to avoid coordinated omission. Like {@link
 * ProducerFleet}, it runs in this JVM.
 *
 * @param topic must have no other producer
 */
public record FanOutLoad(String topic, int partitions, int recordBytes, int perSecond, int lingerMs, int groups) {
    /**
     * @param acknowledged until the producer receives the acknowledgement
     * @param delivered until a consumer receives the record, over all groups
     * @param cpuPerRecord the CPU seconds of all nodes per produced record, until the last is acknowledged
     */
    public record Report(Latency acknowledged, Latency delivered, double cpuPerRecord) {}

    private record Sent(Histogram latencies, double cpuSeconds) {}

    /** Measures for {@code seconds}, after a quarter of that time in which the clients' queues settle. */
    public Report run(ProcessCluster cluster, int seconds) throws InterruptedException, ExecutionException {
        int measured = seconds * perSecond;
        int unmeasured = measured / 4;
        List<TailConsumer> consumers = IntStream.range(0, groups)
                .mapToObj(group -> new TailConsumer(
                        this, LongRunningClients.consumer(cluster, this, group), unmeasured, unmeasured + measured))
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                List<Future<Histogram>> results =
                        consumers.stream().map(threads::submit).toList();
                Await.until(
                        "every group is at the end of " + topic,
                        Duration.ofMinutes(2),
                        () -> consumers.stream().allMatch(TailConsumer::isPositioned));
                Sent sent = send(cluster, unmeasured, measured);
                var delivered = new Histogram(3);
                for (Future<Histogram> result : results) {
                    delivered.add(result.get());
                }
                return new Report(
                        Latency.ofNanos(sent.latencies), Latency.ofNanos(delivered), sent.cpuSeconds / measured);
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private Sent send(ProcessCluster cluster, int unmeasured, int measured) throws ExecutionException {
        var latencies = new Histogram(3);
        var failure = new AtomicReference<@Nullable Exception>();
        var settings = cluster.client(Map.of("acks", "all", "linger.ms", lingerMs));
        var producer = LongRunningClients.producer(cluster, this, 0, settings);
        var _ = producer.partitionsFor(topic);
        CpuTime before = CpuTime.of(cluster);
        long start = System.nanoTime();
        for (int i = 0; i < unmeasured + measured && failure.get() == null; i++) {
            long due = start + i * TimeUnit.SECONDS.toNanos(1) / perSecond;
            PacedProducer.waitUntil(due);
            if (i == unmeasured) {
                before = CpuTime.of(cluster);
            }
            boolean isMeasured = i >= unmeasured;
            byte[] value =
                    ByteBuffer.allocate(recordBytes).putInt(i).putLong(due).array();
            var _ = producer.send(new ProducerRecord<>(topic, i % partitions, null, value), (_, error) -> {
                if (error != null) {
                    failure.compareAndSet(null, error);
                } else if (isMeasured) {
                    latencies.recordValue(System.nanoTime() - due);
                }
            });
        }
        producer.flush();
        double cpuSeconds = CpuTime.of(cluster).since(before).sum();
        Exception cause = failure.get();
        if (cause != null) {
            throw new ExecutionException(cause);
        }
        return new Sent(latencies, cpuSeconds);
    }
}
