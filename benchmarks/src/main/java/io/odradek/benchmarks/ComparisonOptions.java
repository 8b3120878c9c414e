package io.odradek.benchmarks;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import picocli.CommandLine.Option;

/** What can be said to the command. */
final class ComparisonOptions {
    @Option(
            names = "--only",
            split = ",",
            paramLabel = "WORKLOAD",
            description = "What to measure: ${COMPLETION-CANDIDATES}; by default all.")
    Set<Workload> only = EnumSet.allOf(Workload.class);

    @Option(
            names = "--contenders",
            split = ",",
            paramLabel = "SERVER",
            description = "Whom to measure: ${COMPLETION-CANDIDATES}; by default all.")
    Set<Contender> contenders = EnumSet.allOf(Contender.class);

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "How often each takes its turn; default ${DEFAULT-VALUE}.")
    int rounds = 3;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Length of one measured load; default ${DEFAULT-VALUE}.")
    int seconds = 10;

    @Option(
            names = "--gigabytes",
            paramLabel = "N",
            description = "What each node holds before recovery; default ${DEFAULT-VALUE}.")
    double gigabytes = 2;

    @Option(
            names = "--idle-partitions",
            paramLabel = "N",
            description = "Apache Kafka's in idle, where Odradek has 10000; default ${DEFAULT-VALUE}.")
    int idlePartitions = 10_000;

    @Option(
            names = "--cold-seconds",
            paramLabel = "N",
            description = "How long cold measures after a start; default ${DEFAULT-VALUE}.")
    int coldSeconds = 60;

    @Option(
            names = "--tail-minutes",
            paramLabel = "N",
            description = "How long tails measures; default ${DEFAULT-VALUE}.")
    int tailMinutes = 3;

    @Option(
            names = "--tail-rate",
            paramLabel = "N",
            description =
                    "Records a second in tails: half of what the slowest contender takes; default ${DEFAULT-VALUE}.")
    int tailRate = 5_000;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "Where the table and the samples go; default ${DEFAULT-VALUE}.")
    Path out = Path.of("benchmarks/target/comparison");
}
