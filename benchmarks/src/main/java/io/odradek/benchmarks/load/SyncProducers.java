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
 * Closed-loop producers: each waits for a record's acknowledgement before it sends the next, so every record is one
 * request, or commits a transaction before it begins the next. The measurement starts after every producer has had its
 * first response and a warm-up has passed.
 */
public final class SyncProducers {
    private static final int NO_TRANSACTIONS = 0;

    private static final Duration WARM_UP = Duration.ofSeconds(5);

    private final Order order;
    private final Recorder latencies = new Recorder(3);
    private final CountDownLatch firstResponses;

    /**
     * The parameters of a run.
     *
     * @param partitions producer i writes to partition i modulo this
     * @param transaction records per transaction, spread over consecutive partitions starting with the producer's
     *     own
     * @param nodes the ids of the processes whose CPU time is measured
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
        /** Without transactions. */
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

        /** Runs the load in a separate JVM. */
        public Report run() {
            return LoadJvm.run(SyncProducers.class, this, Report.class);
        }
    }

    /**
     * The result of a run.
     *
     * @param records the number of records, or of transactions
     * @param latency the acknowledgement latency, or the commit latency once the transaction's records are
     *     flushed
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

    /** Produces until the JVM exits. */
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
