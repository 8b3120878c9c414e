package io.odradek.benchmarks.micro;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code benchmarks/micro} command. Must be started in the repository root. */
@Command(
        name = "micro",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Runs the JMH microbenchmarks and compares the results with the stored baseline for this"
                + " type of machine.",
        footer = "--no-build uses the existing classes without recompiling them.")
final class MicroBenchmarks implements Callable<Integer> {
    @Parameters(
            arity = "0..1",
            paramLabel = "REGEX",
            description = "Runs only the benchmarks whose names match, such as Log or lookUp.")
    private String only = "";

    @Option(names = "--keep", description = "Stores the results in the baseline file.")
    private boolean keep;

    @Option(
            names = "--forks",
            paramLabel = "N",
            description = "Number of JVM forks per benchmark; default ${DEFAULT-VALUE}.")
    private int forks = 2;

    @Option(names = "--kept", paramLabel = "FILE", description = "The baseline file; default ${DEFAULT-VALUE}.")
    private Path file = Path.of("benchmarks/micro.csv");

    public static void main(String[] args) {
        System.exit(new CommandLine(new MicroBenchmarks()).execute(args));
    }

    @Override
    public Integer call() throws IOException, RunnerException {
        BaselineTimes baseline = BaselineTimes.read(file);
        var runner = new Runner(new OptionsBuilder()
                .include(".*" + only + ".*")
                .mode(Mode.AverageTime)
                .timeUnit(TimeUnit.NANOSECONDS)
                .forks(forks)
                .warmupIterations(4)
                .warmupTime(TimeValue.seconds(1))
                .measurementIterations(5)
                .measurementTime(TimeValue.seconds(1))
                .jvmArgsAppend("-Xmx1g", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow")
                .build());
        Collection<RunResult> results;
        try {
            results = runner.run();
        } catch (NoBenchmarksException e) {
            System.err.println("No benchmark has " + only + " in its name.");
            return CommandLine.ExitCode.USAGE;
        }
        String machine = Machine.name();
        System.out.printf("%n%s%n%n| benchmark | ns | ± | ratio to baseline |%n|---|---|---|---|%n", machine);
        for (RunResult result : results) {
            String name = name(result);
            double nanos = result.getPrimaryResult().getScore();
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %.1f | %.1f | %s |%n",
                    name,
                    nanos,
                    result.getPrimaryResult().getScoreError(),
                    baseline.ratio(machine, name, nanos));
            baseline.put(machine, name, nanos);
        }
        if (keep) {
            baseline.write(file);
        }
        return CommandLine.ExitCode.OK;
    }

    /** Such as {@code LogBenchmark.append} or {@code ImageBenchmark.change partitions=100}. */
    private static String name(RunResult result) {
        var params = result.getParams();
        String full = params.getBenchmark();
        int method = full.lastIndexOf('.');
        var name = new StringBuilder(full.substring(full.lastIndexOf('.', method - 1) + 1));
        for (String key : params.getParamsKeys()) {
            name.append(' ').append(key).append('=').append(params.getParam(key));
        }
        return name.toString();
    }
}
