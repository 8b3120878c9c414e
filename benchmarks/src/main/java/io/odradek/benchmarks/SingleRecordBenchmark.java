package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.ProducerFleet;
import io.odradek.benchmarks.load.ProducerFleet.Routing;
import io.odradek.benchmarks.load.ProducerFleet.Sending;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Map;

/**
 * Measures the per-request cost without batching: each request carries one record of 100 B, and each producer has one
 * request in flight.
 *
 * @param brief whether to leave out the load with 64 producers
 */
record SingleRecordBenchmark(int seconds, boolean brief) implements SteadyBenchmark {
    private static final ProducerLoad LOAD = new ProducerLoad("tiny", 100, List.of("acks=all"));
    private static final int PARTITIONS = 6;

    static String name(int producers) {
        return producers + (producers == 1 ? " producer" : " producers");
    }

    @Override
    public List<WarmUpRule.Load> prepare(ProcessCluster cluster) throws Exception {
        cluster.createTopic(LOAD.topic(), PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        return List.of(
                duration -> fleet(1).run(cluster, duration).cpuPerRecord(),
                duration -> fleet(16).run(cluster, duration).cpuPerRecord());
    }

    @Override
    public void measure(Trial trial, ProcessCluster cluster) throws Exception {
        for (int producers : brief ? List.of(1, 16) : List.of(1, 16, 64)) {
            var report = fleet(producers).run(cluster, seconds);
            String name = name(producers);
            trial.add(name, Unit.RECORDS_PER_SECOND, report.perSecond());
            trial.add(name + ": p50", Unit.MS, report.latency().p50Ms());
            trial.add(name + ": p99", Unit.MS, report.latency().p99Ms());
            trial.add(name + ": all nodes", Unit.CPU_SECONDS_PER_MILLION, report.cpuPerRecord() * 1e6);
        }
    }

    private static ProducerFleet fleet(int producers) {
        return new ProducerFleet(LOAD, PARTITIONS, producers, Sending.SINGLE_RECORD, Routing.FIXED);
    }
}
