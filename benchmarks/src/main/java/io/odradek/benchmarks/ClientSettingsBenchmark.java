package io.odradek.benchmarks;

import io.odradek.benchmarks.settings.SweptCase;
import io.odradek.benchmarks.settings.SweptCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code benchmarks/client-settings} command. The servers take turns in each round of a case. */
@Command(
        name = "client-settings",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description =
                "Runs the Java clients and kcat with many settings against both servers. Other records, another error, or more than twice Apache Kafka's time is a fault.",
        footer = "--no-build uses the existing classes without recompiling them.")
final class ClientSettingsBenchmark implements Callable<Integer> {
    private static final double RATIO_MAX = 2;
    private static final int WARM_UP_ROUNDS = 5;
    private static final Path DIRECTORY = Path.of("benchmarks/target/clusters");
    private static final Map<String, String> SETTINGS = Map.of("group.initial.rebalance.delay.ms", "0");

    @Option(names = "--only", paramLabel = "REGEX", description = "Only the cases whose titles contain it.")
    private Pattern only = Pattern.compile("");

    @Option(names = "--rounds", paramLabel = "N", description = "The times are the medians of this many runs.")
    private int rounds = 3;

    public static void main(String[] args) {
        System.exit(new CommandLine(new ClientSettingsBenchmark()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        List<SweptCase> cases = SweptCase.all().stream()
                .filter(it -> only.matcher(it.title()).find())
                .toList();
        if (rounds < 1 || cases.isEmpty()) {
            System.err.println("--rounds must be at least 1, and --only must match a case, such as 'Java consumer'.");
            return CommandLine.ExitCode.USAGE;
        }
        try (var ours = start(Contender.SYNC);
                var theirs = start(Contender.APACHE)) {
            SweptCluster odradek = warmedUp(ours);
            SweptCluster apache = warmedUp(theirs);
            System.out.println("| case | Odradek, ms | Apache Kafka, ms | ratio | result |\n|---|---|---|---|---|");
            int faults = 0;
            for (SweptCase swept : cases) {
                faults += compare(swept, odradek, apache) ? 0 : 1;
            }
            System.out.printf("%n%d cases, %d faults%n", cases.size(), faults);
            return faults == 0 ? 0 : 1;
        }
    }

    private static DisposableCluster start(Contender contender) {
        return new DisposableCluster(contender.start(3, SETTINGS), System.err::println);
    }

    private static SweptCluster warmedUp(DisposableCluster started) throws Exception {
        var cluster = new SweptCluster(started.cluster(), DIRECTORY);
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            // These also create the internal topics.
            cluster.run(new SweptCase(SweptCase.Library.JAVA, true, "transactional.id=sweep"));
            cluster.run(new SweptCase(SweptCase.Library.JAVA, false, "group.id=sweep"));
        }
        return cluster;
    }

    /** Prints the case's row. Returns false for a fault. */
    private boolean compare(SweptCase swept, SweptCluster odradek, SweptCluster apache) throws Exception {
        List<SweptCluster.Run> ours = new ArrayList<>();
        List<SweptCluster.Run> theirs = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            ours.add(odradek.run(swept));
            theirs.add(apache.run(swept));
        }
        double ratio = medianMs(ours) / medianMs(theirs);
        boolean same = results(theirs).containsAll(results(ours));
        System.out.printf(
                Locale.ROOT,
                "| %s | %.0f | %.0f | %.2f%s | %s |%n",
                swept.title(),
                medianMs(ours),
                medianMs(theirs),
                ratio,
                ratio > RATIO_MAX ? " FAULT" : "",
                same ? String.join("; ", results(ours)) : "FAULT: " + results(ours) + " instead of " + results(theirs));
        return same && ratio <= RATIO_MAX;
    }

    private static List<String> results(List<SweptCluster.Run> runs) {
        return runs.stream().map(SweptCluster.Run::result).distinct().toList();
    }

    private static double medianMs(List<SweptCluster.Run> runs) {
        return runs.stream().mapToLong(SweptCluster.Run::nanos).sorted().toArray()[runs.size() / 2] / 1e6;
    }
}
