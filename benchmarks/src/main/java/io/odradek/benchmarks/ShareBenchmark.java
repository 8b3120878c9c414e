package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ShareConsumerLoad;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.queue.ShareAdmin;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Measures 20 share consumers on one partition, with implicit acknowledgement: each poll acknowledges the records of
 * the previous one.
 */
record ShareBenchmark(int seconds) implements Benchmark {
    private static final String TOPIC = "jobs";
    private static final int RECORD_BYTES = 1_000;
    private static final int WORKERS = 20;
    private static final int RECORDS_PER_SECOND = 100_000;

    @Override
    public void run(Trial trial) throws Exception {
        var cluster = trial.warm(started -> warmUp(trial, started));
        ShareConsumerLoad.Report report = work(cluster, "round-" + trial.round());
        trial.add("20 share consumers, 1 partition", Unit.RECORDS_PER_SECOND, report.records() / report.seconds());
        trial.add(
                "20 share consumers, 1 partition: all nodes",
                Unit.CPU_SECONDS_PER_MILLION,
                report.cpuSeconds() / report.records() * 1e6);
    }

    private void warmUp(Trial trial, ProcessCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, 1, 3, Map.of("min.insync.replicas", "2"));
        new ApacheTools(cluster)
                .produce(new ApacheTools.ProducerLoad(TOPIC, RECORD_BYTES, List.of("acks=all")), records());
        trial.untilSteady(cluster, List.of(_ -> {
            var report = work(cluster, "warm-up-" + UUID.randomUUID());
            return report.cpuSeconds() / report.records();
        }));
    }

    private ShareConsumerLoad.Report work(ProcessCluster cluster, String group) throws Exception {
        ShareAdmin.fromEarliest(cluster.admin(), group, Map.of());
        List<Long> nodes = cluster.nodes().stream().map(NodeProcess::pid).toList();
        return new ShareConsumerLoad.Order(cluster.bootstrap(), group, TOPIC, WORKERS, records(), nodes).run();
    }

    private long records() {
        return (long) seconds * RECORDS_PER_SECOND;
    }
}
