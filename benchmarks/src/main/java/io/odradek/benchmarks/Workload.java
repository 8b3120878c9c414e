package io.odradek.benchmarks;

import io.odradek.benchmarks.report.Measure;
import io.odradek.benchmarks.report.Unit;
import java.util.Locale;

/** The available workloads, in execution order. Those that share warm clusters run together. */
enum Workload {
    START,
    COLD,
    THROUGHPUT,
    TINY,
    LATENCY,
    FANOUT,
    PRODUCERS,
    LOOPS,
    ZONES,
    REGIONS,
    VOLUME,
    CONSUME,
    SHARE,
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
    STANDBY,
    TIERED,
    IDLE,
    WAITING,
    LARGE;

    Benchmark benchmark(ComparisonOptions options) {
        return switch (this) {
            case START -> new StartBenchmark();
            case COLD -> new ColdStartBenchmark(options.coldSeconds);
            case THROUGHPUT -> new ThroughputBenchmark(options.seconds, options.isBrief());
            case TINY -> new SingleRecordBenchmark(options.seconds, options.isBrief());
            case LATENCY -> new LatencyBenchmark(options.seconds, options.isBrief());
            case FANOUT -> new FanOutBenchmark(options.seconds, options.fanOutRate);
            case PRODUCERS -> new ManyProducersBenchmark(options.seconds);
            case LOOPS -> new EventLoopsBenchmark(options.loops, options.seconds);
            case ZONES -> new DistanceBenchmark(1, options.seconds);
            case REGIONS -> new DistanceBenchmark(40, options.seconds);
            case VOLUME ->
                new VolumeBenchmark(
                        options.volumeMegabytesPerSecond,
                        options.volumeIops,
                        options.volumeLoads,
                        options.volumeSeconds);
            case CONSUME -> new ConsumeBenchmark(options.seconds);
            case SHARE -> new ShareBenchmark(options.seconds);
            case TAILS -> new TailLatencyBenchmark(options.tailMinutes, options.tailRate);
            case TRANSACTIONS -> new TransactionsBenchmark(options.seconds);
            case SECURE -> new SecureBenchmark(options.seconds);
            case QUOTA -> new QuotaBenchmark();
            case PARTITIONS -> new PartitionsBenchmark(options.seconds);
            case ADMIN -> new AdminBenchmark();
            case OUTAGE -> new OutageBenchmark(options.isBrief());
            case RECOVERY -> new RecoveryBenchmark(options.gigabytes, options.recoveryPartitions, options.isBrief());
            case GROUPS -> new GroupBenchmark();
            case MIRROR -> new MirrorBenchmark(options.seconds);
            case STANDBY -> new StandbyBenchmark(options.seconds);
            case TIERED ->
                new TieredBenchmark(
                        options.tieredGigabytes, options.seconds, options.tieredParts, options.tieredStoreDir);
            case IDLE -> new IdleBenchmark(options.idlePartitions, options.seconds);
            case WAITING -> new WaitingConsumersBenchmark(options.waitingConsumers, options.settlingSeconds);
            case LARGE -> new LargeClusterBenchmark(options.largePartitions, options.settlingSeconds, options.rounds);
        };
    }

    Measure measure(String label, Unit unit) {
        return new Measure(toString(), label, unit);
    }

    boolean appliesTo(Contender contender) {
        return switch (this) {
            case LOOPS -> !contender.isApache();
            case LARGE, STANDBY -> contender == Contender.SYNC;
            case TIERED -> contender != Contender.APACHE_FSYNC;
            default -> true;
        };
    }

    /** Returns the name used on the command line and in the report. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
