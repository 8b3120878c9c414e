package io.odradek.benchmarks;

import io.odradek.benchmarks.report.ComparisonReport;
import io.odradek.benchmarks.report.Failure;
import io.odradek.benchmarks.report.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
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
    private final long startNanos = System.nanoTime();

    public static void main(String[] args) {
        System.exit(new CommandLine(new CompareWithKafka())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    public Integer call() throws IOException {
        options.complete();
        var plan = new Plan(options);
        if (plan.stages().isEmpty()) {
            throw options.invalid("None of the selected workloads runs with the selected contenders.");
        }
        Provenance.caveats().forEach(samples::note);
        var report = new ComparisonReport(
                options.out,
                heading(),
                Provenance.commit(),
                plan.contenders().stream().map(Contender::title).toList());
        for (List<Workload> stage : plan.stages()) {
            runStage(stage, plan, report);
            write(report);
        }
        System.out.print(Files.readString(report.table()));
        System.err.printf("Finished after %d s.%n", elapsed().toSeconds());
        return samples.hasFailures() ? CommandLine.ExitCode.SOFTWARE : CommandLine.ExitCode.OK;
    }

    private void runStage(List<Workload> stage, Plan plan, ComparisonReport report) throws IOException {
        var rule = new WarmUpRule(Duration.ofSeconds(options.warmUpSeconds), samples::addWarmUp);
        try (var clusters = new WarmClusters(rule, plan::steadyBenchmarks, samples::note)) {
            for (int round = 1; round <= plan.rounds(stage); round++) {
                if (round > 1 && plan.isTooLateForAnotherRound(stage, elapsed())) {
                    samples.note("%s: only %d of the rounds fit into 20 minutes".formatted(stage, round - 1));
                    break;
                }
                for (Workload workload : stage) {
                    for (Contender contender : plan.contenders(workload)) {
                        runTrial(new Trial(workload, contender, round, clusters, samples));
                        write(report);
                    }
                }
            }
        }
        for (Workload workload : stage) {
            report.drawChart(samples, workload.toString());
        }
    }

    /** A failed trial is marked in the table instead of aborting a run that takes hours. */
    private void runTrial(Trial trial) {
        String contender = trial.contender().title();
        System.err.printf(
                "%s, round %d: %s (at %d s)%n",
                trial.workload(), trial.round(), contender, elapsed().toSeconds());
        try {
            trial.workload().benchmark(options).run(trial);
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
            samples.fail(new Failure(trial.workload().toString(), contender, trial.round(), e.toString()));
        }
    }

    private void write(ComparisonReport report) throws IOException {
        report.write(
                samples,
                (options.quick ? new HeadlineTable(samples, options).markdown() : "")
                        + (options.isBrief() ? new TargetTable(samples, options).markdown() : ""));
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private String heading() {
        return """
        Medians of %s%d interleaved rounds (lowest to highest); the nodes and the load share %d cores;
        three nodes, replication factor 3, min.insync.replicas 2, acks=all unless stated.
        """.formatted(
                        options.isBrief() ? "up to " : "",
                        options.rounds,
                        Runtime.getRuntime().availableProcessors());
    }
}
