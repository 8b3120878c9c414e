package io.odradek.benchmarks;

import io.odradek.benchmarks.load.FanOutLoad;
import io.odradek.benchmarks.load.Latency;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Map;

/**
 * Measures produce and end-to-end latency far below saturation: 2,000 records/s of 1 KB.
 *
 * @param brief whether to use only the client's default {@code linger.ms}
 */
record LatencyBenchmark(int seconds, boolean brief) implements SteadyBenchmark {
    static final int DEFAULT_LINGER_MS = 5;

    private static final String TOPIC = "latency";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 1_000;
    private static final int PER_SECOND = 2_000;

    static String acknowledged(int lingerMs) {
        return "linger " + lingerMs + ", acknowledged";
    }

    private List<FanOutLoad> loads() {
        return (brief ? List.of(DEFAULT_LINGER_MS) : List.of(0, DEFAULT_LINGER_MS))
                .stream()
                        .map(linger -> new FanOutLoad(TOPIC, PARTITIONS, RECORD_BYTES, PER_SECOND, linger, 1))
                        .toList();
    }

    @Override
    public List<WarmUpRule.Load> prepare(ProcessCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        return loads().stream()
                .<WarmUpRule.Load>map(
                        load -> duration -> load.run(cluster, duration).cpuPerRecord())
                .toList();
    }

    @Override
    public void measure(Trial trial, ProcessCluster cluster) throws Exception {
        for (FanOutLoad load : loads()) {
            var report = load.run(cluster, seconds);
            add(trial, acknowledged(load.lingerMs()), report.acknowledged());
            add(trial, "linger " + load.lingerMs() + ", at the consumer", report.delivered());
        }
    }

    private static void add(Trial trial, String label, Latency latency) {
        trial.add(label + ": p50", Unit.MS, latency.p50Ms());
        trial.add(label + ": p99", Unit.MS, latency.p99Ms());
        trial.add(label + ": p99.9", Unit.MS, latency.p999Ms());
    }
}
