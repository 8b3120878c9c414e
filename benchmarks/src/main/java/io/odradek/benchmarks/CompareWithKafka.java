package io.odradek.benchmarks;

import io.odradek.benchmarks.report.ComparisonReport;
import io.odradek.benchmarks.report.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code benchmarks/compare-with-kafka} command. Must be started in the repository root. */
@Command(
        name = "compare-with-kafka",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Benchmarks Apache Kafka and Odradek in interleaved rounds on this machine, and prints a"
                + " Markdown table of medians, ranges and ratios.",
        footer = "--no-build uses the existing distributions without rebuilding them.")
final class CompareWithKafka implements Callable<Integer> {
    @Mixin
    private ComparisonOptions options = new ComparisonOptions();

    private final Samples samples = new Samples();
    private boolean failed;

    public static void main(String[] args) {
        System.exit(new CommandLine(new CompareWithKafka())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    public Integer call() throws IOException {
        // Enum order, not command-line order, because the first contender is the baseline.
        var contenders = EnumSet.copyOf(options.contenders);
        var report = new ComparisonReport(
                options.out,
                heading(),
                contenders.stream().map(Contender::title).toList());
        for (Workload workload : EnumSet.copyOf(options.only)) {
            try (var clusters = new WarmClusters()) {
                for (int round = 1; round <= options.rounds; round++) {
                    for (Contender contender : contenders) {
                        runTrial(new Trial(workload, contender, round, clusters, samples));
                        report.write(samples);
                    }
                }
            }
        }
        System.out.print(Files.readString(report.table()));
        return failed ? CommandLine.ExitCode.SOFTWARE : CommandLine.ExitCode.OK;
    }

    /** A failed trial leaves a gap in the table instead of aborting a run that takes hours. */
    private void runTrial(Trial trial) {
        System.err.printf(
                "%s, round %d: %s%n",
                trial.workload(), trial.round(), trial.contender().title());
        try {
            trial.workload().benchmark(options).run(trial);
        } catch (Exception | AssertionError e) {
            failed = true;
            e.printStackTrace();
        }
    }

    private String heading() {
        return """
        Medians of %d interleaved rounds (lowest to highest); the nodes and the load share %d cores;
        three nodes, replication factor 3, min.insync.replicas 2, acks=all unless stated.
        """.formatted(options.rounds, Runtime.getRuntime().availableProcessors());
    }
}
