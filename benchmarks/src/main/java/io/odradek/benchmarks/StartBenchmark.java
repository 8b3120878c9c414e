package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ProcessStats;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ApiVersionsProbe;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import java.time.Duration;
import java.util.Optional;

/**
 * A formatted single node: script to first ApiVersions answer, and its memory when nobody calls.
 */
final class StartBenchmark implements Benchmark {
    private static final int STARTS = 3;
    private static final Duration IDLE_TIME = Duration.ofSeconds(8);

    @Override
    public void run(Trial trial) {
        try (var cluster = trial.contender().formatted(1)) {
            NodeProcess node = cluster.node(1);
            for (int i = 0; i < STARTS; i++) {
                long start = System.nanoTime();
                node.start();
                long respondedNanos = ApiVersionsProbe.firstResponseNanos(node.config().kafkaPort(), Duration.ofSeconds(60));
                trial.add("start of a node to its first answer", Unit.MS, (respondedNanos - start) / 1e6);
                if (i < STARTS - 1) {
                    node.stop(Duration.ofSeconds(60));
                }
            }
            cluster.awaitWhole();
            long idleUntil = System.nanoTime() + IDLE_TIME.toNanos();
            double resident = Await.value(
                    "a rest",
                    IDLE_TIME.multipliedBy(2),
                    () -> System.nanoTime() > idleUntil ? Optional.of(ProcessStats.residentMiB(node.pid())) : Optional.empty());
            trial.add("resident memory of a node at rest", Unit.MIB, resident);
        }
    }
}
