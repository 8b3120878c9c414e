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

/** The options that configure the client of a performance test. */
final class ClientOptions {

    @Option(
            names = "--bootstrap-server",
            paramLabel = "<host:port,...>",
            description = "The bootstrap brokers. Required, unless set as a property.")
    private @Nullable String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "<file>", description = "A properties file for the client.")
    private @Nullable Path config;

    @Option(
            names = "--command-property",
            arity = "1..*",
            paramLabel = "<key=value>",
            description = "Client properties; they override the file.")
    private final List<String> properties = new ArrayList<>();

    /**
     * The client's configs.
     *
     * @param oldConfig the file given with the deprecated option
     * @param oldProperties the properties given with the deprecated option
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
            // The parser treats anything after a property as another property, even a mistyped option.
            if (!argument.contains("=") || argument.startsWith("-")) {
                throw new CommandException("Invalid property: %s; expected key=value".formatted(argument));
            }
        }
        return PropertyArguments.parse(arguments);
    }
}
