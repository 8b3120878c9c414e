package io.odradek.benchmarks;

import io.odradek.benchmarks.load.SyncProducers;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.util.Map;

/**
 * Measures the per-request cost without batching: each request carries one record of 100 B, and each producer has one
 * request in flight.
 */
record SingleRecordBenchmark(int seconds) implements Benchmark {
    private static final String TOPIC = "tiny";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 100;
    private static final int[] PRODUCERS = {1, 16, 64};

    /** Without a warm-up, JIT compilation would distort the single-producer measurement. */
    private static final int WARM_UP_SECONDS = 40;

    private static final int WARM_UP_PRODUCERS = 16;

    @Override
    public void run(Trial trial) throws Exception {
        var cluster = trial.warm(SingleRecordBenchmark::warmUp);
        for (int producers : PRODUCERS) {
            var report = load(cluster, producers, seconds);
            String name = producers + (producers == 1 ? " producer" : " producers");
            trial.add(name, Unit.RECORDS_PER_SECOND, report.records() / report.seconds());
            trial.add(name + ": p50", Unit.MS, report.latency().p50Ms());
            trial.add(name + ": p99", Unit.MS, report.latency().p99Ms());
            trial.add(
                    name + ": all nodes",
                    Unit.CPU_SECONDS_PER_MILLION,
                    report.cpu().sum() / report.records() * 1e6);
        }
    }

    private static void warmUp(ProcessCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        var _ = load(cluster, WARM_UP_PRODUCERS, WARM_UP_SECONDS);
    }

    private static SyncProducers.Report load(ProcessCluster cluster, int producers, int seconds) {
        return new SyncProducers.Order(
                        cluster.bootstrap(),
                        TOPIC,
                        PARTITIONS,
                        RECORD_BYTES,
                        producers,
                        seconds,
                        cluster.nodes().stream().map(NodeProcess::pid).toList())
                .run();
    }
}
