package io.odradek.benchmarks.load;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * An open-loop producer that sends at a fixed rate, and a consumer that reads its records. Latency is measured from a
 * record's scheduled send time, not its actual one, to avoid coordinated omission.
 */
public final class PacedProducer {

    /** Replaces the scheduled send time in warm-up records. */
    private static final long NOT_MEASURED = 0;

    private final Order order;
    private final int records;
    private final double[] longestMs;
    private long startMs;

    /**
     * The parameters of a run.
     *
     * @param consumerBootstrap the cluster that the consumer reads
     * @param topic must be empty
     * @param seconds how long to measure
     */
    public record Order(
            String bootstrap,
            String consumerBootstrap,
            String topic,
            int partitions,
            int recordBytes,
            int perSecond,
            int lingerMs,
            int warmUpSeconds,
            int seconds) {
        /** For one cluster. */
        public Order(
                String bootstrap,
                String topic,
                int partitions,
                int recordBytes,
                int perSecond,
                int lingerMs,
                int warmUpSeconds,
                int seconds) {
            this(bootstrap, bootstrap, topic, partitions, recordBytes, perSecond, lingerMs, warmUpSeconds, seconds);
        }

        /** Runs the load in a separate JVM. */
        public Report run() {
            return LoadJvm.run(PacedProducer.class, this, Report.class, LoadJvm.TIMEOUT.plusSeconds(seconds));
        }
    }

    /**
     * The measured latencies.
     *
     * @param acknowledged until the producer receives the acknowledgement
     * @param delivered until the consumer receives the record
     * @param startMs the wall-clock time at which the first measured record was scheduled
     * @param maxLatencyPerSecond for each second, the highest acknowledgement latency in milliseconds of the
     *     records scheduled in it
     */
    public record Report(Latency acknowledged, Latency delivered, long startMs, List<Double> maxLatencyPerSecond) {
        /**
         * Returns the highest latency of the seconds that ended in this interval. An event delays the records scheduled
         * in the second in which it starts.
         */
        public double longestMs(long fromMs, long untilMs) {
            return IntStream.range(0, maxLatencyPerSecond.size())
                    .filter(i -> startMs + (i + 1) * 1_000L >= fromMs && startMs + (i + 1) * 1_000L < untilMs)
                    .mapToDouble(maxLatencyPerSecond::get)
                    .max()
                    .orElse(0);
        }
    }

    private PacedProducer(Order order) {
        this.order = order;
        this.records = (order.warmUpSeconds + order.seconds) * order.perSecond;
        this.longestMs = new double[order.seconds];
    }

    public static void main(String[] args) throws Exception {
        var load = new PacedProducer(LoadJvm.read(args[0], Order.class));
        try (var reader = Executors.newSingleThreadExecutor()) {
            var delivered = reader.submit(load::read);
            var acknowledged = load.send();
            System.out.println(LoadJvm.write(new Report(
                    Latency.ofNanos(acknowledged),
                    Latency.ofNanos(delivered.get()),
                    load.startMs,
                    Arrays.stream(load.longestMs).boxed().toList())));
        }
    }

    private Histogram send() {
        var latencies = new Histogram(3);
        var settings = Map.<String, Object>of(
                "bootstrap.servers", order.bootstrap,
                "acks", "all",
                "linger.ms", order.lingerMs);
        // Closing the producer waits for all acknowledgements.
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            long start = System.nanoTime();
            startMs = System.currentTimeMillis() + order.warmUpSeconds * 1_000L;
            for (int i = 0; i < records; i++) {
                long due = start + i * TimeUnit.SECONDS.toNanos(1) / order.perSecond;
                waitUntil(due);
                int second = i / order.perSecond - order.warmUpSeconds;
                boolean measured = second >= 0;
                var _ = producer.send(record(i % order.partitions, measured ? due : NOT_MEASURED), (_, failure) -> {
                    if (failure != null) {
                        LoadJvm.fail(failure);
                    } else if (measured) {
                        long waited = System.nanoTime() - due;
                        latencies.recordValue(waited);
                        longestMs[second] = Math.max(longestMs[second], waited / 1e6);
                    }
                });
            }
        }
        return latencies;
    }

    private ProducerRecord<byte[], byte[]> record(int partition, long due) {
        byte[] value = ByteBuffer.allocate(order.recordBytes).putLong(due).array();
        return new ProducerRecord<>(order.topic, partition, null, value);
    }

    static void waitUntil(long nanos) {
        for (long left; (left = nanos - System.nanoTime()) > 0; ) {
            LockSupport.parkNanos(left);
        }
    }

    private Histogram read() {
        var latencies = new Histogram(3);
        var settings =
                Map.<String, Object>of("bootstrap.servers", order.consumerBootstrap, "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(IntStream.range(0, order.partitions)
                    .mapToObj(p -> new TopicPartition(order.topic, p))
                    .toList());
            for (int read = 0; read < records; ) {
                var batch = consumer.poll(Duration.ofSeconds(1));
                long now = System.nanoTime();
                for (ConsumerRecord<byte[], byte[]> record : batch) {
                    long due = ByteBuffer.wrap(record.value()).getLong();
                    if (due != NOT_MEASURED) {
                        latencies.recordValue(now - due);
                    }
                }
                read += batch.count();
            }
        }
        return latencies;
    }
}
