package io.odradek.tools.cli;

import java.util.Properties;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;

/** Points an admin client at brokers or at controllers (KIP-919). Pure. */
public final class Bootstrap {
    public static final String SERVER_HELP = "The bootstrap brokers; one reachable broker is enough.";
    public static final String CONTROLLER_HELP =
            "The controllers, instead of --bootstrap-server; works while no broker is running.";

    private Bootstrap() {}

    /**
     * Sets the address that was given on the command line, which replaces either kind of address in {@code properties}.
     *
     * @throws CommandException unless exactly one is given
     */
    public static Properties set(Properties properties, @Nullable String servers, @Nullable String controllers) {
        if (servers != null && controllers != null) {
            throw new CommandException("Only one of --bootstrap-server or --bootstrap-controller can be specified");
        }
        properties.remove(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG);
        properties.remove(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG);
        if (servers != null) {
            properties.setProperty(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
        } else if (controllers != null) {
            properties.setProperty(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG, controllers);
        } else {
            throw new CommandException("Either --bootstrap-server or --bootstrap-controller must be specified.");
        }
        return properties;
    }
}
