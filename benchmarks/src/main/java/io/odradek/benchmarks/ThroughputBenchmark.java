package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.DeviceWrites;
import io.odradek.benchmarks.load.ProducerFleet;
import io.odradek.benchmarks.load.ProducerFleet.Routing;
import io.odradek.benchmarks.load.ProducerFleet.Sending;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Measures maximum produce throughput with one long-running Java producer for each load.
 *
 * @param seconds the duration of a measured run
 * @param brief whether to run only the loads of the summary tables
 */
record ThroughputBenchmark(int seconds, boolean brief) implements SteadyBenchmark {
    static final String ONE_PARTITION = "1 partition, 1000 B";
    static final String SMALL_RECORDS = "6 partitions, 100 B";
    static final String LARGE_BATCHES = "1 partition, 1000 B, batches of 500 KB";

    /** Short retention, so that the rounds of all contenders fit on the disk. */
    static final Map<String, String> SHORT_RETENTION = Map.of(
            "min.insync.replicas", "2",
            "segment.bytes", "134217728",
            "retention.bytes", "268435456",
            "file.delete.delay.ms", "1000");

    private record Load(String name, int partitions, ProducerLoad load) {
        ProducerFleet.Report run(ProcessCluster cluster, int seconds) throws Exception {
            return new ProducerFleet(load, partitions, 1, Sending.BATCHED, Routing.DEFAULT).run(cluster, seconds);
        }
    }

    private static final List<Load> LOADS = List.of(
            new Load(ONE_PARTITION, 1, new ProducerLoad("single", 1000, List.of("acks=all"))),
            new Load(
                    LARGE_BATCHES,
                    1,
                    new ProducerLoad("large-batches", 1000, List.of("acks=all", "batch.size=500000"))),
            new Load("1 partition, 1000 B, acks=1", 1, new ProducerLoad("single-acks-1", 1000, List.of("acks=1"))),
            new Load(SMALL_RECORDS, 6, new ProducerLoad("small", 100, List.of("acks=all"))),
            new Load(
                    "6 partitions, 1000 B, lz4, batches of 128 KiB",
                    6,
                    new ProducerLoad(
                            "compressed",
                            1000,
                            List.of("acks=all", "compression.type=lz4", "linger.ms=5", "batch.size=131072"))));

    private List<Load> loads() {
        return LOADS.stream()
                .filter(load -> !brief
                        || List.of(ONE_PARTITION, LARGE_BATCHES, SMALL_RECORDS).contains(load.name))
                .toList();
    }

    @Override
    public List<WarmUpRule.Load> prepare(ProcessCluster cluster) throws Exception {
        var warmUps = new ArrayList<WarmUpRule.Load>();
        for (Load load : loads()) {
            cluster.createTopic(load.load.topic(), load.partitions, 3, SHORT_RETENTION);
            warmUps.add(duration -> load.run(cluster, duration).cpuPerRecord());
        }
        return warmUps;
    }

    @Override
    public void measure(Trial trial, ProcessCluster cluster) throws Exception {
        for (Load load : loads()) {
            Optional<DeviceWrites> writtenBefore = DeviceWrites.of(cluster);
            ProducerFleet.Report produced = load.run(cluster, seconds);
            add(trial, load, produced);
            double stored = (double) produced.written()
                    * load.load.recordBytes()
                    * cluster.nodes().size();
            writtenBefore
                    .flatMap(earlier -> DeviceWrites.of(cluster).map(written -> written.since(earlier)))
                    .ifPresent(written -> trial.add(load.name, written, stored));
        }
    }

    private static void add(Trial trial, Load load, ProducerFleet.Report produced) {
        CpuTime cpu = produced.cpu();
        trial.add(load.name, Unit.RECORDS_PER_SECOND, produced.perSecond());
        trial.add(load.name + ": p50", Unit.MS, produced.latency().p50Ms());
        trial.add(load.name + ": p99", Unit.MS, produced.latency().p99Ms());
        double gigabytes = produced.records() * load.load.recordBytes() / 1e9;
        trial.add(load.name + ": all nodes", Unit.CPU_SECONDS_PER_GB, cpu.sum() / gigabytes);
        double millions = produced.records() / 1e6;
        trial.add(load.name + ": all nodes", Unit.CPU_SECONDS_PER_MILLION, cpu.sum() / millions);
        List<Double> nodes = cpu.busiestFirst();
        for (int i = 0; i < nodes.size(); i++) {
            trial.add(
                    load.name + ": " + List.of("busiest", "second", "third").get(i) + " node",
                    Unit.CPU_SECONDS_PER_MILLION,
                    nodes.get(i) / millions);
        }
    }
}
