package io.odradek.benchmarks;

import io.odradek.benchmarks.load.Latency;
import io.odradek.benchmarks.load.PacedProducer;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.Map;

/** Measures produce and end-to-end latency far below saturation: 2,000 records/s of 1 KB. */
record LatencyBenchmark(int seconds) implements Benchmark {
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 1_000;
    private static final int PER_SECOND = 2_000;
    private static final int WARM_UP_SECONDS = 10;

    /** No linger, and the client's default. */
    private static final int[] LINGERS_MS = {0, 5};

    @Override
    public void run(Trial trial) throws Exception {
        var cluster = trial.warm(this::warmUp);
        for (int linger : LINGERS_MS) {
            var report = load(cluster, linger, "round-%d-linger-%d".formatted(trial.round(), linger));
            add(trial, "linger " + linger + ", acknowledged", report.acknowledged());
            add(trial, "linger " + linger + ", at the consumer", report.delivered());
        }
    }

    private void warmUp(ProcessCluster cluster) throws Exception {
        for (int linger : LINGERS_MS) {
            var _ = load(cluster, linger, "warm-up-linger-" + linger);
        }
    }

    /**
     * @param topic must be new, because the consumer reads it from the beginning
     */
    private PacedProducer.Report load(ProcessCluster cluster, int linger, String topic) throws Exception {
        cluster.createTopic(topic, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        return new PacedProducer.Order(
                        cluster.bootstrap(),
                        topic,
                        PARTITIONS,
                        RECORD_BYTES,
                        PER_SECOND,
                        linger,
                        WARM_UP_SECONDS,
                        seconds)
                .run();
    }

    private static void add(Trial trial, String label, Latency latency) {
        trial.add(label + ": p50", Unit.MS, latency.p50Ms());
        trial.add(label + ": p99", Unit.MS, latency.p99Ms());
        trial.add(label + ": p99.9", Unit.MS, latency.p999Ms());
    }
}
