package io.odradek.tools.configs;

import io.odradek.tools.cli.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Parses and validates the entities that a {@code kafka-configs} command line names. Pure. */
final class Entities {

    /** An entity type, with its name on the command line. */
    enum Type {
        TOPICS("topics", "topic"),
        BROKERS("brokers", "broker"),
        GROUPS("groups", "group"),
        CLIENT_METRICS("client-metrics", "client-metric"),
        BROKER_LOGGERS("broker-loggers", "broker-logger"),
        USERS("users", "user"),
        CLIENTS("clients", "client-id"),
        IPS("ips", "ip");

        final String typeName;
        final String singular;

        Type(String typeName, String singular) {
            this.typeName = typeName;
            this.singular = singular;
        }

        boolean hasQuotas() {
            return this == USERS || this == CLIENTS || this == IPS;
        }

        ConfigResource.Type resource() {
            return switch (this) {
                case TOPICS -> ConfigResource.Type.TOPIC;
                case BROKERS -> ConfigResource.Type.BROKER;
                case GROUPS -> ConfigResource.Type.GROUP;
                case CLIENT_METRICS -> ConfigResource.Type.CLIENT_METRICS;
                case BROKER_LOGGERS -> ConfigResource.Type.BROKER_LOGGER;
                case USERS, CLIENTS, IPS ->
                    throw new IllegalStateException(typeName + " have quotas and are not config resources");
            };
        }
    }

    /**
     * @param name null for all entities of the type; empty for the default entity
     */
    record Entity(Type type, @Nullable String name) {
        boolean isDefault() {
            return name != null && name.isEmpty();
        }
    }

    private Entities() {}

    /**
     * Rewrites {@code --entity-default} as an empty {@code --entity-name}, so that it keeps its position among the
     * names.
     */
    static String[] normalised(String... args) {
        List<String> all = new ArrayList<>();
        for (String arg : args) {
            if (arg.equals("--entity-default")) {
                all.add("--entity-name");
                all.add("");
            } else {
                all.add(arg);
            }
        }
        return all.toArray(String[]::new);
    }

    /** Pairs the types with the names by position. */
    static List<Entity> of(List<String> types, List<String> names, Map<Type, String> shortcuts) {
        List<Entity> entities = new ArrayList<>();
        if (names.size() > types.size()) {
            throw new CommandException(
                    "At least one entity type must be specified: --entity-name and --entity-default must"
                            + " follow their --entity-type");
        }
        for (int i = 0; i < types.size(); i++) {
            entities.add(new Entity(type(types.get(i)), i < names.size() ? names.get(i) : null));
        }
        shortcuts.forEach((type, name) -> entities.add(new Entity(type, name)));
        if (entities.isEmpty()) {
            throw new CommandException("At least one entity type must be specified: --entity-type, --topic, ...");
        }
        for (Entity entity : entities) {
            if (entity.isDefault() && !entity.type().hasQuotas() && entity.type() != Type.BROKERS) {
                throw new CommandException("--entity-default must not be specified with %s: use --entity-name"
                        .formatted(entity.type().typeName));
            }
        }
        boolean compatible = entities.size() == 1
                || (entities.size() == 2
                        && entities.stream().anyMatch(e -> e.type() == Type.USERS)
                        && entities.stream().anyMatch(e -> e.type() == Type.CLIENTS));
        if (!compatible) {
            Type first = entities.getFirst().type();
            throw new CommandException(
                    entities.stream().allMatch(e -> e.type() == first)
                            ? "Duplicate entity type(s) specified: " + first.typeName
                            : "Only 'users' and 'clients' entity types may be specified together");
        }
        entities.forEach(Entities::check);
        return entities;
    }

    private static void check(Entity entity) {
        @Nullable String name = entity.name();
        switch (entity.type()) {
            case BROKERS, BROKER_LOGGERS -> {
                if (name != null && !name.isEmpty() && !name.matches("\\d{1,9}")) {
                    throw new CommandException("The entity name for %s must be a valid integer broker id, but it is: %s"
                            .formatted(entity.type().typeName, name));
                }
            }
            case TOPICS, GROUPS, CLIENT_METRICS, USERS, CLIENTS, IPS -> {}
        }
    }

    private static Type type(String typeName) {
        for (Type type : Type.values()) {
            if (type.typeName.equals(typeName)) {
                return type;
            }
        }
        throw new CommandException(
                ("Invalid entity type %s, the entity type must be one of topics, clients, users, brokers, ips,"
                                + " client-metrics, groups, broker-loggers")
                        .formatted(typeName));
    }

    /** The error for {@code --alter} without an entity name. */
    static String missingNameError(Type type) {
        return switch (type) {
            case USERS, CLIENTS, BROKERS, IPS ->
                "An entity-name or default entity must be specified with --alter of users, clients, brokers or ips";
            case TOPICS, GROUPS, CLIENT_METRICS, BROKER_LOGGERS ->
                "An entity name must be specified with --alter of " + type.typeName;
        };
    }

    /** The form used in the output: {@code user-principal 'anna'}, {@code the default client-id}. */
    static String quotaName(String type, @Nullable String name) {
        String typeName = type.equals("user") ? "user-principal" : type;
        return name == null ? "the default " + typeName : "%s '%s'".formatted(typeName, name);
    }
}
