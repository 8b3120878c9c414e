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

/** The command {@code benchmarks/compare-with-kafka}; started in the root of the repository. */
@Command(
        name = "compare-with-kafka",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures Apache Kafka and Odradek by turns on this computer, and prints a Markdown"
                + " table of medians, spreads and ratios.",
        footer = "--no-build takes the distributions as they are.")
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
        // Sorted, whatever the order on the command line: the first contender is the base.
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

    /** A turn that fails leaves a gap in the table, not a run of hours without one. */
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
        Medians of %d rounds by turns (lowest to highest); the nodes and the load share %d cores;
        three nodes, replication factor 3, min.insync.replicas 2, acks=all unless said.
        """.formatted(options.rounds, Runtime.getRuntime().availableProcessors());
    }
}
