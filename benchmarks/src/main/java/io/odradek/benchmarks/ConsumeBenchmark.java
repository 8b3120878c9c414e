package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ApacheTools.Consumed;
import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Map;

/** Measures the throughput of a consumer that catches up with a topic, using Apache Kafka's ConsumerPerformance. */
record ConsumeBenchmark(int seconds) implements Benchmark {
    private static final int RECORD_BYTES = 1_000;
    private static final ProducerLoad WRITTEN = new ProducerLoad("written", RECORD_BYTES, List.of("acks=all"));

    /** Gives 1 GB for the default of 10 s, about as much as a throughput run writes. */
    private static final int RECORDS_PER_SECOND = 100_000;

    @Override
    public void run(Trial trial) throws Exception {
        var cluster = trial.warm(started -> warmUp(trial, started));
        CpuTime before = CpuTime.of(cluster);
        Consumed consumed = new ApacheTools(cluster).consume(WRITTEN.topic(), records());
        double cpu = CpuTime.of(cluster).since(before).sum();
        trial.add("catching up", Unit.RECORDS_PER_SECOND, consumed.perSecond());
        trial.add("catching up", Unit.MB_PER_SECOND, consumed.perSecond() * RECORD_BYTES / 1e6);
        trial.add("catching up: all nodes", Unit.CPU_SECONDS_PER_GB, cpu / (consumed.records() * RECORD_BYTES / 1e9));
    }

    private void warmUp(Trial trial, ProcessCluster cluster) throws Exception {
        cluster.createTopic(WRITTEN.topic(), 6, 3, Map.of("min.insync.replicas", "2"));
        var tools = new ApacheTools(cluster);
        tools.produce(WRITTEN, records());
        trial.untilSteady(
                cluster,
                List.of(WarmUpRule.ofRecords(cluster, records(), () -> tools.consume(WRITTEN.topic(), records()))));
    }

    private long records() {
        return (long) seconds * RECORDS_PER_SECOND;
    }
}
