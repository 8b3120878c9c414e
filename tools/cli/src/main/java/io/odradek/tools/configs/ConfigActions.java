package io.odradek.tools.configs;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.configs.Entities.Entity;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Describes and alters the dynamic configs of topics, brokers and groups. */
final class ConfigActions {
    private static final int ACTIVE_CONTROLLER_TIMEOUT_MS = 3_000;

    private final Admin admin;
    private final boolean atController;
    private final PrintWriter out;

    /** @param atController whether {@code admin} is connected to the controllers, which list no resources */
    ConfigActions(Admin admin, boolean atController, PrintWriter out) {
        this.admin = admin;
        this.atController = atController;
        this.out = out;
    }

    void describe(Entity entity, boolean all) throws ExecutionException, InterruptedException {
        @Nullable String only = entity.name();
        if (atController) {
            requireDescribable(entity);
        }
        // A group has default configs even before it exists.
        boolean always = all && entity.type() == Entities.Type.GROUPS;
        if (only != null && !only.isEmpty() && !always && !exists(entity.type(), only)) {
            out.println("The %s '%s' doesn't exist and doesn't have dynamic config."
                    .formatted(entity.type().singular, only));
            return;
        }
        for (String name : names(entity)) {
            ConfigResource resource = new ConfigResource(entity.type().resource(), name);
            out.println(
                    name.isEmpty()
                            ? "Default configs for %s in the cluster are:".formatted(entity.type().typeName)
                            : "%s configs for %s %s are:"
                                    .formatted(all ? "All" : "Dynamic", entity.type().singular, name));
            config(resource).stream()
                    .filter(e -> all || isDynamicOverride(resource, e))
                    .sorted(Comparator.comparing(ConfigEntry::name))
                    .map(ConfigActions::line)
                    .forEach(out::println);
        }
    }

    private void requireDescribable(Entity entity) throws ExecutionException, InterruptedException {
        @Nullable String name = entity.name();
        if (name == null && !isNode(entity.type())) {
            throw new CommandException("A controller does not list %s: specify --entity-name, or use --bootstrap-server"
                    .formatted(entity.type().typeName));
        }
        if (name != null && !name.isEmpty() && isNode(entity.type())) {
            requireController(name);
        }
    }

    private static boolean isNode(Entities.Type type) {
        return type == Entities.Type.BROKERS || type == Entities.Type.BROKER_LOGGERS;
    }

    private void requireController(String id) throws ExecutionException, InterruptedException {
        Collection<Node> controllers;
        try {
            controllers = admin.describeCluster(new DescribeClusterOptions().timeoutMs(ACTIVE_CONTROLLER_TIMEOUT_MS))
                    .nodes()
                    .get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                return; // The list needs an active controller, but a controller's own configs do not.
            }
            throw e;
        }
        if (controllers.stream().noneMatch(node -> node.idString().equals(id))) {
            throw new CommandException(
                    "Node %s is not one of the controllers: use --bootstrap-server for a broker".formatted(id));
        }
    }

    private boolean hasConfigs(String topic) throws ExecutionException, InterruptedException {
        try {
            return !config(new ConfigResource(ConfigResource.Type.TOPIC, topic)).isEmpty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return false;
            }
            throw e;
        }
    }

    /** Checked first, because the admin client would wait until its timeout for a broker that is down. */
    private boolean exists(Entities.Type type, String name) throws ExecutionException, InterruptedException {
        if (atController) {
            return type != Entities.Type.TOPICS || hasConfigs(name);
        }
        return switch (type) {
            case TOPICS ->
                admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names()
                        .get()
                        .contains(name);
            case BROKERS, BROKER_LOGGERS ->
                admin.describeCluster().nodes().get().stream()
                        .anyMatch(node -> node.idString().equals(name));
            case GROUPS -> groups().contains(name);
            case CLIENT_METRICS ->
                configured(ConfigResource.Type.CLIENT_METRICS).contains(name);
            case USERS, CLIENTS, IPS -> true;
        };
    }

    private static boolean isDynamicOverride(ConfigResource resource, ConfigEntry entry) {
        return entry.source()
                == switch (resource.type()) {
                    case TOPIC -> ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
                    case BROKER ->
                        resource.name().isEmpty()
                                ? ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
                                : ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG;
                    case BROKER_LOGGER -> ConfigEntry.ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG;
                    case CLIENT_METRICS -> ConfigEntry.ConfigSource.DYNAMIC_CLIENT_METRICS_CONFIG;
                    case GROUP, UNKNOWN -> ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG;
                };
    }

    static String line(ConfigEntry entry) {
        String synonyms = entry.synonyms().stream()
                .map(s -> s.source() + ":" + s.name() + "=" + s.value())
                .collect(Collectors.joining(", ", "{", "}"));
        return "  %s=%s sensitive=%s synonyms=%s".formatted(entry.name(), entry.value(), entry.isSensitive(), synonyms);
    }

    private List<String> names(Entity entity) throws ExecutionException, InterruptedException {
        @Nullable String name = entity.name();
        if (name != null) {
            return List.of(name);
        }
        return switch (entity.type()) {
            case TOPICS -> List.copyOf(new TreeSet<>(admin.listTopics().names().get()));
            case BROKERS, BROKER_LOGGERS -> {
                List<String> brokers = new ArrayList<>(admin.describeCluster().nodes().get().stream()
                        .map(Node::id)
                        .sorted()
                        .map(String::valueOf)
                        .toList());
                if (entity.type() == Entities.Type.BROKERS) {
                    brokers.add("");
                }
                yield brokers;
            }
            case GROUPS -> groups();
            case CLIENT_METRICS -> configured(ConfigResource.Type.CLIENT_METRICS);
            case USERS, CLIENTS, IPS ->
                throw new CommandException("An entity name is required for " + entity.type().typeName);
        };
    }

    /** Also those that have only configs, if the brokers can list them. */
    private List<String> groups() throws ExecutionException, InterruptedException {
        var names = new TreeSet<String>();
        admin.listGroups().all().get().forEach(group -> names.add(group.groupId()));
        try {
            names.addAll(configured(ConfigResource.Type.GROUP));
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof UnsupportedVersionException
                    || e.getCause() instanceof ClusterAuthorizationException)) {
                throw e;
            }
        }
        return List.copyOf(names);
    }

    private List<String> configured(ConfigResource.Type type) throws ExecutionException, InterruptedException {
        return admin.listConfigResources(Set.of(type), new ListConfigResourcesOptions()).all().get().stream()
                .map(ConfigResource::name)
                .sorted()
                .toList();
    }

    private List<ConfigEntry> config(ConfigResource resource) throws ExecutionException, InterruptedException {
        var described = admin.describeConfigs(List.of(resource), new DescribeConfigsOptions().includeSynonyms(true))
                .all()
                .get()
                .get(resource);
        return described == null ? List.of() : List.copyOf(described.entries());
    }

    void alter(Entity entity, Map<String, String> set, List<String> removed)
            throws ExecutionException, InterruptedException {
        @Nullable String name = entity.name();
        if (name == null) {
            throw new CommandException(Entities.missingNameError(entity.type()));
        }
        if (atController) {
            // The active controller stores any broker's configs, but log levels belong to a process.
            if (entity.type() == Entities.Type.BROKER_LOGGERS) {
                requireController(name);
            }
        } else if (isNode(entity.type()) && !name.isEmpty() && !exists(entity.type(), name)) {
            throw new CommandException(
                    ("Broker %s is not running: a broker alters its own configs, so start it first, or use"
                                    + " --broker-defaults or --bootstrap-controller")
                            .formatted(name));
        }
        ConfigResource resource = new ConfigResource(entity.type().resource(), name);
        List<AlterConfigOp> operations = new ArrayList<>();
        set.forEach((key, value) ->
                operations.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        for (String key : removed) {
            operations.add(new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE));
        }
        admin.incrementalAlterConfigs(Map.of(resource, operations)).all().get();
        out.println(
                name.isEmpty()
                        ? "Completed updating default config for %s in the cluster.".formatted(entity.type().typeName)
                        : "Completed updating config for %s %s.".formatted(entity.type().singular, name));
    }
}
