package io.odradek.tools.cli;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options for connecting to the brokers, and the admin client that they configure. */
public final class AdminConnection {

    @Option(
            names = "--bootstrap-server",
            paramLabel = "<host:port,...>",
            description = "The bootstrap brokers; one reachable broker is enough. Required.")
    private @Nullable String bootstrapServer;

    @Option(
            names = "--bootstrap-controller",
            paramLabel = "<host:port,...>",
            description = "Not supported: this command needs a broker.")
    private @Nullable String bootstrapController;

    @Option(names = "--command-config", paramLabel = "<file>", description = "A properties file for the admin client.")
    private @Nullable Path commandConfig;

    /** Whether a bootstrap option was given, even the unsupported {@code --bootstrap-controller}. */
    public boolean hasBootstrapServer() {
        return bootstrapServer != null || bootstrapController != null;
    }

    /** The file of {@code --command-config}, if one was given. */
    public Optional<Path> commandConfig() {
        return Optional.ofNullable(commandConfig);
    }

    /** The admin client's settings. */
    public Properties properties() {
        if (bootstrapController != null) {
            throw new CommandException("--bootstrap-controller: this command needs a broker; use --bootstrap-server");
        }
        String bootstrap = bootstrapServer;
        if (bootstrap == null) {
            throw new CommandException("Missing required argument \"[bootstrap-server]\"");
        }
        return Bootstrap.set(PropertyArguments.load(commandConfig), bootstrap, null);
    }

    /** Opens the connection; the caller closes it. */
    public Admin connect() {
        return Admin.create(properties());
    }
}
