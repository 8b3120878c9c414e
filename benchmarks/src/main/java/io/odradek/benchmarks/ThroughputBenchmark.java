package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ApacheTools.Produced;
import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.DeviceWrites;
import io.odradek.benchmarks.load.ProducerFleet;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Measures maximum produce throughput with Apache Kafka's ProducerPerformance. Every contender gets the same records.
 *
 * @param seconds the duration of a measured run at the load's nominal {@code perSecond} rate
 * @param brief whether to run only the loads of the summary tables
 */
record ThroughputBenchmark(int seconds, boolean brief) implements SteadyBenchmark {
    static final String ONE_PARTITION = "1 partition, 1000 B";
    static final String SMALL_RECORDS = "6 partitions, 100 B";

    /** Short retention, so that the rounds of all contenders fit on the disk. */
    static final Map<String, String> SHORT_RETENTION = Map.of(
            "min.insync.replicas", "2",
            "segment.bytes", "134217728",
            "retention.bytes", "268435456",
            "file.delete.delay.ms", "1000");

    private record Load(String name, int partitions, int perSecond, ProducerLoad load) {}

    private static final List<Load> LOADS = List.of(
            new Load(ONE_PARTITION, 1, 40_000, new ProducerLoad("single", 1000, List.of("acks=all"))),
            new Load(
                    "1 partition, 1000 B, acks=1",
                    1,
                    40_000,
                    new ProducerLoad("single-acks-1", 1000, List.of("acks=1"))),
            new Load(SMALL_RECORDS, 6, 250_000, new ProducerLoad("small", 100, List.of("acks=all"))),
            new Load(
                    "6 partitions, 1000 B, lz4, batches of 128 KiB",
                    6,
                    80_000,
                    new ProducerLoad(
                            "compressed",
                            1000,
                            List.of("acks=all", "compression.type=lz4", "linger.ms=5", "batch.size=131072"))));

    private List<Load> loads() {
        return LOADS.stream()
                .filter(load -> !brief || List.of(ONE_PARTITION, SMALL_RECORDS).contains(load.name))
                .toList();
    }

    /** The warm-up's producer runs in this JVM: starting ProducerPerformance would take as long as each of its runs. */
    @Override
    public List<WarmUpRule.Load> prepare(ProcessCluster cluster) throws Exception {
        var warmUps = new ArrayList<WarmUpRule.Load>();
        for (Load load : loads()) {
            cluster.createTopic(load.load.topic(), load.partitions, 3, SHORT_RETENTION);
            var producer = new ProducerFleet(
                    load.load, load.partitions, 1, ProducerFleet.Sending.BATCHED, ProducerFleet.Routing.DEFAULT);
            warmUps.add(duration -> producer.run(cluster, duration).cpuPerRecord());
        }
        return warmUps;
    }

    @Override
    public void measure(Trial trial, ProcessCluster cluster) {
        for (Load load : loads()) {
            Optional<DeviceWrites> writtenBefore = DeviceWrites.of(cluster);
            CpuTime before = CpuTime.of(cluster);
            Produced produced = new ApacheTools(cluster).produce(load.load, (long) load.perSecond * seconds);
            add(trial, load, produced, CpuTime.of(cluster).since(before));
            double stored = (double) produced.records()
                    * load.load.recordBytes()
                    * cluster.nodes().size();
            writtenBefore
                    .flatMap(earlier -> DeviceWrites.of(cluster).map(written -> written.since(earlier)))
                    .ifPresent(written -> trial.add(load.name, written, stored));
        }
    }

    private static void add(Trial trial, Load load, Produced produced, CpuTime cpu) {
        trial.add(load.name, Unit.RECORDS_PER_SECOND, produced.perSecond());
        trial.add(load.name + ": p50", Unit.MS, produced.p50Ms());
        trial.add(load.name + ": p99", Unit.MS, produced.p99Ms());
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
