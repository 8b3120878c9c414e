package io.odradek.benchmarks.validation;

import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code benchmarks/schema-validation} command. Each figure is a ratio of two variants that alternate in one run. */
@Command(
        name = "schema-validation",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures what id validation adds to a broker's CPU time per record, and compares payload"
                + " validation with each library's decoder.",
        footer = "--no-build uses the existing classes without recompiling them.")
public final class SchemaValidationBenchmark implements Callable<Integer> {
    @Option(
            names = "--ids",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Measure id validation.")
    private boolean ids = true;

    @Option(
            names = "--payloads",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Measure payload validation.")
    private boolean payloads = true;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Nodes, and replicas per partition; default ${DEFAULT-VALUE}.")
    private int nodes = 1;

    @Option(names = "--record-bytes", paramLabel = "N", description = "For ids, at least 5; default ${DEFAULT-VALUE}.")
    private int recordBytes = 100;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Measured rounds of each variant; default ${DEFAULT-VALUE}.")
    private int rounds = 20;

    public static void main(String[] args) {
        System.exit(new CommandLine(new SchemaValidationBenchmark()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        if (nodes < 1 || recordBytes < 5 || rounds < 1) {
            System.err.println("At least 1 node, 5 bytes and 1 round are required.");
            return CommandLine.ExitCode.USAGE;
        }
        if (payloads) {
            new PayloadComparison(rounds).print();
        }
        if (ids) {
            new IdComparison(nodes, recordBytes, rounds).print();
        }
        return CommandLine.ExitCode.OK;
    }
}
