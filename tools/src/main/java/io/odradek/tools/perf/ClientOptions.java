package io.odradek.tools.perf;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.CommonClientConfigs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options by which a measuring client is set up. */
final class ClientOptions {

    @Option(
            names = "--bootstrap-server",
            paramLabel = "<host:port,...>",
            description = "Brokers to connect to first. Required, unless a property says it.")
    private @Nullable String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "<file>", description = "A properties file for the client.")
    private @Nullable Path config;

    @Option(
            names = "--command-property",
            arity = "1..*",
            paramLabel = "<key=value>",
            description = "Properties of the client; they win over the file.")
    private final List<String> properties = new ArrayList<>();

    /**
     * The client's settings.
     *
     * @param oldConfig the file under the option's earlier name
     * @param oldProperties likewise
     */
    Properties settings(@Nullable Path oldConfig, List<String> oldProperties) {
        Properties settings = PropertyArguments.load(config == null ? oldConfig : config);
        settings.putAll(parse(oldProperties));
        settings.putAll(parse(properties));
        if (bootstrapServer != null) {
            settings.setProperty(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServer);
        }
        return settings;
    }

    private static Properties parse(List<String> arguments) {
        for (String argument : arguments) {
            // The parser takes whatever follows a property for one more, a mistyped option too.
            if (!argument.contains("=") || argument.startsWith("-")) {
                throw new CommandException("Invalid property: %s; one has the form key=value".formatted(argument));
            }
        }
        return PropertyArguments.parse(arguments);
    }
}
