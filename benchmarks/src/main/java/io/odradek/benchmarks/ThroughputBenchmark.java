package io.odradek.benchmarks;

import io.odradek.benchmarks.load.ApacheTools;
import io.odradek.benchmarks.load.ApacheTools.Produced;
import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.util.List;
import java.util.Map;

/**
 * Measures maximum produce throughput with Apache Kafka's ProducerPerformance. Every contender gets the same records.
 *
 * @param seconds the duration of a measured run at the load's nominal {@code perSecond} rate
 */
record ThroughputBenchmark(int seconds) implements Benchmark {
    /**
     * Warm-up runs per load. Both servers need tens of seconds of JIT compilation, and until then a record costs
     * several times as much.
     */
    private static final int WARM_UP_RUNS = 4;

    /** Short retention, so that the rounds of all contenders fit on the disk. */
    private static final Map<String, String> TOPIC = Map.of(
            "min.insync.replicas", "2",
            "segment.bytes", "134217728",
            "retention.bytes", "268435456",
            "file.delete.delay.ms", "1000");

    private record Load(String name, int partitions, int perSecond, ProducerLoad load) {}

    private static final List<Load> LOADS = List.of(
            new Load("1 partition, 1000 B", 1, 40_000, new ProducerLoad("single", 1000, List.of("acks=all"))),
            new Load(
                    "1 partition, 1000 B, acks=1",
                    1,
                    40_000,
                    new ProducerLoad("single-acks-1", 1000, List.of("acks=1"))),
            new Load("6 partitions, 100 B", 6, 250_000, new ProducerLoad("small", 100, List.of("acks=all"))),
            new Load(
                    "6 partitions, 1000 B, lz4, batches of 128 KiB",
                    6,
                    80_000,
                    new ProducerLoad(
                            "compressed",
                            1000,
                            List.of("acks=all", "compression.type=lz4", "linger.ms=5", "batch.size=131072"))));

    @Override
    public void run(Trial trial) throws Exception {
        var cluster = trial.warm(this::warmUp);
        for (Load load : LOADS) {
            CpuTime before = CpuTime.of(cluster);
            Produced produced = produce(load, cluster);
            add(trial, load, produced, CpuTime.of(cluster).since(before));
        }
    }

    private void warmUp(ProcessCluster cluster) throws Exception {
        for (Load load : LOADS) {
            cluster.createTopic(load.load.topic(), load.partitions, 3, TOPIC);
            for (int run = 0; run < WARM_UP_RUNS; run++) {
                var _ = produce(load, cluster);
            }
        }
    }

    private Produced produce(Load load, ProcessCluster cluster) {
        return new ApacheTools(cluster).produce(load.load, (long) load.perSecond * seconds);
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
