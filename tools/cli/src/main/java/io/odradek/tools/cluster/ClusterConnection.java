package io.odradek.tools.cluster;

import io.odradek.tools.cli.Bootstrap;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The connection options of {@code kafka-cluster.sh}, which have more aliases than those of other commands. */
final class ClusterConnection {

    @Option(
            names = {"--bootstrap-server", "-b"},
            paramLabel = "<host:port,...>",
            description = Bootstrap.SERVER_HELP)
    private @Nullable String bootstrapServer;

    @Option(
            names = {"--bootstrap-controller", "-C"},
            paramLabel = "<host:port,...>",
            description = Bootstrap.CONTROLLER_HELP)
    private @Nullable String bootstrapController;

    @Option(
            names = {"--command-config", "-c"},
            paramLabel = "<file>",
            description = "A properties file for the admin client.")
    private @Nullable Path commandConfig;

    @Option(names = "--config", hidden = true)
    private @Nullable Path config;

    boolean usesControllers() {
        return bootstrapController != null;
    }

    /** Returns the admin client's configs, and prints deprecation notices to {@code out}. */
    Properties properties(PrintWriter out) {
        if (bootstrapServer == null && bootstrapController == null) {
            throw new CommandException(
                    "one of the arguments --bootstrap-server/-b --bootstrap-controller/-C is required");
        }
        if (config != null) {
            if (commandConfig != null) {
                throw new CommandException("--config and --command-config cannot be specified together.");
            }
            out.println(
                    "Option --config has been deprecated and will be removed in a future version. Use --command-config instead.");
        }
        return Bootstrap.set(
                PropertyArguments.load(commandConfig == null ? config : commandConfig),
                bootstrapServer,
                bootstrapController);
    }
}
