package io.odradek.tools.configs;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.configs.Entities.Entity;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.ScramMechanism;

/** Validates which quota and SCRAM credential keys apply to which entity types. */
final class QuotaValidator {
    private static final Set<String> CLIENT =
            Set.of("producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate");
    private static final Set<String> CONNECTION = Set.of("connection_creation_rate");

    private QuotaValidator() {}

    static boolean isScram(String key) {
        return ScramMechanism.fromMechanismName(key) != ScramMechanism.UNKNOWN;
    }

    /**
     * @param entities users with or without clients, clients, or ips
     * @throws CommandException with the message of Apache's command
     */
    static void check(List<Entity> entities, Set<String> set, Collection<String> removed) {
        Entity first = entities.getFirst();
        boolean users = first.type() == Entities.Type.USERS && entities.size() == 1;
        String what =
                users ? "quota and SCRAM credential" : first.type() == Entities.Type.IPS ? "connection quota" : "quota";
        requireKnown(first.type(), users, what, "added", set);
        requireKnown(first.type(), users, what, "deleted", removed);
        Set<String> all = new HashSet<>(set);
        all.addAll(removed);
        boolean scram = all.stream().anyMatch(QuotaValidator::isScram);
        if (scram && first.isDefault()) {
            throw new CommandException(
                    "The use of --entity-default or --user-defaults is not allowed with User SCRAM Credentials using --bootstrap-server.");
        }
        if (scram && !all.stream().allMatch(QuotaValidator::isScram)) {
            throw new CommandException(
                    "Cannot alter both quota and SCRAM credential configs simultaneously for 'users' using --bootstrap-server.");
        }
        if (first.type() == Entities.Type.IPS && !first.isDefault()) {
            requireAddress(String.valueOf(first.name()));
        }
    }

    private static void requireKnown(
            Entities.Type type, boolean credentials, String what, String done, Collection<String> keys) {
        Set<String> known = type == Entities.Type.IPS ? CONNECTION : CLIENT;
        Set<String> unexpected = new TreeSet<>(keys);
        unexpected.removeIf(key -> known.contains(key) || (credentials && isScram(key)));
        if (!unexpected.isEmpty()) {
            throw new CommandException(
                    "Only %s configs can be %s for '%s' using --bootstrap-server. Unexpected config names: %s"
                            .formatted(what, done, type.typeName, String.join(",", unexpected)));
        }
    }

    private static void requireAddress(String name) {
        try {
            InetAddress.getByName(name);
        } catch (UnknownHostException e) {
            throw new CommandException(
                    "The entity name for ips must be a valid IP or resolvable host, but it is: " + name, e);
        }
    }
}
