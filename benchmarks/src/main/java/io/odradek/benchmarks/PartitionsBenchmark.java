package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.SyncProducers;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Map;

/** Measures a load that is spread over 1,000 partitions, from 1 producer and from 500. */
record PartitionsBenchmark(int seconds) implements Benchmark {
    private static final int PARTITIONS = 1_000;
    private static final int PRODUCERS = 500;
    private static final int RECORD_BYTES = 100;
    private static final int PER_SECOND = 50_000;
    private static final int WARM_UP_RECORDS = 300_000;

    /** Round robin, because the default sticky partitioner fills a batch before it moves to the next partition. */
    private static final ProducerLoad SPREAD = new ProducerLoad(
            "spread",
            RECORD_BYTES,
            List.of("acks=all", "partitioner.class=" + "org.apache.kafka.clients.producer.RoundRobinPartitioner"));

    @Override
    public void run(Trial trial) throws Exception {
        var cluster = trial.warm(started -> warmUp(trial, started));
        oneProducer(trial, cluster);
        manyProducers(trial, cluster);
    }

    private static void warmUp(Trial trial, ProcessCluster cluster) throws Exception {
        cluster.createTopic(SPREAD.topic(), PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        var tools = new ApacheTools(cluster);
        trial.untilSteady(
                cluster,
                List.of(WarmUpRule.ofRecords(cluster, WARM_UP_RECORDS, () -> tools.produce(SPREAD, WARM_UP_RECORDS))));
    }

    private void oneProducer(Trial trial, ProcessCluster cluster) {
        CpuTime before = CpuTime.of(cluster);
        var produced = new ApacheTools(cluster).produce(SPREAD, (long) PER_SECOND * seconds);
        double cpu = CpuTime.of(cluster).since(before).sum();
        add(trial, "1 producer", produced.perSecond(), cpu / produced.records());
    }

    private void manyProducers(Trial trial, ProcessCluster cluster) {
        var report = new SyncProducers.Order(
                        cluster.bootstrap(),
                        SPREAD.topic(),
                        PARTITIONS,
                        RECORD_BYTES,
                        PRODUCERS,
                        seconds,
                        cluster.nodes().stream().map(NodeProcess::pid).toList())
                .run();
        add(
                trial,
                PRODUCERS + " producers, one record at a time each",
                report.records() / report.seconds(),
                report.cpu().sum() / report.records());
    }

    private static void add(Trial trial, String producers, double perSecond, double cpuPerRecord) {
        String label = producers + ", 1,000 partitions, 100 B";
        trial.add(label, Unit.RECORDS_PER_SECOND, perSecond);
        trial.add(label + ": all nodes", Unit.CPU_SECONDS_PER_MILLION, cpuPerRecord * 1e6);
    }
}
