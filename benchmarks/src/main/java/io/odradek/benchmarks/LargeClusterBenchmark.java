package io.odradek.benchmarks;

import io.odradek.benchmarks.load.IdlePartitions;
import io.odradek.benchmarks.load.ProcessStats;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/**
 * Measures controller failover, node startup and heap size while one cluster grows by idle partitions. Each node has one
 * replica of every partition, so the heap per replica is the difference between two sizes, and includes the metadata.
 *
 * @param sizes the partition counts, in ascending order
 * @param repetitions how often the active controller is killed and restarted at each size
 */
record LargeClusterBenchmark(List<Integer> sizes, int settlingSeconds, int repetitions) implements Benchmark {
    static final String FAILOVER = "kill -9 of the active controller: longest unavailability";
    static final String FIRST_RESPONSE = "its restart: first response";
    static final String IN_SYNC = "its restart: all in sync";
    static final String HEAP_AFTER_WRITES = "heap per idle replica, after its first write";
    static final String HEAP_AFTER_RESTART = "heap per idle replica, after a restart";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Lets a restarted node finish its background work before it takes part in the next failover. */
    private static final int MAX_PAUSE_SECONDS = 5;

    /** Live heap bytes: the mean of all nodes, and those of the node that restarted last. */
    private record Heap(double afterWrites, double afterRestart) {}

    static String label(int size, String measure) {
        return String.format(Locale.ROOT, "%,d partitions, %s", size, measure);
    }

    @Override
    public void run(Trial trial) throws Exception {
        try (var started = trial.startDisposable()) {
            Heap base = growAndMeasure(trial, started.cluster(), 0, sizes.getFirst());
            for (int i = 1; i < sizes.size(); i++) {
                int size = sizes.get(i);
                Heap heap = growAndMeasure(trial, started.cluster(), sizes.get(i - 1), size);
                double perKib = 1024.0 * (size - sizes.getFirst());
                trial.add(label(size, HEAP_AFTER_WRITES), Unit.KIB, (heap.afterWrites - base.afterWrites) / perKib);
                trial.add(label(size, HEAP_AFTER_RESTART), Unit.KIB, (heap.afterRestart - base.afterRestart) / perKib);
            }
        }
    }

    private Heap growAndMeasure(Trial trial, ProcessCluster cluster, int before, int size) throws Exception {
        long start = System.nanoTime();
        IdlePartitions.grow(cluster, before, size);
        trial.add(label(size, "creating and writing to the new ones"), Unit.SECONDS, (System.nanoTime() - start) / 1e9);
        Thread.sleep(Duration.ofSeconds(settlingSeconds));
        for (NodeProcess node : cluster.nodes()) {
            trial.add(label(size, "resident memory of a node"), Unit.MIB, ProcessStats.residentMiB(node.pid()));
        }
        double afterWrites = cluster.nodes().stream()
                .mapToLong(node -> ProcessStats.liveHeapBytes(node.pid()))
                .average()
                .orElseThrow();
        trial.add(label(size, "live heap of a node"), Unit.MIB, afterWrites / (1 << 20));

        NodeProcess restarted = failOverAndRestart(trial, cluster, size, 1);
        for (int repetition = 2; repetition <= repetitions; repetition++) {
            restarted = failOverAndRestart(trial, cluster, size, repetition);
        }
        balanceLeaders(cluster);
        return new Heap(afterWrites, ProcessStats.liveHeapBytes(restarted.pid()));
    }

    private NodeProcess failOverAndRestart(Trial trial, ProcessCluster cluster, int size, int repetition)
            throws Exception {
        balanceLeaders(cluster);
        var timings = new OperationTimings(cluster);
        NodeProcess victim = cluster.activeController();
        trial.add(label(size, FAILOVER), Unit.MS, timings.failOverMs(victim, "watched-" + size + "-" + repetition));
        OperationTimings.Restart restart = timings.restart(victim);
        trial.add(label(size, FIRST_RESPONSE), Unit.SECONDS, restart.firstResponseSeconds());
        trial.add(label(size, IN_SYNC), Unit.SECONDS, restart.inSyncSeconds());
        return victim;
    }

    /** Makes every node lead a third of the partitions, also after an earlier failover or a long GC pause. */
    private void balanceLeaders(ProcessCluster cluster) throws InterruptedException {
        cluster.awaitWhole();
        Await.until("the preferred leaders are elected", TIMEOUT, () -> {
            var results = cluster.admin().electLeaders(ElectionType.PREFERRED, null);
            return results.partitions().get().values().stream()
                    .allMatch(error -> error.isEmpty() || error.get() instanceof ElectionNotNeededException);
        });
        Thread.sleep(Duration.ofSeconds(Math.min(settlingSeconds, MAX_PAUSE_SECONDS)));
    }
}
