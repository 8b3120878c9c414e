package io.odradek.it.chaos;

import io.odradek.it.chaos.environment.CannotRunException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The entry point of {@code integration-tests/chaos}. Must be started in the repository root. */
@Command(
        name = "chaos",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Injects random faults into a cluster while clients produce and consume."
                + " Exits with 0 only if no guarantee was violated and the cluster was healthy at the end."
                + " The report is in integration-tests/target/chaos/SEED/report.md.",
        footer = {
            "Network and disk faults need root.",
            "--no-build uses the existing distribution without rebuilding it."
        })
public final class ChaosMain implements Callable<Integer> {
    @Mixin
    private ChaosOptions options = new ChaosOptions();

    private ChaosMain() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new ChaosMain()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        String error = options.validationError();
        if (!error.isEmpty()) {
            System.err.println(error);
            return CommandLine.ExitCode.USAGE;
        }
        try {
            if (options.outages) {
                return new OutageBenchmark(options.dist, options.losses, options.times, ChaosRun.HOME).run() ? 0 : 1;
            }
            return new ChaosRun(options).run().exitStatus();
        } catch (CannotRunException e) {
            System.err.println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
    }
}
