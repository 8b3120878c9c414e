package io.odradek.benchmarks;

import io.odradek.benchmarks.load.Chores;
import io.odradek.benchmarks.load.Chores.Chore;
import io.odradek.benchmarks.load.PacedProducer;
import io.odradek.benchmarks.report.Unit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The worst that a steady producer meets while a cluster does its chores, one after the other, and
 * during which of them.
 *
 * @param perSecond records of 1 KB
 */
record TailsBenchmark(int minutes, int perSecond) implements Benchmark {
    private static final String TOPIC = "steady";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 1_000;
    private static final int LINGER_MS = 5;
    private static final int WARM_UP_SECONDS = 40;
    private static final List<Chore> CHORES = List.of(Chore.values());

    /** What each chore has, at least, with what follows from it: compaction looks for work every 15 s. */
    private static final long CHORE_MS = 20_000;

    /** What follows from a chore that took longer is not the next one's. */
    private static final long AFTER_CHORE_MS = 5_000;

    private static final long TOLD_MS = 100;

    private static final Map<String, String> SETTINGS = Map.of(
            "min.insync.replicas", "2",
            "segment.bytes", "67108864",
            "retention.bytes", "134217728",
            "file.delete.delay.ms", "1000");

    /** By the wall clock, which the load's JVM has, too. */
    private record Stretch(Chore chore, long fromMs, long untilMs) {}

    @Override
    public void run(Turn turn) throws Exception {
        try (var cluster = turn.start()) {
            cluster.createTopic(TOPIC, PARTITIONS, 3, SETTINGS);
            var chores = new Chores(cluster, TOPIC, PARTITIONS);
            var order = new PacedProducer.Order(
                    cluster.bootstrap(),
                    TOPIC,
                    PARTITIONS,
                    RECORD_BYTES,
                    perSecond,
                    LINGER_MS,
                    WARM_UP_SECONDS,
                    minutes * 60);
            var load = CompletableFuture.supplyAsync(order::run);
            Thread.sleep((WARM_UP_SECONDS + 5) * 1_000L);
            List<Stretch> stretches = new ArrayList<>();
            for (int i = 0; !load.isDone(); i++) {
                Chore chore = CHORES.get(i % CHORES.size());
                long began = System.currentTimeMillis();
                chores.run(chore);
                long until = Math.max(began + CHORE_MS, System.currentTimeMillis() + AFTER_CHORE_MS);
                while (!load.isDone() && System.currentTimeMillis() < until) {
                    Thread.sleep(100);
                }
                stretches.add(new Stretch(chore, began, System.currentTimeMillis()));
            }
            tellLongWaits(load.get(), stretches);
            tell(turn, load.get(), stretches);
        }
    }

    /** With their times, to be laid beside the nodes' logs. */
    private static void tellLongWaits(PacedProducer.Report report, List<Stretch> stretches) {
        for (Stretch stretch : stretches) {
            for (long at = stretch.fromMs; at < stretch.untilMs; at += 1_000) {
                double ms = report.longestMs(at, Math.min(at + 1_000, stretch.untilMs));
                if (ms >= TOLD_MS) {
                    System.err.printf(
                            "about %s, %d s after it began that %s: %.0f ms%n",
                            Instant.ofEpochMilli(at), (at - stretch.fromMs) / 1_000, stretch.chore, ms);
                }
            }
        }
    }

    private static void tell(Turn turn, PacedProducer.Report report, List<Stretch> stretches) {
        turn.add("acknowledged: p50", Unit.MS, report.acknowledged().p50Ms());
        turn.add("acknowledged: p99", Unit.MS, report.acknowledged().p99Ms());
        turn.add("acknowledged: p99.9", Unit.MS, report.acknowledged().p999Ms());
        turn.add("longest wait", Unit.MS, report.longestMs(0, Long.MAX_VALUE));
        Map<Chore, Double> longest = new EnumMap<>(Chore.class);
        for (Stretch stretch : stretches) {
            longest.merge(stretch.chore, report.longestMs(stretch.fromMs, stretch.untilMs), Math::max);
        }
        longest.forEach((chore, ms) -> turn.add("longest wait while " + chore, Unit.MS, ms));
    }
}
