package io.odradek.controller.state.config;

import io.odradek.config.RackKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.GatedFeature;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.BrokerFeature;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The rules of the feature {@code rack.rules.version}. Nodes of an earlier release would ignore the {@link RackKeys#RULES}. */
public final class RackRulesFeature {
    private static final GatedFeature FEATURE = GatedFeature.RACK_RULES;

    private RackRulesFeature() {}

    /** The records that make these rules the cluster's defaults, and raise the feature. */
    public static List<MetadataRecord> asDefaults(Map<String, String> rules) {
        List<MetadataRecord> records = new ArrayList<>();
        if (!rules.isEmpty()) {
            records.add(ImageRecords.feature(FEATURE.feature(), 1));
            rules.forEach((key, value) -> records.add(ImageRecords.config(ConfigResource.brokerDefault(), key, value)));
        }
        return records;
    }

    /** Validates the new configs of a topic or the cluster, and returns the record that raises the feature for the first rule. */
    public static List<MetadataRecord> validate(
            CommandContext context, ClusterImage image, ConfigResource resource, Map<String, String> configs)
            throws ItemRejectedException {
        if (!RackKeys.anyIn(configs)) {
            return List.of();
        }
        requireRacksExist(image, image.configsOf(resource), configs);
        if (FEATURE.isEnabled(image)) {
            return List.of();
        }
        Optional<String> obstacle = obstacleToRaising(context);
        if (obstacle.isPresent()) {
            throw ConfigRules.invalid(
                    "The cluster cannot have min.insync.racks or leaders.preference yet. " + obstacle.get());
        }
        return List.of(ImageRecords.feature(FEATURE.feature(), 1));
    }

    /** Only a changed value is checked, so that the loss of a rack does not block other changes. */
    private static void requireRacksExist(ClusterImage image, Map<String, String> before, Map<String, String> after)
            throws ItemRejectedException {
        Set<String> racks = image.brokers().values().stream()
                .map(BrokerImage::rack)
                .filter(rack -> !rack.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        int minRacks = RackKeys.MIN_INSYNC.in(after);
        if (hasChanged(RackKeys.MIN_INSYNC, before, after) && minRacks > Math.max(1, racks.size())) {
            throw ConfigRules.invalid(
                    "min.insync.racks=%d would block all writes with acks=all: the brokers' values of broker.rack are %s."
                            .formatted(minRacks, racks));
        }
        if (hasChanged(RackKeys.LEADERS, before, after)
                && !racks.containsAll(RackKeys.LEADERS.in(after).racks())) {
            throw ConfigRules.invalid(
                    "leaders.preference=%s names a rack without brokers: their values of broker.rack are %s."
                            .formatted(RackKeys.LEADERS.in(after), racks));
        }
    }

    private static boolean hasChanged(ConfigKey<?> key, Map<String, String> before, Map<String, String> after) {
        return !Objects.equals(before.get(key.name()), after.get(key.name()));
    }

    /** Why the feature cannot be raised now. */
    public static Optional<String> obstacleToRaising(CommandContext context) {
        return SchemaValidationFeature.obstacleToRaising(context, BrokerFeature.RACK_RULES, FEATURE);
    }

    static void validateUpdate(CommandContext context, int level) throws ItemRejectedException {
        Optional<String> obstacle = level > 0
                ? obstacleToRaising(context)
                : context.image().configs().entrySet().stream()
                        .filter(entry -> RackKeys.anyIn(entry.getValue()))
                        .map(
                                entry -> entry.getKey().type() == ConfigResource.Type.TOPIC
                                        ? "topic '" + entry.getKey().name() + "'"
                                        : "every server.properties, restart those nodes, and remove them from the cluster's defaults")
                        .sorted()
                        .findFirst()
                        .map(user -> "First remove the rack rules from " + user + ".");
        if (obstacle.isPresent()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    "%s cannot be set to %d. %s".formatted(FEATURE.feature(), level, obstacle.get()));
        }
    }

    /** The error is one that brokers of every release treat as fatal. */
    public static void validateRegistration(ClusterImage image, BrokerImage broker) throws ItemRejectedException {
        if (!broker.supports(BrokerFeature.RACK_RULES) && FEATURE.isEnabled(image)) {
            throw new ItemRejectedException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Broker %d runs a release without min.insync.racks and leaders.preference, which this cluster uses. Upgrade it. To downgrade the cluster, first remove these configs, and run kafka-features.sh disable --feature %s."
                            .formatted(broker.id(), FEATURE.feature()));
        }
    }
}
