package io.odradek.tools.cli;

import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Like {@link AdminConnection}, for the commands that can also connect to the controllers (KIP-919). */
public final class BrokerOrControllerConnection {

    @Option(names = "--bootstrap-server", paramLabel = "<host:port,...>", description = Bootstrap.SERVER_HELP)
    private @Nullable String bootstrapServer;

    @Option(names = "--bootstrap-controller", paramLabel = "<host:port,...>", description = Bootstrap.CONTROLLER_HELP)
    private @Nullable String bootstrapController;

    @Option(names = "--command-config", paramLabel = "<file>", description = "A properties file for the admin client.")
    private @Nullable Path commandConfig;

    /** Whether either bootstrap option was given. */
    public boolean hasAddress() {
        return bootstrapServer != null || bootstrapController != null;
    }

    public boolean usesControllers() {
        return bootstrapController != null;
    }

    /** The file of {@code --command-config}, if one was given. */
    public Optional<Path> commandConfig() {
        return Optional.ofNullable(commandConfig);
    }

    /** Opens the connection; the caller closes it. */
    public Admin connect() {
        return Admin.create(Bootstrap.set(PropertyArguments.load(commandConfig), bootstrapServer, bootstrapController));
    }
}
