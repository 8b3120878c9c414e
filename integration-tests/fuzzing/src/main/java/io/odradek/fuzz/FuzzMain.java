package io.odradek.fuzz;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code integration-tests/fuzz}. */
@Command(
        name = "fuzz",
        mixinStandardHelpOptions = true,
        description = "Fuzzes the parsers, and adds each input that breaks one to"
                + " integration-tests/fuzzing/corpus, which every build replays. Exits with 0 only if none"
                + " was found.",
        footer = "--no-build skips the build and uses the existing classes.")
public final class FuzzMain implements Callable<Integer> {
    private static final Path MODULE = Path.of("integration-tests/fuzzing");

    @Option(names = "--minutes", description = "Total duration for all parsers; default ${DEFAULT-VALUE}.")
    private double minutes = 10;

    @Option(names = "--grow", description = "Also adds some inputs that caused no failure but reached new code.")
    private boolean grow;

    @Option(names = "--list", description = "Lists the parsers and exits.")
    private boolean list;

    @Parameters(paramLabel = "PARSER", description = "The parsers to fuzz; by default all, in sequence.")
    private List<String> names = new ArrayList<>();

    private FuzzMain() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new FuzzMain()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (list) {
            FuzzedParsers.names().forEach(System.out::println);
            return CommandLine.ExitCode.OK;
        }
        List<FuzzedParser> parsers;
        try {
            parsers = names.isEmpty()
                    ? FuzzedParsers.ALL
                    : names.stream().map(FuzzedParsers::named).toList();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
        Duration each = Duration.ofMillis(Math.max(1000, (long) (minutes * 60_000 / parsers.size())));
        JazzerRunner runner = new JazzerRunner(new Corpus(MODULE.resolve("corpus")), MODULE.resolve("target/fuzz"));
        int found = 0;
        for (FuzzedParser parser : parsers) {
            List<String> failures = runner.run(parser, each);
            System.out.println(parser + ": " + (failures.isEmpty() ? "nothing" : String.join("\n    ", failures)));
            found += failures.size();
            if (grow) {
                runner.grow(parser);
            }
        }
        if (found > 0) {
            System.out.println("Replay the failures with: ./test integration-tests/fuzzing CorpusTest");
        }
        return found == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }
}
