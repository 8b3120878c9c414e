package io.odradek.tools.configs;

import io.odradek.tools.cli.BrokerOrControllerConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.configs.Entities.Entity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kafka-configs.sh}: describes and alters dynamic configs, quotas and SCRAM credentials. */
@Command(
        name = "kafka-configs.sh",
        sortOptions = false,
        description = "Show and change dynamic configs, quotas and SCRAM credentials.")
public final class ConfigsCommand extends Tool {

    /** Lists the dynamic config keys below the options in the help. */
    @Spec
    void listKeys(CommandSpec spec) {
        spec.usageMessage().footer(KnownKeys.help());
    }

    @Mixin
    private final BrokerOrControllerConnection connection = new BrokerOrControllerConnection();

    @Option(names = "--describe", description = "Show the entity's configs.")
    private boolean describe;

    @Option(names = "--alter", description = "Alter the entity's configs.")
    private boolean alter;

    @Option(names = "--all", description = "With --describe: include static and default values.")
    private boolean all;

    @Option(
            names = "--entity-type",
            paramLabel = "<type>",
            description = "topics, brokers, broker-loggers, groups, client-metrics, users, clients or ips.")
    private final List<String> types = new ArrayList<>();

    @Option(
            names = {"--entity-name", "--entity-default"},
            paramLabel = "<name>",
            description = "The name of the entity; --entity-default takes no name and selects the type's default.")
    private final List<String> names = new ArrayList<>();

    @Option(names = "--topic", paramLabel = "<name>", description = "A topic.")
    private @Nullable String topic;

    @Option(names = "--broker", paramLabel = "<id>", description = "A broker.")
    private @Nullable String broker;

    @Option(names = "--broker-defaults", description = "The cluster-wide default for all brokers.")
    private boolean brokerDefaults;

    @Option(names = "--group", paramLabel = "<name>", description = "A group.")
    private @Nullable String group;

    @Option(
            names = "--broker-logger",
            paramLabel = "<id>",
            description = "A node's log levels; changes last until it restarts.")
    private @Nullable String brokerLogger;

    @Option(names = "--client-metrics", paramLabel = "<name>", description = "A client metrics subscription.")
    private @Nullable String clientMetrics;

    @Option(names = "--user", paramLabel = "<name>", description = "A user.")
    private @Nullable String user;

    @Option(names = "--user-defaults", description = "The default quotas for users.")
    private boolean userDefaults;

    @Option(names = "--client", paramLabel = "<id>", description = "A client id.")
    private @Nullable String client;

    @Option(names = "--client-defaults", description = "The default quotas for client ids.")
    private boolean clientDefaults;

    @Option(names = "--ip", paramLabel = "<address>", description = "An IP address.")
    private @Nullable String ip;

    @Option(names = "--ip-defaults", description = "The default quotas for IP addresses.")
    private boolean ipDefaults;

    @Option(
            names = "--add-config",
            paramLabel = "<k=v,k=[v,v]>",
            description =
                    "The configs to set. For users: quotas, or 'SCRAM-SHA-256=[iterations=8192,password=secret]'.")
    private @Nullable String add;

    @Option(
            names = "--add-config-file",
            paramLabel = "<file>",
            description = "A properties file with the configs to set.")
    private @Nullable Path addFile;

    @Option(names = "--delete-config", paramLabel = "<k,k>", description = "The configs to reset to their defaults.")
    private @Nullable String delete;

    @Option(names = "--force", description = "Has no effect: the command never prompts.")
    @SuppressWarnings("UnusedVariable") // Existing scripts pass it.
    private boolean force;

    public static void main(String[] args) {
        Launcher.runAndExit(new ConfigsCommand(), Entities.normalised(args));
    }

    @Override
    public Integer call() throws Exception {
        if (describe == alter) {
            throw usage("Command must include exactly one action: --describe, --alter");
        }
        for (String option : List.of("add-config", "add-config-file", "delete-config")) {
            if (describe && isGiven(option)) {
                throw usage("Option \"[describe]\" can't be used with option \"[%s]\"".formatted(option));
            }
        }
        if (!connection.hasAddress()) {
            throw usage("Either --bootstrap-server or --bootstrap-controller must be specified.");
        }
        List<Entity> entities = Entities.of(types, names, shortcuts());
        Map<String, String> set = added();
        List<String> removed = delete == null ? List.of() : ConfigList.names(delete);
        if (alter && set.isEmpty() && removed.isEmpty()) {
            throw usage(
                    "At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter");
        }
        boolean quotas = entities.getFirst().type().hasQuotas();
        if (quotas && connection.usesControllers()) {
            // The admin client does not send these requests to controllers.
            throw new CommandException("Quotas and SCRAM credentials need a broker: use --bootstrap-server");
        }
        try (Admin admin = connection.connect()) {
            if (quotas) {
                QuotaActions actions = new QuotaActions(admin, out());
                if (describe) {
                    actions.describe(entities);
                } else {
                    actions.alter(entities, set, removed);
                }
            } else {
                ConfigActions actions = new ConfigActions(admin, connection.usesControllers(), out());
                if (describe) {
                    actions.describe(entities.getFirst(), all);
                } else {
                    actions.alter(entities.getFirst(), set, removed);
                }
            }
        }
        return 0;
    }

    private Map<Entities.Type, String> shortcuts() {
        Map<Entities.Type, String> shortcuts = new EnumMap<>(Entities.Type.class);
        put(shortcuts, Entities.Type.TOPICS, topic, false);
        put(shortcuts, Entities.Type.BROKERS, broker, brokerDefaults);
        put(shortcuts, Entities.Type.GROUPS, group, false);
        put(shortcuts, Entities.Type.BROKER_LOGGERS, brokerLogger, false);
        put(shortcuts, Entities.Type.CLIENT_METRICS, clientMetrics, false);
        put(shortcuts, Entities.Type.USERS, user, userDefaults);
        put(shortcuts, Entities.Type.CLIENTS, client, clientDefaults);
        put(shortcuts, Entities.Type.IPS, ip, ipDefaults);
        return shortcuts;
    }

    private void put(
            Map<Entities.Type, String> shortcuts, Entities.Type type, @Nullable String name, boolean defaults) {
        if (name != null && defaults) {
            throw usage("Duplicate entity type(s) specified: " + type.typeName);
        }
        if (defaults) {
            shortcuts.put(type, "");
        } else if (name != null) {
            shortcuts.put(type, name);
        }
    }

    private Map<String, String> added() {
        if (add != null && addFile != null) {
            throw new CommandException("Only one of --add-config or --add-config-file must be specified");
        }
        if (add != null) {
            return ConfigList.parse(add);
        }
        Map<String, String> fromFile = new LinkedHashMap<>();
        PropertyArguments.load(addFile)
                .forEach((key, value) -> fromFile.put(String.valueOf(key), String.valueOf(value)));
        return fromFile;
    }
}
