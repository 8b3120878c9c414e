package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ApacheTools.Consumed;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.Latency;
import io.odradek.benchmarks.load.SyncProducers;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures transactions of several sizes: the throughput of four producers that commit back to back, the commit latency
 * of a single producer, and the cost of {@code read_committed} for consumers.
 */
record TransactionsBenchmark(int seconds) implements Benchmark {
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 1_000;
    private static final int PRODUCERS = 4;
    private static final int[] SIZES = {1, 100, 10_000};
    private static final int READ = 100;
    private static final int WARM_UP_SECONDS = 20;

    @Override
    public void run(Trial trial) throws Exception {
        var cluster = trial.warm(TransactionsBenchmark::warmUp);
        for (int size : SIZES) {
            String topic = "round-%d-of-%d".formatted(trial.round(), size);
            cluster.createTopic(topic, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            var report = load(cluster, topic, size, PRODUCERS, seconds);
            double records = (double) report.records() * size;
            String name = String.format(Locale.ROOT, "%,d record%s", size, size == 1 ? "" : "s");
            trial.add(name, Unit.RECORDS_PER_SECOND, records / report.seconds());
            trial.add(
                    name + ": all nodes",
                    Unit.CPU_SECONDS_PER_MILLION,
                    report.cpu().sum() / records * 1e6);
            if (size == READ) {
                consume(trial, cluster, topic, (long) records, "read_committed");
                consume(trial, cluster, topic, (long) records, "read_uncommitted");
            }
            Latency alone = load(cluster, topic, size, 1, seconds).latency();
            trial.add(name + ", commit: p50", Unit.MS, alone.p50Ms());
            trial.add(name + ", commit: p99", Unit.MS, alone.p99Ms());
        }
    }

    private static void consume(Trial trial, ProcessCluster cluster, String topic, long records, String isolation) {
        CpuTime before = CpuTime.of(cluster);
        Consumed consumed = new ApacheTools(cluster).consume(topic, records, List.of("isolation.level=" + isolation));
        double cpu = CpuTime.of(cluster).since(before).sum();
        trial.add(isolation, Unit.RECORDS_PER_SECOND, consumed.perSecond());
        trial.add(isolation + ": all nodes", Unit.CPU_SECONDS_PER_MILLION, cpu / consumed.records() * 1e6);
    }

    private static void warmUp(ProcessCluster cluster) throws Exception {
        for (int size : SIZES) {
            String topic = "warm-up-" + size;
            cluster.createTopic(topic, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            var _ = load(cluster, topic, size, PRODUCERS, WARM_UP_SECONDS);
        }
    }

    private static SyncProducers.Report load(
            ProcessCluster cluster, String topic, int size, int producers, int seconds) {
        return new SyncProducers.Order(
                        cluster.bootstrap(),
                        topic,
                        PARTITIONS,
                        RECORD_BYTES,
                        size,
                        producers,
                        seconds,
                        cluster.nodes().stream().map(NodeProcess::pid).toList())
                .run();
    }
}
