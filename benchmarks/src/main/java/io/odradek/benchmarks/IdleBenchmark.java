package io.odradek.benchmarks;

import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.IdlePartitions;
import io.odradek.benchmarks.load.ProcessStats;
import io.odradek.benchmarks.report.Unit;

/**
 * Measures the CPU and memory cost of idle partitions. Each node contributes one sample.
 *
 * @param apachePartitions the partition count for Apache Kafka; Odradek always gets 10,000
 */
record IdleBenchmark(int apachePartitions, int seconds) implements Benchmark {
    private static final int ODRADEK_PARTITIONS = 10_000;

    @Override
    public void run(Trial trial) throws Exception {
        int partitions = trial.contender().isApache() ? apachePartitions : ODRADEK_PARTITIONS;
        try (var cluster = trial.start()) {
            IdlePartitions.grow(cluster, 0, partitions);
            Thread.sleep(IdlePartitions.SETTLING);

            String name = "an idle node, %,d partitions".formatted(partitions);
            for (double cpu : CpuTime.during(cluster, seconds).seconds()) {
                trial.add(name, Unit.PERCENT_OF_A_CORE, 100 * cpu / seconds);
            }
            for (var node : cluster.nodes()) {
                trial.add(name + ": resident memory", Unit.MIB, ProcessStats.residentMiB(node.pid()));
            }
        }
    }
}
