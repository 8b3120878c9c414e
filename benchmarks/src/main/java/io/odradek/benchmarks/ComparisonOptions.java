package io.odradek.benchmarks;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command-line options of {@code benchmarks/compare-with-kafka}. */
final class ComparisonOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--quick",
            description = "Measure only the main table of the manual's benchmark page, within 20 minutes. Changes the"
                    + " defaults to --seconds 3 --warm-up-seconds 120, and one round of recovery.")
    boolean quick;

    @Option(
            names = "--targets",
            description = "Measure only the performance targets that --quick does not cover; with --quick, all of"
                    + " them. Changes the defaults as --quick does, and to --gigabytes 2,10.")
    boolean targets;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "WORKLOAD",
            description = "Workloads to run: ${COMPLETION-CANDIDATES}; by default all.")
    Set<Workload> only = EnumSet.allOf(Workload.class);

    @Option(
            names = "--contenders",
            split = ",",
            paramLabel = "SERVER",
            description = "Servers to measure: ${COMPLETION-CANDIDATES}; by default all.")
    Set<Contender> contenders = EnumSet.allOf(Contender.class);

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Number of rounds per server; default ${DEFAULT-VALUE}.")
    int rounds = 3;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Duration of one measured load, in seconds; default ${DEFAULT-VALUE}.")
    int seconds = 10;

    @Option(
            names = "--warm-up-seconds",
            paramLabel = "N",
            description = "Limit of a cluster's warm-up, which otherwise lasts until CPU time per record stops"
                    + " falling; default ${DEFAULT-VALUE}.")
    int warmUpSeconds = 300;

    @Option(
            names = "--gigabytes",
            split = ",",
            paramLabel = "N",
            description = "Amounts of data per node in the recovery workload, in GB; default ${DEFAULT-VALUE}.")
    List<Double> gigabytes = List.of(2.0);

    @Option(
            names = "--recovery-partitions",
            paramLabel = "N",
            description = "Partition count in the recovery workload; default ${DEFAULT-VALUE}.")
    int recoveryPartitions = 1_000;

    @Option(
            names = "--fanout-rate",
            paramLabel = "N",
            description = "Records per second that the fanout workload produces; default ${DEFAULT-VALUE}.")
    int fanOutRate = 5_000;

    @Option(
            names = "--loops",
            split = ",",
            paramLabel = "N",
            description = "Numbers of event loops in the loops workload; default ${DEFAULT-VALUE}.")
    List<Integer> loops = List.of(1, 4, 16);

    @Option(
            names = "--large-partitions",
            split = ",",
            paramLabel = "N",
            description = "Partition counts in the large workload; default ${DEFAULT-VALUE}.")
    List<Integer> largePartitions = List.of(1_000, 100_000);

    @Option(
            names = "--waiting-consumers",
            paramLabel = "N",
            description = "Number of consumers in the waiting workload; default ${DEFAULT-VALUE}.")
    int waitingConsumers = 10_000;

    @Option(
            names = "--settling-seconds",
            paramLabel = "N",
            description = "Seconds before the large and waiting workloads measure; default ${DEFAULT-VALUE}.")
    int settlingSeconds = 60;

    @Option(
            names = "--tiered-gigabytes",
            paramLabel = "N",
            description = "Size of the partition in the tiered workload, in GB; default ${DEFAULT-VALUE}.")
    double tieredGigabytes = 5;

    @Option(
            names = "--tiered-parts",
            split = ",",
            paramLabel = "PART",
            description = "Parts of the tiered workload to run: ${COMPLETION-CANDIDATES}; by default all.")
    Set<TieredBenchmark.Part> tieredParts = EnumSet.allOf(TieredBenchmark.Part.class);

    @Option(
            names = "--tiered-store-dir",
            paramLabel = "FOLDER",
            description = "Directory for MinIO's data in the tiered workload. On the nodes' disk, its writes delay"
                    + " their fsyncs; default ${DEFAULT-VALUE}.")
    Path tieredStoreDir = Path.of(System.getProperty("it.work", "target/clusters"));

    @Option(
            names = "--volume-mb-per-second",
            paramLabel = "N",
            description = "Bandwidth of each node's disk in the volume workload; default ${DEFAULT-VALUE}.")
    int volumeMegabytesPerSecond = 10;

    @Option(
            names = "--volume-iops",
            paramLabel = "N",
            description = "Operations per second of each node's disk in the volume workload; default ${DEFAULT-VALUE}.")
    int volumeIops = 240;

    @Option(
            names = "--volume-loads",
            split = ",",
            paramLabel = "LOAD",
            description = "Loads of the volume workload: ${COMPLETION-CANDIDATES}; by default all.")
    Set<VolumeBenchmark.Load> volumeLoads = EnumSet.allOf(VolumeBenchmark.Load.class);

    @Option(
            names = "--volume-seconds",
            paramLabel = "N",
            description =
                    "Seconds for which each load of the volume workload fills the page cache, and is then measured; default ${DEFAULT-VALUE}.")
    int volumeSeconds = 25;

    @Option(
            names = "--idle-partitions",
            paramLabel = "N",
            description = "Apache Kafka's partition count in the idle workload (Odradek always has 10000);"
                    + " default ${DEFAULT-VALUE}.")
    int idlePartitions = 10_000;

    @Option(
            names = "--cold-seconds",
            paramLabel = "N",
            description = "Duration of the cold workload, in seconds after startup; default ${DEFAULT-VALUE}.")
    int coldSeconds = 60;

    @Option(
            names = "--tail-minutes",
            paramLabel = "N",
            description = "Duration of the tails workload, in minutes; default ${DEFAULT-VALUE}.")
    int tailMinutes = 3;

    @Option(
            names = "--tail-rate",
            paramLabel = "N",
            description = "Records per second in the tails workload; use half the slowest server's maximum;"
                    + " default ${DEFAULT-VALUE}.")
    int tailRate = 5_000;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "Output directory for the table and the samples; default ${DEFAULT-VALUE}.")
    Path out = Path.of("benchmarks/target/comparison");

    /** Whether the workloads run only the loads that the summary tables show. */
    boolean isBrief() {
        return quick || targets;
    }

    boolean isGiven(String option) {
        return command.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** Applies the defaults of {@code --quick} and {@code --targets}, and validates the sizes. */
    void complete() {
        if (isBrief() && !isGiven("--seconds")) {
            seconds = 3;
        }
        if (isBrief() && !isGiven("--warm-up-seconds")) {
            warmUpSeconds = 120;
        }
        if (targets && !isGiven("--gigabytes")) {
            gigabytes = List.of(2.0, 10.0);
        }
        gigabytes = ascending("--gigabytes", gigabytes);
        loops = ascending("--loops", loops);
        largePartitions = ascending("--large-partitions", largePartitions);
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        requirePositive("--recovery-partitions", recoveryPartitions);
        requirePositive("--volume-mb-per-second", volumeMegabytesPerSecond);
        requirePositive("--volume-iops", volumeIops);
        requirePositive("--volume-seconds", volumeSeconds);
        requirePositive("--fanout-rate", fanOutRate);
        requirePositive("--waiting-consumers", waitingConsumers);
        requirePositive("--settling-seconds", settlingSeconds);
    }

    private <T extends Number> List<T> ascending(String option, List<T> values) {
        if (values.isEmpty()) {
            throw invalid(option + " needs at least one value.");
        }
        values.forEach(value -> requirePositive(option, value));
        return values.stream().distinct().sorted().toList();
    }

    private void requirePositive(String option, Number value) {
        if (!(value.doubleValue() > 0)) {
            throw invalid(option + " must be greater than 0, but is " + value + ".");
        }
    }

    ParameterException invalid(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
