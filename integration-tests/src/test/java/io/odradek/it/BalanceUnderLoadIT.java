package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Measures the gain from balancing, and its latency cost for a producer that writes to the partitions being reassigned.
 * Enable with {@code -Dbalance.partitions=1000}.
 */
@EnabledIfSystemProperty(named = "balance.partitions", matches = "\\d+")
@ExtendWith(LogTails.class)
final class BalanceUnderLoadIT {
    private static final long SEND_INTERVAL_NANOS = 1_000_000;
    private static final int WARMUP_SECONDS = 25;

    /** Logs are checkpointed once a minute, so a shorter baseline might include no checkpoint. */
    private static final int BASELINE_SECONDS = 60;

    @Test
    void aSkewedClusterBecomesEven() throws Exception {
        var spec = ClusterSpec.combined("balance-load", 3)
                .withoutJvmReuse()
                .with("log.flush.policy", System.getProperty("balance.flush", "sync"));
        try (var cluster = ProcessCluster.start(spec);
                var producer = new KafkaProducer<>(
                        cluster.client(Map.of()), new ByteArraySerializer(), new ByteArraySerializer())) {
            var topic = new SkewedTopic(cluster, Integer.getInteger("balance.partitions"));
            topic.create();
            write("warming up", producer, topic, after(WARMUP_SECONDS));
            write("baseline", producer, topic, after(BASELINE_SECONDS));
            var balance = CompletableFuture.supplyAsync(balancer(cluster)::run);
            write("balancing", producer, topic, balance::isDone);

            System.out.print(balance.get().ok());
            topic.awaitEven();
        }
    }

    /**
     * Runs as a separate low-priority process, so that its GC pauses do not stop the producer and it yields the CPU as
     * if it ran on another host.
     */
    private static Command balancer(ProcessCluster cluster) {
        var args = new ArrayList<>(List.of(
                "-n", "19", cluster.distribution().script("kafka-balance.sh").toString()));
        args.addAll(List.of("--bootstrap-server", cluster.bootstrap(), "--execute", "--sample-seconds", "2"));
        args.addAll(List.of(
                System.getProperty("balance.options", "--throttle 10MiB").split(" ")));
        return Command.of("nice", args.toArray(String[]::new)).within(Duration.ofHours(1));
    }

    private static Supplier<Boolean> after(int seconds) {
        long end = System.nanoTime() + seconds * 1_000_000_000L;
        return () -> System.nanoTime() - end > 0;
    }

    /** Measures latency from each record's scheduled send time, which avoids coordinated omission. */
    private static void write(
            String phase, KafkaProducer<byte[], byte[]> producer, SkewedTopic topic, Supplier<Boolean> finished) {
        // Written by the producer's sender thread and read after flush().
        LongStream.Builder latencies = LongStream.builder();
        var random = new Random(1);
        long startNanos = System.nanoTime();
        int sent = 0;
        while (!finished.get()) {
            long due = startNanos + sent++ * SEND_INTERVAL_NANOS;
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
        double[] ms =
                latencies.build().mapToDouble(nanos -> nanos / 1e6).sorted().toArray();
        assertEquals(sent, ms.length, "acknowledged");
        System.out.printf(
                "BalanceUnderLoadIT: %s, %.0f s: p50 %.1f ms, p99 %.1f ms, longest %.0f ms; then sizes %.1f %%, leaders %.1f %% from even%n",
                phase,
                sent * SEND_INTERVAL_NANOS / 1e9,
                ms[sent / 2],
                ms[(int) (sent * 0.99)],
                ms[sent - 1],
                topic.sizeSkew(),
                topic.leaderSkew());
    }
}
