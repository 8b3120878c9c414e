package io.odradek.benchmarks;

import java.util.Locale;

/** The available workloads, in execution order. */
enum Workload {
    START,
    COLD,
    THROUGHPUT,
    TINY,
    CONSUME,
    SHARE,
    LATENCY,
    TAILS,
    TRANSACTIONS,
    SECURE,
    QUOTA,
    PARTITIONS,
    ADMIN,
    OUTAGE,
    RECOVERY,
    GROUPS,
    MIRROR,
    TIERED,
    IDLE;

    Benchmark benchmark(ComparisonOptions options) {
        return switch (this) {
            case START -> new StartBenchmark();
            case COLD -> new ColdStartBenchmark(options.coldSeconds);
            case THROUGHPUT -> new ThroughputBenchmark(options.seconds);
            case TINY -> new SingleRecordBenchmark(options.seconds);
            case CONSUME -> new ConsumeBenchmark(options.seconds);
            case SHARE -> new ShareBenchmark(options.seconds);
            case LATENCY -> new LatencyBenchmark(options.seconds);
            case TAILS -> new TailLatencyBenchmark(options.tailMinutes, options.tailRate);
            case TRANSACTIONS -> new TransactionsBenchmark(options.seconds);
            case SECURE -> new SecureBenchmark(options.seconds);
            case QUOTA -> new QuotaBenchmark();
            case PARTITIONS -> new PartitionsBenchmark(options.seconds);
            case ADMIN -> new AdminBenchmark();
            case OUTAGE -> new OutageBenchmark();
            case RECOVERY -> new RecoveryBenchmark(options.gigabytes);
            case GROUPS -> new GroupBenchmark();
            case MIRROR -> new MirrorBenchmark(options.seconds);
            case TIERED -> new TieredBenchmark(options.tieredGigabytes, options.seconds);
            case IDLE -> new IdleBenchmark(options.idlePartitions, options.seconds);
        };
    }

    /** Returns the name used on the command line and in the report. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
