package io.odradek.it.differential;

import io.odradek.it.cluster.Distribution;
import io.odradek.it.differential.Comparison.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The entry point of {@code integration-tests/differential}. */
@Command(
        name = "differential",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description =
                "Sends the same request sequences to Apache Kafka and Odradek, and reports each distinct difference.")
public final class DifferentialMain implements Callable<Integer> {
    @Option(names = "--seed", description = "The seed of the first sequence; random unless given.")
    private long firstSeed = new SplittableRandom().nextInt(1 << 30);

    @Option(names = "--sequences", description = "How many sequences to run.")
    private int sequences = 1_000;

    @Option(names = "--threads", description = "How many sequences run at once.")
    private int threads = 12;

    @Option(
            names = "--repeats",
            description =
                    "A difference fails the run if it recurs in this many repeats of its sequence. Others are only reported.")
    private int repeats = 4;

    @Option(names = "--shrink", description = "How many of the differences to shrink.")
    private int shrunk = 5;

    @Option(names = "--dist", description = "The distribution under test.")
    private Path distribution = Path.of("deploy/target/odradek");

    @Option(names = "--report", description = "The file for the requests and responses of each difference.")
    private Path reportFile = Path.of("integration-tests/target/differential/report.txt");

    public static void main(String[] args) {
        System.exit(new CommandLine(new DifferentialMain()).execute(args));
    }

    @Override
    public Integer call() throws IOException {
        System.out.printf("Comparing %d sequences from seed %d%n", sequences, firstSeed);
        var report = new DifferentialReport();
        try (var servers =
                new Servers(new Distribution(Path.of("benchmarks/apache-kafka")), new Distribution(distribution))) {
            inParallel(
                    LongStream.range(firstSeed, firstSeed + sequences).boxed().toList(),
                    seed -> report.add(seed, Comparison.run(servers, Generator.sequence(seed))));
            Files.createDirectories(
                    Objects.requireNonNull(reportFile.toAbsolutePath().getParent()));
            // Repeating and shrinking can take minutes.
            Files.writeString(reportFile, report.details());
            var toShrink = new AtomicInteger(shrunk);
            inParallel(
                    report.occurrences(),
                    same -> same.stream()
                            .filter(it -> recurs(servers, it.finding()))
                            .findFirst()
                            .ifPresent(it -> report.confirm(
                                    it.seed(),
                                    toShrink.getAndDecrement() > 0
                                            ? Shrinker.shrink(
                                                    it.finding(), steps -> rerun(servers, it.finding(), steps))
                                            : it.finding())));

            Files.writeString(reportFile, report.details());
            System.out.print(report.summary());
            System.out.println("Details are in " + reportFile + ". Replay with --seed SEED --sequences 1.");
        }
        return report.passed() ? 0 : 1;
    }

    /** Some of Apache Kafka's responses depend on timing or on the hash order of random ids. */
    private boolean recurs(Servers servers, Finding finding) {
        return IntStream.range(0, repeats)
                .allMatch(_ -> rerun(servers, finding, finding.steps()).isPresent());
    }

    private static Optional<Finding> rerun(Servers servers, Finding finding, List<Step> steps) {
        return Optional.ofNullable(Comparison.run(servers, steps).findings().get(finding.signature()));
    }

    private <T> void inParallel(List<T> items, Consumer<T> action) {
        try (var pool = Executors.newFixedThreadPool(threads)) {
            items.stream()
                    .map(item -> CompletableFuture.runAsync(() -> action.accept(item), pool))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
