package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.ProducerFleet;
import io.odradek.benchmarks.load.ProducerFleet.Routing;
import io.odradek.benchmarks.load.ProducerFleet.Sending;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Map;

/** Measures 16 unthrottled producers that each write to all of 100 partitions, with and without batching. */
record ManyProducersBenchmark(int seconds) implements SteadyBenchmark {
    private static final String TOPIC = "producers";
    private static final int PARTITIONS = 100;
    private static final int PRODUCERS = 16;

    /** Keeps a cluster below 20 GB, however long it runs. */
    private static final Map<String, String> TOPIC_SETTINGS = Map.of(
            "min.insync.replicas", "2",
            "segment.bytes", "33554432",
            "retention.bytes", "1",
            "file.delete.delay.ms", "1000");

    static final List<Load> LOADS = List.of(
            Load.of("batches of 1000 B records", 1_000, Sending.BATCHED),
            Load.of("one 100 B record per request", 100, Sending.SINGLE_RECORD));

    record Load(String name, ProducerFleet fleet) {
        private static Load of(String name, int recordBytes, Sending sending) {
            var load = new ProducerLoad(TOPIC, recordBytes, List.of("acks=all"));
            return new Load(name, new ProducerFleet(load, PARTITIONS, PRODUCERS, sending, Routing.ROUND_ROBIN));
        }

        String label() {
            return "16 producers, 100 partitions, " + name;
        }
    }

    @Override
    public List<WarmUpRule.Load> prepare(ProcessCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, 3, TOPIC_SETTINGS);
        return LOADS.stream()
                .<WarmUpRule.Load>map(
                        load -> duration -> load.fleet.run(cluster, duration).cpuPerRecord())
                .toList();
    }

    @Override
    public void measure(Trial trial, ProcessCluster cluster) throws Exception {
        for (Load load : LOADS) {
            var report = load.fleet.run(cluster, seconds);
            trial.add(load.label(), Unit.RECORDS_PER_SECOND, report.perSecond());
            trial.add(load.label() + ": p99", Unit.MS, report.latency().p99Ms());
            trial.add(load.label() + ": all nodes", Unit.CPU_SECONDS_PER_MILLION, report.cpuPerRecord() * 1e6);
        }
    }
}
