package io.odradek.benchmarks.load;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Producers that each wait for the answer to a record before they send the next, so that every record
 * is a request; or that commit a transaction before they begin the next. Once each had its first answer
 * and all are warm, a stretch of time is measured.
 */
public final class SyncProducers {
    private static final int NO_TRANSACTIONS = 0;

    private static final Duration WARM_UP = Duration.ofSeconds(5);

    private final Order order;
    private final Recorder latencies = new Recorder(3);
    private final CountDownLatch firstResponses;

    /**
     * @param partitions producer number i writes to partition i modulo this
     * @param transaction how many records each has, to as many partitions, beginning with that one
     * @param nodes process ids whose CPU time is measured
     */
    public record Order(
            String bootstrap,
            String topic,
            int partitions,
            int recordBytes,
            int transaction,
            int producers,
            int seconds,
            List<Long> nodes) {
        /** Each record by itself. */
        public Order(
                String bootstrap,
                String topic,
                int partitions,
                int recordBytes,
                int producers,
                int seconds,
                List<Long> nodes) {
            this(bootstrap, topic, partitions, recordBytes, NO_TRANSACTIONS, producers, seconds, nodes);
        }

        /** In a JVM of its own. */
        public Report run() {
            return LoadJvm.run(SyncProducers.class, this, Report.class);
        }
    }

    /**
     * @param records or transactions
     * @param latency of the answer, or of the commit of what is written already
     */
    public record Report(long records, double seconds, Latency latency, CpuTime cpu) {}

    private SyncProducers(Order order) {
        this.order = order;
        this.firstResponses = new CountDownLatch(order.producers);
    }

    public static void main(String[] args) throws Exception {
        var load = new SyncProducers(LoadJvm.read(args[0], Order.class));
        for (int i = 0; i < load.order.producers; i++) {
            int producer = i;
            Thread.ofPlatform().daemon().start(() -> load.produce(producer));
        }
        load.firstResponses.await();
        Thread.sleep(WARM_UP);
        System.out.println(LoadJvm.write(load.measure()));
    }

    private Report measure() throws InterruptedException {
        latencies.reset();
        CpuTime before = CpuTime.of(order.nodes);
        long start = System.nanoTime();
        Thread.sleep(Duration.ofSeconds(order.seconds));
        Histogram measured = latencies.getIntervalHistogram();
        double seconds = (System.nanoTime() - start) / 1e9;
        CpuTime cpu = CpuTime.of(order.nodes).since(before);
        return new Report(measured.getTotalCount(), seconds, Latency.ofNanos(measured), cpu);
    }

    /** Until the JVM ends. */
    private void produce(int number) {
        var settings = new HashMap<String, Object>(
                Map.of("bootstrap.servers", order.bootstrap, "acks", "all", "linger.ms", 0));
        if (order.transaction != NO_TRANSACTIONS) {
            settings.put("transactional.id", order.topic + "-" + number);
        }
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            if (order.transaction != NO_TRANSACTIONS) {
                producer.initTransactions();
            }
            latencyOfNext(producer, number);
            firstResponses.countDown();
            while (true) {
                latencies.recordValue(latencyOfNext(producer, number));
            }
        } catch (Exception e) {
            LoadJvm.fail(e);
        }
    }

    private long latencyOfNext(KafkaProducer<byte[], byte[]> producer, int number) throws Exception {
        if (order.transaction == NO_TRANSACTIONS) {
            long start = System.nanoTime();
            producer.send(record(number)).get();
            return System.nanoTime() - start;
        }
        producer.beginTransaction();
        for (int i = 0; i < order.transaction; i++) {
            var _ = producer.send(record(number + i));
        }
        producer.flush();
        long start = System.nanoTime();
        producer.commitTransaction();
        return System.nanoTime() - start;
    }

    private ProducerRecord<byte[], byte[]> record(int number) {
        return new ProducerRecord<>(order.topic, number % order.partitions, null, new byte[order.recordBytes]);
    }
}
