package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Measures a rolling restart of three brokers under load. Enable with {@code -Droll.partitions=1000}. With
 * {@code -Droll.from=DIRECTORY} the nodes start on that distribution, and with {@code -Droll.controllers=3} the
 * controllers are dedicated nodes.
 */
@EnabledIfSystemProperty(named = "roll.partitions", matches = "\\d+")
@ExtendWith(LogTails.class)
final class RollUnderLoadIT {
    private static final String TOPIC = "load";
    private static final int ROUNDS_PER_SECOND = 4;
    private static final int WARM_SECONDS = 20;
    private static final Duration SOON = Duration.ofMinutes(2);

    @Test
    void noProduceFails() throws Exception {
        int partitions = Integer.getInteger("roll.partitions");
        Distribution to = Distribution.underTest();
        var from = new Distribution(
                Path.of(System.getProperty("roll.from", to.home().toString())));
        var spec = ClusterSpec.separate("roll", 3, Integer.getInteger("roll.controllers", 0))
                .withoutJvmReuse();
        if (to.isOdradek()) {
            spec = spec.with("log.flush.policy", System.getProperty("roll.flush", "page-cache"));
        }
        try (var cluster = ProcessCluster.start(spec, from)) {
            cluster.createTopic(TOPIC, partitions, 3, Map.of("min.insync.replicas", "2"));
            var client = cluster.client(Map.of());
            try (var producer = new SteadyProducer(
                    cluster.client(Map.of("batch.size", "2048")), TOPIC, partitions, ROUNDS_PER_SECOND, 200)) {
                Await.until(
                        "the nodes are warmed up",
                        SOON,
                        () -> producer.acknowledged() > (long) WARM_SECONDS * ROUNDS_PER_SECOND * partitions);
                long startNanos = System.nanoTime();
                var order = Roll.through(cluster, node -> {
                    node.stop(SOON);
                    node.install(to);
                    node.start();
                });
                long endNanos = System.nanoTime();
                List<ProduceResults> results = producer.finish();
                long[] gaps = results.stream()
                        .mapToLong(a -> a.longestGapNanos(startNanos, endNanos) / 1_000_000)
                        .sorted()
                        .toArray();
                long baselineGap = results.stream()
                        .mapToLong(a ->
                                a.longestGapNanos(startNanos - 5_000_000_000L, startNanos - 1_000_000_000L) / 1_000_000)
                        .max()
                        .orElseThrow();
                Verdict verdict = Verdict.of(results, TopicReader.readAll(client, TOPIC, partitions));
                System.out.printf(
                        "RollUnderLoadIT: %.1f s; longest gap %d ms (baseline: %d ms), median partition"
                                + " %d ms, above 1 s in %d partitions; %s%n",
                        (endNanos - startNanos) / 1e9,
                        gaps[partitions - 1],
                        baselineGap,
                        gaps[partitions / 2],
                        Arrays.stream(gaps).filter(ms -> ms > 1000).count(),
                        verdict);
                assertEquals(cluster.nodes().size(), order.size());
                assertTrue(verdict.clean() && verdict.refused() + verdict.unknown() == 0, verdict::toString);
            }
        }
    }
}
