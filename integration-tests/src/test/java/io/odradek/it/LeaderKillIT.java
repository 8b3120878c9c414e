package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.Outage;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kills leaders with kill -9 under load, and finally the whole cluster at once. No acknowledged record may be lost,
 * duplicated or reordered, and producers must not stall for long.
 *
 * <p>The producer uses the kafka-clients defaults (idempotent, linger 5 ms, 5 requests in flight, 100 ms retry
 * backoff), so the measured gaps include the client's own waits.
 */
@ExtendWith(LogTails.class)
@Smoke
final class LeaderKillIT {
    private static final String TOPIC = "spool";
    private static final int PARTITIONS = 9;
    private static final int ROUNDS_PER_SECOND = 200;
    private static final Duration WRITE_DURATION = Duration.ofSeconds(42);
    private static final List<Duration> KILLS =
            List.of(Duration.ofSeconds(4), Duration.ofSeconds(16), Duration.ofSeconds(28));
    private static final Duration DOWNTIME = Duration.ofSeconds(4);
    private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(30);
    private static final long GAP_LIMIT_MS = 2_000;

    private ProcessCluster cluster;

    LeaderKillIT() {
        cluster = ProcessCluster.formatted(ClusterSpec.combined("leader-kill", 3), Distribution.underTest());
    }

    @BeforeEach
    void startCluster() throws Exception {
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void nothingAcknowledgedIsLostWhenLeadersDie() throws Exception {
        var outages = new ArrayList<Outage>();
        List<ProduceResults> results;
        try (var producer = new SteadyProducer(cluster.client(Map.of()), TOPIC, PARTITIONS, ROUNDS_PER_SECOND, 200)) {
            long start = System.nanoTime();
            boolean controllerDied = false;
            for (int i = 0; i < KILLS.size(); i++) {
                sleepUntil(start + KILLS.get(i).toNanos());
                int controller = cluster.activeController().id();
                NodeProcess victim = victim(controller, i > 0 && !controllerDied);
                controllerDied |= victim.id() == controller;
                outages.add(killAndRestart(victim, controller));
            }
            assertTrue(controllerDied, "the active controller led nothing and was never killed");
            sleepUntil(start + WRITE_DURATION.toNanos());
            results = producer.finish();
        }
        Verdict afterKills = verdict(results);
        report(outages, results, afterKills);

        cluster.killAll();
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        cluster.awaitInSync(TOPIC, 3, REJOIN_TIMEOUT);
        Verdict afterCrash = verdict(results);
        System.out.println("  after kill -9 of all three at once: " + afterCrash);

        assertTrue(afterKills.clean(), afterKills::toString);
        assertTrue(afterCrash.clean(), afterCrash::toString);
        assertTrue(afterKills.acknowledged() > 0, "nothing was acknowledged");
        outages.forEach(outage -> checkGaps(outage, results));
    }

    /**
     * Returns the active controller if {@code preferController} is set and it leads a partition; otherwise the other
     * node that leads the most partitions.
     */
    private NodeProcess victim(int controller, boolean preferController) throws Exception {
        var led =
                cluster.leaders(TOPIC).values().stream().collect(Collectors.groupingBy(n -> n, Collectors.counting()));
        if (preferController && led.containsKey(controller)) {
            return cluster.node(controller);
        }
        return led.entrySet().stream()
                .filter(e -> e.getKey() != controller)
                .max(Map.Entry.comparingByValue())
                .map(e -> cluster.node(e.getKey()))
                .orElseGet(() -> cluster.node(controller));
    }

    private Outage killAndRestart(NodeProcess victim, int controller) {
        Set<Integer> led = new HashSet<>();
        cluster.leaders(TOPIC).forEach((partition, leader) -> {
            if (leader == victim.id()) {
                led.add(partition);
            }
        });
        Set<Integer> followed = IntStream.range(0, PARTITIONS)
                .filter(p -> !led.contains(p))
                .boxed()
                .collect(Collectors.toSet());
        String role = victim.id() == controller ? ", the active controller" : "";
        long lost = System.nanoTime();
        victim.kill();
        sleepUntil(lost + DOWNTIME.toNanos());
        long back = System.nanoTime();
        victim.start();
        cluster.awaitInSync(TOPIC, 3, REJOIN_TIMEOUT);
        long inSync = System.nanoTime();
        return new Outage("node " + victim.id() + role, led, followed, lost, back, inSync);
    }

    private Verdict verdict(List<ProduceResults> results) {
        return Verdict.of(results, TopicReader.readAll(cluster.client(Map.of()), TOPIC, PARTITIONS));
    }

    private static void report(List<Outage> outages, List<ProduceResults> results, Verdict verdict) {
        System.out.printf("""

                LeaderKillIT: %d partitions, replication factor 3, min.insync.replicas 2, acks=all,
                  idempotent producer with the client's defaults, %d records/s for %d s
                  longest gap between acknowledgements, in ms:
                  kill -9 of                        led / followed, node lost    led / followed, node back
                """, PARTITIONS, PARTITIONS * ROUNDS_PER_SECOND, WRITE_DURATION.toSeconds());
        for (Outage o : outages) {
            System.out.printf(
                    "  %-34s %9d / %-9d %16d / %-9d  led %s%n",
                    o.what(),
                    o.lossGapMs(results, o.led()),
                    o.lossGapMs(results, o.followed()),
                    o.returnGapMs(results, o.led()),
                    o.returnGapMs(results, o.followed()),
                    o.led());
        }
        System.out.println("  " + verdict);
    }

    private static void checkGaps(Outage outage, List<ProduceResults> results) {
        for (Set<Integer> partitions : List.of(outage.led(), outage.followed())) {
            long gap = Math.max(outage.lossGapMs(results, partitions), outage.returnGapMs(results, partitions));
            assertTrue(
                    gap < GAP_LIMIT_MS,
                    () -> "after kill -9 of %s, partitions %s had no acknowledgement for %d ms (limit %d)"
                            .formatted(outage.what(), partitions, gap, GAP_LIMIT_MS));
        }
    }

    private static void sleepUntil(long nanos) {
        Await.value(
                "the scheduled time",
                Duration.ofMinutes(5),
                () -> System.nanoTime() >= nanos ? Optional.of(true) : Optional.empty());
    }
}
