package io.odradek.tools.cluster;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What {@code kafka-cluster.sh} connects to: the options have more names than elsewhere. */
final class ClusterConnection {

    @Option(
            names = {"--bootstrap-server", "-b"},
            paramLabel = "<host:port,...>",
            description = "Brokers to connect to first; one that answers is enough. Required.")
    private @Nullable String bootstrapServer;

    @Option(
            names = {"--bootstrap-controller", "-C"},
            paramLabel = "<host:port,...>",
            description = "Not available: controllers are asked by way of the brokers.")
    private @Nullable String bootstrapController;

    @Option(
            names = {"--command-config", "-c"},
            paramLabel = "<file>",
            description = "A properties file for the admin client.")
    private @Nullable Path commandConfig;

    @Option(names = "--config", hidden = true)
    private @Nullable Path config;

    /** The admin client's settings; notes of the options' names go to {@code out}. */
    Properties properties(PrintWriter out) {
        if (bootstrapController != null) {
            throw new CommandException(
                    "--bootstrap-controller: the controllers do not speak the Kafka protocol; use --bootstrap-server with a broker's address");
        }
        if (bootstrapServer == null) {
            throw new CommandException("one of the arguments --bootstrap-server/-b --bootstrap-controller/-C is required");
        }
        if (config != null) {
            if (commandConfig != null) {
                throw new CommandException("--config and --command-config cannot be specified together.");
            }
            out.println(
                    "Option --config has been deprecated and will be removed in a future version. Use --command-config instead.");
        }
        Properties properties = PropertyArguments.load(commandConfig == null ? config : commandConfig);
        properties.setProperty(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServer);
        return properties;
    }
}
