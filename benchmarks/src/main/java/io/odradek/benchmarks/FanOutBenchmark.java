package io.odradek.benchmarks;

import io.odradek.benchmarks.load.FanOutLoad;
import io.odradek.benchmarks.load.HistoryClients;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures one producer with ten consumer groups at the tail, beside a consumer that reads old records of another
 * topic. All rates are fixed, so every contender does the same work.
 *
 * @param perSecond the producer's rate, in records of 1 KB
 */
record FanOutBenchmark(int seconds, int perSecond) implements SteadyBenchmark {
    static final String CPU = "10 groups and a catch-up reader: all nodes";
    static final String ACKNOWLEDGED_P99 = "acknowledged: p99";
    static final String DELIVERED_P99 = "at the consumers: p99";

    private static final String TOPIC = "fanout";
    private static final int PARTITIONS = 6;
    private static final int GROUPS = 10;
    private static final int RECORD_BYTES = 1_000;
    private static final TopicPartition HISTORY = new TopicPartition("fanout-history", 0);

    /** The catch-up reader's rate, relative to the producer's. */
    private static final int CATCH_UP_SPEED = 4;

    /** A slower catch-up reader would spare the nodes some of the work. */
    private static final double MIN_CATCH_UP_SHARE = 0.8;

    private record Result(FanOutLoad.Report tail, double catchUpMegabytesPerSecond) {}

    @Override
    public List<WarmUpRule.Load> prepare(ProcessCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, 3, ThroughputBenchmark.SHORT_RETENTION);
        cluster.createTopic(HISTORY.topic(), 1, 3, Map.of("min.insync.replicas", "2"));
        new HistoryClients(cluster.bootstrap(), HISTORY).write(historyRecords());
        return List.of(duration -> load(cluster, duration).tail.cpuPerRecord());
    }

    @Override
    public void measure(Trial trial, ProcessCluster cluster) throws Exception {
        Result result = load(cluster, seconds);
        if (result.catchUpMegabytesPerSecond < MIN_CATCH_UP_SHARE * catchUpMegabytesPerSecond()) {
            throw new IllegalStateException("The catch-up reader reached only %.1f of %.1f MB/s; lower --fanout-rate"
                    .formatted(result.catchUpMegabytesPerSecond, catchUpMegabytesPerSecond()));
        }
        trial.add(CPU, Unit.CPU_SECONDS_PER_MILLION, result.tail.cpuPerRecord() * 1e6);
        trial.add("acknowledged: p50", Unit.MS, result.tail.acknowledged().p50Ms());
        trial.add(ACKNOWLEDGED_P99, Unit.MS, result.tail.acknowledged().p99Ms());
        trial.add("at the consumers: p50", Unit.MS, result.tail.delivered().p50Ms());
        trial.add(DELIVERED_P99, Unit.MS, result.tail.delivered().p99Ms());
    }

    private Result load(ProcessCluster cluster, int duration) throws Exception {
        var history = new HistoryClients(cluster.bootstrap(), HISTORY);
        var tail =
                new FanOutLoad(TOPIC, PARTITIONS, RECORD_BYTES, perSecond, LatencyBenchmark.DEFAULT_LINGER_MS, GROUPS);
        var reading = new AtomicBoolean(true);
        try (var thread = Executors.newSingleThreadExecutor()) {
            Future<Double> catchUp = thread.submit(
                    () -> history.keepReading(historyRecords(), catchUpMegabytesPerSecond(), reading::get));
            FanOutLoad.Report report;
            try {
                report = tail.run(cluster, duration);
            } finally {
                reading.set(false);
            }
            return new Result(report, catchUp.get());
        }
    }

    private double catchUpMegabytesPerSecond() {
        return (double) CATCH_UP_SPEED * perSecond * RECORD_BYTES / 1e6;
    }

    /** Enough for 10 s; the reader then starts again. */
    private long historyRecords() {
        return (long) Math.ceil(10 * catchUpMegabytesPerSecond() * 1e6 / HistoryClients.RECORD_BYTES);
    }
}
