package io.odradek.tools.configs;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.configs.Entities.Entity;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.jspecify.annotations.Nullable;

/** Describes and alters the quotas of users, clients and IP addresses, and the SCRAM credentials of users. */
record QuotaActions(Admin admin, PrintWriter out) {
    private static final int ITERATIONS = 4096;

    void describe(List<Entity> entities) throws ExecutionException, InterruptedException {
        List<ClientQuotaFilterComponent> components = new ArrayList<>();
        for (Entity entity : entities) {
            String type = entity.type().singular;
            @Nullable String name = entity.name();
            components.add(
                    name == null
                            ? ClientQuotaFilterComponent.ofEntityType(type)
                            : name.isEmpty()
                                    ? ClientQuotaFilterComponent.ofDefaultEntity(type)
                                    : ClientQuotaFilterComponent.ofEntity(type, name));
        }
        Map<ClientQuotaEntity, Map<String, Double>> quotas = admin.describeClientQuotas(
                        ClientQuotaFilter.containsOnly(components))
                .entities()
                .get();
        Map<String, String> lines = new TreeMap<>();
        quotas.forEach((entity, values) -> lines.put(
                name(entity),
                new TreeMap<>(values)
                        .entrySet().stream()
                                .map(e -> e.getKey() + "=" + e.getValue())
                                .collect(Collectors.joining(", "))));
        lines.forEach((name, text) -> out.println("Quota configs for %s are %s".formatted(name, text)));
        if (entities.size() == 1
                && entities.getFirst().type() == Entities.Type.USERS
                && !entities.getFirst().isDefault()) {
            credentials(entities.getFirst().name());
        }
    }

    static String name(ClientQuotaEntity entity) {
        List<String> parts = new ArrayList<>();
        // The user comes first, as in Apache's output.
        for (String type : List.of("user", "client-id", "ip")) {
            if (entity.entries().containsKey(type)) {
                parts.add(Entities.quotaName(type, entity.entries().get(type)));
            }
        }
        return String.join(", ", parts);
    }

    private void credentials(@Nullable String user) throws ExecutionException, InterruptedException {
        var described =
                user == null ? admin.describeUserScramCredentials() : admin.describeUserScramCredentials(List.of(user));
        for (String name : described.users().get().stream().sorted().toList()) {
            UserScramCredentialsDescription description =
                    described.description(name).get();
            out.println("SCRAM credential configs for user-principal '%s' are %s"
                    .formatted(
                            name,
                            description.credentialInfos().stream()
                                    .map(i -> i.mechanism().mechanismName() + "=iterations=" + i.iterations())
                                    .collect(Collectors.joining(", "))));
        }
    }

    void alter(List<Entity> entities, Map<String, String> set, List<String> removed)
            throws ExecutionException, InterruptedException {
        Map<String, @Nullable String> parts = new HashMap<>();
        for (Entity entity : entities) {
            @Nullable String name = entity.name();
            if (name == null) {
                throw new CommandException(Entities.missingNameError(entity.type()));
            }
            parts.put(entity.type().singular, name.isEmpty() ? null : name);
        }
        QuotaValidator.check(entities, set.keySet(), removed);
        List<UserScramCredentialAlteration> scram = new ArrayList<>();
        List<ClientQuotaAlteration.Op> quotas = new ArrayList<>();
        set.forEach((key, value) -> {
            if (isScram(key)) {
                scram.add(upsertion(userOf(entities), key, value));
            } else {
                quotas.add(new ClientQuotaAlteration.Op(key, number(key, value)));
            }
        });
        for (String key : removed) {
            if (isScram(key)) {
                scram.add(new UserScramCredentialDeletion(userOf(entities), ScramMechanism.fromMechanismName(key)));
            } else {
                quotas.add(new ClientQuotaAlteration.Op(key, null));
            }
        }
        if (!quotas.isEmpty()) {
            requirePresent(new ClientQuotaEntity(parts), removed);
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(parts), quotas)))
                    .all()
                    .get();
        }
        if (!scram.isEmpty()) {
            admin.alterUserScramCredentials(scram).all().get();
        }
        Entity entity = entities.getLast();
        out.println(
                entity.isDefault()
                        ? "Completed updating default config for %s in the cluster.".formatted(entity.type().typeName)
                        : "Completed updating config for %s %s."
                                .formatted(
                                        entity.type() == Entities.Type.CLIENTS ? "client" : entity.type().singular,
                                        entity.name()));
    }

    /** Deleting a quota that is not set is an error. */
    private void requirePresent(ClientQuotaEntity entity, List<String> removed)
            throws ExecutionException, InterruptedException {
        if (removed.isEmpty()) {
            return;
        }
        List<ClientQuotaFilterComponent> exactly = new ArrayList<>();
        entity.entries()
                .forEach((type, name) -> exactly.add(
                        name == null
                                ? ClientQuotaFilterComponent.ofDefaultEntity(type)
                                : ClientQuotaFilterComponent.ofEntity(type, name)));
        Map<String, Double> present = admin.describeClientQuotas(ClientQuotaFilter.containsOnly(exactly))
                .entities()
                .get()
                .getOrDefault(entity, Map.of());
        List<String> absent =
                removed.stream().filter(k -> !present.containsKey(k)).toList();
        if (!absent.isEmpty()) {
            throw new CommandException("Invalid config(s): " + String.join(",", absent));
        }
    }

    private static boolean isScram(String key) {
        return QuotaValidator.isScram(key);
    }

    private static String userOf(List<Entity> entities) {
        return String.valueOf(entities.getFirst().name());
    }

    private static double number(String key, String value) {
        try {
            return Double.parseDouble(value);
        } catch (NumberFormatException e) {
            throw new CommandException("Cannot parse quota configuration value for %s: %s".formatted(key, value), e);
        }
    }

    static UserScramCredentialUpsertion upsertion(String user, String mechanism, String value) {
        Map<String, String> fields = ConfigList.parse(value);
        String password = fields.get("password");
        if (password == null || password.isEmpty()) {
            throw new CommandException("%s=[iterations=4096,password=secret] needs a password".formatted(mechanism));
        }
        int iterations;
        try {
            iterations = Integer.parseInt(fields.getOrDefault("iterations", String.valueOf(ITERATIONS)));
        } catch (NumberFormatException e) {
            throw new CommandException("The iterations of %s must be an integer".formatted(mechanism), e);
        }
        if (iterations < ITERATIONS) {
            throw new CommandException("Iterations %d is less than the minimum %d required for %s"
                    .formatted(iterations, ITERATIONS, mechanism));
        }
        return new UserScramCredentialUpsertion(
                user, new ScramCredentialInfo(ScramMechanism.fromMechanismName(mechanism), iterations), password);
    }
}
