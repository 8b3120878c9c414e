package io.odradek.it.chaos.workload;

import io.odradek.it.history.Partition;
import io.odradek.it.history.WriterHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Producers of records between 1 byte and 1 MB. During a fault their requests exceed the request memory of small nodes,
 * and the check is that every partition makes progress afterwards. Other clients check durability, because the smallest
 * of these records cannot even identify their sender.
 */
public final class MixedSizeProducers implements AutoCloseable {
    public static final String TOPIC = "mixed";

    private static final int PARTITIONS = 3;
    private static final int PRODUCERS = 6;
    private static final int LARGEST = 1_000_000;

    /** About 2 MB/s in total, which leaves disk and CPU for the other clients. */
    private static final long SEND_INTERVAL_NANOS = 200_000_000;

    private static final Map<String, Object> SETTINGS =
            Map.of("acks", "all", "buffer.memory", "4000000", "max.block.ms", "100");

    private final List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
    private final List<WriterHistory> writers = new ArrayList<>();
    private final Random random;
    private final HistoryRecorder recorder;
    private final Thread thread;
    private volatile boolean stopping;

    MixedSizeProducers(Map<String, Object> settings, long seed, HistoryRecorder recorder) {
        this.random = new Random(seed);
        this.recorder = recorder;
        for (int i = 0; i < PRODUCERS; i++) {
            var all = new java.util.HashMap<>(settings);
            all.putAll(SETTINGS);
            all.put("client.id", "mixed-" + i);
            producers.add(new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer()));
        }
        for (int i = 0; i < PARTITIONS; i++) {
            writers.add(new WriterHistory(i, "mixed", new Partition(TOPIC, i)));
        }
        this.thread = Thread.ofPlatform().daemon(true).name("mixed").start(this::run);
    }

    /** The topic has a size limit, because the disks are small. */
    static void createTopic(Admin admin) throws ExecutionException, InterruptedException {
        var topic = new NewTopic(TOPIC, PARTITIONS, (short) 3)
                .configs(Map.of(
                        "min.insync.replicas", "2",
                        "segment.bytes", "16000000",
                        "retention.bytes", "50000000"));
        admin.createTopics(List.of(topic)).all().get();
    }

    private void run() {
        try {
            while (!stopping) {
                producers.forEach(this::send);
                LockSupport.parkNanos(SEND_INTERVAL_NANOS);
            }
        } catch (RuntimeException e) {
            recorder.addFailure("a mixed-size producer failed: " + e);
        }
    }

    private void send(KafkaProducer<byte[], byte[]> producer) {
        WriterHistory writer = writers.get(random.nextInt(PARTITIONS));
        // Log-uniform: as many records of 1 to 10 bytes as of 100,000 to 1,000,000.
        byte[] value = new byte[(int) Math.pow(LARGEST, random.nextDouble())];
        random.nextBytes(value);
        int sequence = writer.begin(System.nanoTime());
        var _ = producer.send(
                new ProducerRecord<>(TOPIC, writer.partition().number(), null, value), (metadata, error) -> {
                    if (error == null) {
                        writer.acknowledged(sequence, metadata.offset(), System.nanoTime());
                    } else {
                        writer.expired(sequence, System.nanoTime());
                    }
                });
    }

    /** The acknowledgement times of each partition. */
    public List<WriterHistory> writers() {
        return writers;
    }

    /** Does not wait for outstanding responses, because they are no longer evaluated. */
    @Override
    public void close() {
        stopping = true;
        ClientShutdown.join(thread);
        producers.forEach(producer -> ClientShutdown.close(producer, Duration.ZERO));
    }
}
