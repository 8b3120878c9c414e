package io.odradek.benchmarks.load;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * An open-loop producer that sends at a fixed rate to one of two topics, as an {@link Alternation} says. Latency is
 * measured from a record's scheduled send time until its acknowledgement.
 */
public final class AlternatingProducer {

    /** @param topics the topic of each variant */
    public record Order(String bootstrap, List<String> topics, int recordBytes, int perSecond, Alternation schedule) {
        /** Runs the load in a separate JVM. */
        public Report run() {
            Duration duration = Duration.ofMillis(schedule.endMs() - schedule.startMs());
            return LoadJvm.run(AlternatingProducer.class, this, Report.class, LoadJvm.TIMEOUT.plus(duration));
        }
    }

    /** @param acknowledged the latency of each variant, over all its slices */
    public record Report(List<Latency> acknowledged) {}

    private AlternatingProducer() {}

    public static void main(String[] args) {
        Order order = LoadJvm.read(args[0], Order.class);
        List<Histogram> latencies =
                order.topics.stream().map(_ -> new Histogram(3)).toList();
        var settings = Map.<String, Object>of("bootstrap.servers", order.bootstrap, "acks", "all");
        // Closing the producer waits for all acknowledgements.
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            order.topics.forEach(producer::partitionsFor);
            send(order, producer, latencies);
        }
        System.out.println(LoadJvm.write(
                new Report(latencies.stream().map(Latency::ofNanos).toList())));
    }

    private static void send(Order order, KafkaProducer<byte[], byte[]> producer, List<Histogram> latencies) {
        byte[] value = new byte[order.recordBytes];
        long startMs = System.currentTimeMillis();
        long start = System.nanoTime();
        long records = (order.schedule.endMs() - startMs) * order.perSecond / 1_000;
        for (long i = 0; i < records; i++) {
            long due = start + i * TimeUnit.SECONDS.toNanos(1) / order.perSecond;
            for (long left; (left = due - System.nanoTime()) > 0; ) {
                LockSupport.parkNanos(left);
            }
            long dueMs = startMs + TimeUnit.NANOSECONDS.toMillis(due - start);
            int variant = order.schedule.variantAt(dueMs);
            boolean measured = order.schedule.isMeasuredAt(dueMs);
            var _ = producer.send(new ProducerRecord<>(order.topics.get(variant), 0, null, value), (_, failure) -> {
                if (failure != null) {
                    LoadJvm.fail(failure);
                } else if (measured) {
                    latencies.get(variant).recordValue(System.nanoTime() - due);
                }
            });
        }
    }
}
