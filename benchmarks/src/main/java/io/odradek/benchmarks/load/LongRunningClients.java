package io.odradek.benchmarks.load;

import io.odradek.it.cluster.ProcessCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/**
 * The clients of all {@link ProducerFleet}s and {@link FanOutLoad}s. Each stays connected from its warm-up to its last
 * round, as an application's does. Thread-safe.
 */
public final class LongRunningClients {
    private record Key(Record load, int number) {}

    private static final Map<ProcessCluster, LongRunningClients> OPEN = new HashMap<>();

    private final Map<Key, KafkaProducer<byte[], byte[]>> producers = new HashMap<>();
    private final Map<Key, KafkaConsumer<ByteBuffer, ByteBuffer>> consumers = new HashMap<>();

    private LongRunningClients() {}

    private static LongRunningClients of(ProcessCluster cluster) {
        return OPEN.computeIfAbsent(cluster, _ -> new LongRunningClients());
    }

    static synchronized KafkaProducer<byte[], byte[]> producer(
            ProcessCluster cluster, Record load, int number, Map<String, Object> settings) {
        return of(cluster)
                .producers
                .computeIfAbsent(
                        new Key(load, number),
                        _ -> new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    /** The only member of its group, which it does not leave while other contenders are measured. */
    static synchronized KafkaConsumer<ByteBuffer, ByteBuffer> consumer(
            ProcessCluster cluster, Record load, int number) {
        var settings = cluster.client(
                Map.of("group.id", "tail-" + UUID.randomUUID(), "max.poll.interval.ms", Integer.MAX_VALUE));
        var bytes = new ByteBufferDeserializer();
        return of(cluster)
                .consumers
                .computeIfAbsent(new Key(load, number), _ -> new KafkaConsumer<>(settings, bytes, bytes));
    }

    /** Call it before the cluster is closed. */
    public static synchronized void close(ProcessCluster cluster) {
        of(cluster).producers.values().forEach(producer -> producer.close(Duration.ZERO));
        of(cluster).consumers.values().forEach(consumer -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        OPEN.remove(cluster);
    }
}
