package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ProcessStats;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ApiVersionsProbe;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import java.time.Duration;
import java.util.Optional;

/**
 * Measures the startup time of a formatted single node, from the start script to the first ApiVersions response, and
 * its memory when idle.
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
                long respondedNanos =
                        ApiVersionsProbe.firstResponseNanos(node.config().kafkaPort(), Duration.ofSeconds(60));
                trial.add("start of a node to its first response", Unit.MS, (respondedNanos - start) / 1e6);
                if (i < STARTS - 1) {
                    node.stop(Duration.ofSeconds(60));
                }
            }
            cluster.awaitWhole();
            long idleUntil = System.nanoTime() + IDLE_TIME.toNanos();
            double resident = Await.value(
                    "the idle period ends",
                    IDLE_TIME.multipliedBy(2),
                    () -> System.nanoTime() > idleUntil
                            ? Optional.of(ProcessStats.residentMiB(node.pid()))
                            : Optional.empty());
            trial.add("resident memory of an idle node", Unit.MIB, resident);
        }
    }
}
