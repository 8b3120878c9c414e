package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.tools.balance.BalanceCommand;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/** Measures what balancing brings, and what it costs a producer that writes to the partitions that move: {@code -Dbalance.partitions=1000}. */
@EnabledIfSystemProperty(named = "balance.partitions", matches = "\\d+")
@ExtendWith(LogTails.class)
final class BalanceUnderLoadIT {
    private static final long PAUSE_NANOS = 1_000_000;
    private static final int CALM_SECONDS = 25;

    @Test
    void aSkewedClusterBecomesEven() throws Exception {
        var spec = ClusterSpec.combined("balance-load", 3)
                .with("log.flush.policy", System.getProperty("balance.flush", "sync"));
        try (var cluster = ProcessCluster.start(spec);
                var producer = new KafkaProducer<>(
                        cluster.client(Map.of()), new ByteArraySerializer(), new ByteArraySerializer())) {
            var topic = new SkewedTopic(cluster, Integer.getInteger("balance.partitions"));
            topic.create();
            write("warming up", producer, topic, after(CALM_SECONDS));
            write("calm before", producer, topic, after(CALM_SECONDS));
            var balance = new ToolCall(
                    new BalanceCommand(),
                    cluster,
                    ("--execute --sample-seconds 2 " + System.getProperty("balance.options", "")).split(" "));
            write("balancing", producer, topic, balance::isDone);

            System.out.print(balance.result().ok());
            topic.awaitEven();
        }
    }

    private static Supplier<Boolean> after(int seconds) {
        long end = System.nanoTime() + seconds * 1_000_000_000L;
        return () -> System.nanoTime() - end > 0;
    }

    /** Latency counts from when a record was due, so that a stall also costs those that it kept from being sent. */
    private static void write(
            String phase, KafkaProducer<byte[], byte[]> producer, SkewedTopic topic, Supplier<Boolean> over) {
        Queue<Long> latencies = new ConcurrentLinkedQueue<>();
        var random = new Random(1);
        long begun = System.nanoTime();
        int sent = 0;
        while (!over.get()) {
            long due = begun + sent++ * PAUSE_NANOS;
            LockSupport.parkNanos(due - System.nanoTime());
            var _ = producer.send(
                    new ProducerRecord<>(SkewedTopic.NAME, random.nextInt(topic.partitions()), null, new byte[500]),
                    (_, error) -> {
                        if (error == null) {
                            latencies.add(System.nanoTime() - due);
                        }
                    });
        }
        producer.flush();
        assertEquals(sent, latencies.size(), "acknowledged");
        double[] ms =
                latencies.stream().mapToDouble(nanos -> nanos / 1e6).sorted().toArray();
        System.out.printf(
                "BalanceUnderLoadIT: %s, %.0f s: p50 %.1f ms, p99 %.1f ms, longest %.0f ms; then sizes %.1f %%, leaders %.1f %% from even%n",
                phase,
                sent * PAUSE_NANOS / 1e9,
                ms[sent / 2],
                ms[(int) (sent * 0.99)],
                ms[sent - 1],
                topic.sizeSkew(),
                topic.leaderSkew());
    }
}
