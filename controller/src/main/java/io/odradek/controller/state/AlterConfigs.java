package io.odradek.controller.state;

import io.odradek.config.AddressLimit;
import io.odradek.config.ClientMetricsKeys;
import io.odradek.config.NetKeys;
import io.odradek.config.PerGroupKeys;
import io.odradek.config.RackKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.key.ValueRule;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.config.ConfigRules;
import io.odradek.controller.state.config.RackConfigRules;
import io.odradek.controller.state.config.TieredTopicRules;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.controller.state.replica.EligibleLeaders;
import io.odradek.controller.state.topic.RackAssignments;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The controller command that changes dynamic configs, atomically per resource (KIP-339).
 *
 * @param replaceAll legacy AlterConfigs semantics: configs that are not listed are removed
 */
public record AlterConfigs(List<Item> resources, boolean replaceAll, boolean validateOnly) {

    /** The ordinals are Kafka's operation codes. */
    public enum Kind {
        SET,
        DELETE,
        APPEND,
        SUBTRACT
    }

    public record Operation(String key, Kind kind, @Nullable String value) {}

    public record Item(ConfigResource resource, List<Operation> operations) {}

    public record Result(ConfigResource resource, ApiError error) {}

    public Decision<List<Result>> decide(CommandContext context, PolicyVerdicts policies) {
        DraftBatch draftBatch = new DraftBatch(context.image());
        Set<ConfigResource> seen = new HashSet<>();
        List<Result> results = new ArrayList<>();
        for (Item item : resources) {
            try {
                if (!seen.add(item.resource())) {
                    throw new ItemRejectedException(
                            ErrorCode.INVALID_REQUEST,
                            "Resource '" + item.resource().name() + "' appears twice in the request.");
                }
                draftBatch.addAll(alter(context, draftBatch, item, policies));
                results.add(new Result(item.resource(), ApiError.NONE));
            } catch (ItemRejectedException rejection) {
                results.add(new Result(item.resource(), rejection.error()));
            }
        }
        draftBatch.addAll(EligibleLeaders.afterConfigChange(context, draftBatch.image()));
        for (Result result : results) {
            if (!result.error().isError() && result.resource().type() == ConfigResource.Type.TOPIC) {
                draftBatch.addAll(TieredTopicRules.afterConfigChange(
                        context.image(), draftBatch.image(), result.resource().name()));
            }
        }
        return validateOnly ? Decision.reply(results) : Decision.of(draftBatch.records(), results);
    }

    private List<MetadataRecord> alter(
            CommandContext context, DraftBatch draftBatch, Item item, PolicyVerdicts policies)
            throws ItemRejectedException {
        ConfigResource resource = item.resource();
        Map<String, String> before = draftBatch.image().configsOf(resource);
        Map<String, String> after = replaceAll ? new HashMap<>() : new HashMap<>(before);
        Set<String> keys = new HashSet<>();
        for (Operation operation : item.operations()) {
            if (!keys.add(operation.key())) {
                throw new ItemRejectedException(
                        ErrorCode.INVALID_REQUEST, "Config " + operation.key() + " appears twice for one resource.");
            }
            if (operation.value() == null && operation.kind() != Kind.DELETE) {
                throw new ItemRejectedException(
                        ErrorCode.INVALID_REQUEST, "Config " + operation.key() + " has no value.");
            }
        }
        requireExists(context, resource);
        for (Operation operation : item.operations()) {
            apply(context, resource, operation, after);
        }
        List<MetadataRecord> records = new ArrayList<>();
        switch (resource.type()) {
            case TOPIC ->
                records.addAll(ConfigRules.validateTopic(context, draftBatch.image(), resource.name(), after));
            case BROKER -> {
                Set<String> touched = new HashSet<>(keys);
                before.keySet().stream().filter(k -> !after.containsKey(k)).forEach(touched::add);
                for (String key : touched) {
                    ConfigRules.validateBroker(resource.name(), key, after.get(key));
                }
                RackConfigRules.validate(draftBatch.image(), resource, after);
                if (touched.stream().anyMatch(key -> key.startsWith(NetKeys.CONNECTIONS_PER_IP.name()))) {
                    rejectLockout(context, draftBatch, resource, after);
                }
            }
            case GROUP -> ConfigRules.validateGroup(after, context.settings().staticConfigs());
            case CLIENT_METRICS -> {}
        }
        policies.check(resource, changed(resource, keys, before, after));
        Set<String> all = new LinkedHashSet<>(before.keySet());
        all.addAll(after.keySet());
        for (String key : all) {
            @Nullable String value = after.get(key);
            if (value == null ? before.containsKey(key) : !value.equals(before.get(key))) {
                records.add(MetadataRecords.config(resource, key, value));
            }
        }
        if (RackKeys.RULES.stream().anyMatch(key -> !Objects.equals(before.get(key.name()), after.get(key.name())))) {
            requireEnoughRacks(context, draftBatch.image(), resource, records);
        }
        return records;
    }

    private static void requireEnoughRacks(
            CommandContext context, ClusterImage image, ConfigResource resource, List<MetadataRecord> changes)
            throws ItemRejectedException {
        var changed = new DraftBatch(image);
        changed.addAll(changes);
        Optional<String> obstacle = RackAssignments.obstacleToConfigs(
                context.withImage(image).configs(),
                context.withImage(changed.image()).configs(),
                resource.type() == ConfigResource.Type.TOPIC
                        ? image.topic(resource.name()).stream().toList()
                        : image.topics().values(),
                image::rackOf);
        if (obstacle.isPresent()) {
            throw ConfigRules.invalid(obstacle.get());
        }
    }

    /**
     * What a policy sees, as in Apache Kafka: the keys that the request names, with their resulting values. Unchanged ones
     * are left out, except for brokers.
     */
    private static Map<String, @Nullable String> changed(
            ConfigResource resource, Set<String> named, Map<String, String> before, Map<String, String> after) {
        Map<String, @Nullable String> changed = new HashMap<>();
        for (String key : named) {
            if (resource.type() == ConfigResource.Type.BROKER || !Objects.equals(before.get(key), after.get(key))) {
                changed.put(key, after.get(key));
            }
        }
        return changed;
    }

    /** A limit of 0 for every address would also lock out the administrator who could undo it. */
    private static void rejectLockout(
            CommandContext context, DraftBatch draftBatch, ConfigResource broker, Map<String, String> after)
            throws ItemRejectedException {
        Map<String, String> effective = new HashMap<>(context.settings().staticConfigs());
        if (!broker.name().isEmpty()) {
            effective.putAll(draftBatch.image().configsOf(ConfigResource.brokerDefault()));
        }
        effective.putAll(after);
        Optional<String> lockout = AddressLimit.lockout(effective);
        if (lockout.isPresent()) {
            throw ConfigRules.invalid(lockout.get());
        }
    }

    private static void requireExists(CommandContext context, ConfigResource resource) throws ItemRejectedException {
        switch (resource.type()) {
            case TOPIC -> {
                if (resource.name().isEmpty()) {
                    throw new ItemRejectedException(ErrorCode.INVALID_REQUEST, "A topic resource must have a name.");
                }
                if (context.image().topic(resource.name()).isEmpty()) {
                    throw new ItemRejectedException(
                            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + resource.name() + "' does not exist.");
                }
            }
            case BROKER -> {
                if (!resource.name().isEmpty() && !resource.name().matches("\\d{1,9}")) {
                    throw new ItemRejectedException(
                            ErrorCode.INVALID_REQUEST,
                            "The name of a broker resource must be a broker id, not '" + resource.name() + "'.");
                }
                if (!resource.name().isEmpty()
                        && !context.image().brokers().containsKey(Integer.parseInt(resource.name()))) {
                    throw new ItemRejectedException(
                            ErrorCode.INVALID_REQUEST, "There is no broker " + resource.name() + " in this cluster.");
                }
            }
            case GROUP, CLIENT_METRICS -> { // Groups and subscriptions may be configured before they exist.
                if (resource.name().isEmpty()) {
                    throw new ItemRejectedException(
                            ErrorCode.INVALID_REQUEST,
                            resource.type() == ConfigResource.Type.GROUP
                                    ? "Default group resources are not allowed: name a group."
                                    : "Subscription name can't be empty.");
                }
            }
        }
    }

    private static void apply(
            CommandContext context, ConfigResource resource, Operation operation, Map<String, String> configs)
            throws ItemRejectedException {
        String name = operation.key();
        if (operation.kind() == Kind.DELETE) {
            configs.remove(name);
            return;
        }
        ConfigKey<?> key = switch (resource.type()) {
            case TOPIC -> ConfigRules.topicKey(name);
            case GROUP -> ConfigRules.key("group", name, PerGroupKeys.all());
            case CLIENT_METRICS -> ConfigRules.key("client metrics", name, ClientMetricsKeys.all());
            case BROKER -> ConfigRules.brokerKey(name);
        };
        // What is subtracted need not be valid: it is simply not in the list.
        @Nullable String given = operation.value();
        String value = operation.kind() == Kind.SUBTRACT
                        && given != null
                        && key.problem(given).isPresent()
                ? given
                : ConfigRules.normalize(key, given);
        if (operation.kind() == Kind.SET) {
            configs.put(name, value);
            return;
        }
        if (key.type() != ConfigType.LIST) {
            throw ConfigRules.invalid("Can't %s to key %s because its type is not LIST: it is not a list, so use SET."
                    .formatted(operation.kind(), name));
        }
        Set<String> items = new LinkedHashSet<>(ValueRule.parts(currentListValue(context, resource, key, configs)));
        if (operation.kind() == Kind.APPEND) {
            items.addAll(ValueRule.parts(value));
        } else {
            ValueRule.parts(value).forEach(items::remove);
        }
        configs.put(name, ConfigRules.normalize(key, String.join(",", items)));
    }

    /** The list value that APPEND and SUBTRACT start from. */
    private static String currentListValue(
            CommandContext context, ConfigResource resource, ConfigKey<?> key, Map<String, String> configs) {
        @Nullable String own = configs.get(key.name());
        if (own != null) {
            return own;
        }
        @Nullable ResourceKey<?> topicKey = TopicKeys.all().get(key.name());
        return resource.type() == ConfigResource.Type.TOPIC && topicKey != null
                ? context.configs()
                        .effectiveCandidate(resource.name(), topicKey)
                        .text()
                : String.valueOf(context.settings().staticConfigs().getOrDefault(key.name(), key.defaultText()));
    }
}
