package io.odradek.benchmarks.load;

import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The producers of all {@link ProducerFleet}s. Each stays connected from its warm-up to its last round, as an application's
 * does. Thread-safe.
 */
public final class LongRunningProducers {
    private record Key(ProducerFleet fleet, int number) {}

    private static final Map<ProcessCluster, Map<Key, KafkaProducer<byte[], byte[]>>> OPEN = new HashMap<>();

    private LongRunningProducers() {}

    static synchronized KafkaProducer<byte[], byte[]> of(
            ProcessCluster cluster, ProducerFleet fleet, int number, Map<String, Object> settings) {
        return OPEN.computeIfAbsent(cluster, _ -> new HashMap<>())
                .computeIfAbsent(
                        new Key(fleet, number),
                        _ -> new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    /** Call it before the cluster is closed. */
    public static synchronized void close(ProcessCluster cluster) {
        OPEN.getOrDefault(cluster, Map.of()).values().forEach(producer -> producer.close(Duration.ZERO));
        OPEN.remove(cluster);
    }
}
