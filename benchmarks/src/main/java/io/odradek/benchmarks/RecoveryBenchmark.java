package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.FirstWrites;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.NodeProcess;
import java.util.List;
import java.util.Map;

/**
 * Measures crash recovery: after kill -9 of all nodes, the time from their restart until each of 1,000 partitions
 * acknowledges a record.
 *
 * @param gigabytes the amount of data on each node
 */
record RecoveryBenchmark(double gigabytes) implements Benchmark {
    private static final int PARTITIONS = 1_000;
    private static final int RECORD_BYTES = 10_000;
    private static final ProducerLoad DATA =
            new ProducerLoad("data", RECORD_BYTES, List.of("acks=all", "batch.size=131072"));

    @Override
    public void run(Trial trial) throws Exception {
        try (var cluster = trial.start()) {
            cluster.createTopic(DATA.topic(), PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            new ApacheTools(cluster).produce(DATA, (long) (gigabytes * 1e9 / RECORD_BYTES));
            cluster.killAll();

            long start = System.nanoTime();
            cluster.nodes().forEach(NodeProcess::start);
            FirstWrites.await(cluster, DATA.topic(), PARTITIONS);
            trial.add(
                    "kill -9 of all nodes, 1,000 partitions, %.1f GB a node: start to a record in each"
                            .formatted(gigabytes),
                    Unit.SECONDS,
                    (System.nanoTime() - start) / 1e9);
        }
    }
}
