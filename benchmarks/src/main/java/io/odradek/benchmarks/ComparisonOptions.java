package io.odradek.benchmarks;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import picocli.CommandLine.Option;

/** The command-line options of {@code benchmarks/compare-with-kafka}. */
final class ComparisonOptions {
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
            names = "--gigabytes",
            paramLabel = "N",
            description = "Data per node in the recovery workload, in GB; default ${DEFAULT-VALUE}.")
    double gigabytes = 2;

    @Option(
            names = "--tiered-gigabytes",
            paramLabel = "N",
            description = "Size of the partition in the tiered workload, in GB; default ${DEFAULT-VALUE}.")
    double tieredGigabytes = 5;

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
}
