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
        description = "Looks for inputs that break a parser, and adds them to integration-tests/fuzzing/corpus, which"
                + " every build replays. Exits with 0 only when there were none.",
        footer = "--no-build takes the classes as they are.")
public final class FuzzMain implements Callable<Integer> {
    private static final Path MODULE = Path.of("integration-tests/fuzzing");

    @Option(names = "--minutes", description = "How long, for all parsers together; default ${DEFAULT-VALUE}.")
    private double minutes = 10;

    @Option(names = "--grow", description = "Also adds some inputs that broke nothing, but reached what no other does.")
    private boolean grow;

    @Option(names = "--list", description = "Only names the parsers.")
    private boolean list;

    @Parameters(paramLabel = "PARSER", description = "Which; by default all, one after another.")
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
            System.out.println("All of it again: ./test integration-tests/fuzzing CorpusTest");
        }
        return found == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }
}
