package io.odradek.controller.state.config;

import io.odradek.config.SchemaValidationKeys;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.GatedFeature;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.SchemaValidationLevel;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.BrokerFeature;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules of validated topics and of {@link SchemaValidationLevel}. A broker of an earlier release would ignore the
 * configs and accept every record, so it and a validated topic exclude each other.
 */
public final class SchemaValidationFeature {
    private static final String FEATURE = SchemaValidationLevel.FEATURE;
    private static final int NAMES_SHOWN = 5;

    private SchemaValidationFeature() {}

    /**
     * Validates a topic's resulting configs, and returns the record that raises the feature if it is the first validated one.
     *
     * @param image includes the earlier items of the request
     */
    static List<MetadataRecord> validateTopic(
            CommandContext context, ClusterImage image, String topic, Map<String, String> configs)
            throws ItemRejectedException {
        requireConsistent(SchemaValidationKeys.KEY, configs);
        requireConsistent(SchemaValidationKeys.VALUE, configs);
        String mode = SchemaValidationKeys.MODE.name();
        boolean audit = SchemaValidationKeys.isAudit(configs);
        if (!SchemaValidationKeys.isEnabled(configs)) {
            if (audit) {
                throw ConfigRules.invalid("%s=audit would check nothing in topic '%s'. Also set %s=true, or remove %s."
                        .formatted(mode, topic, SchemaValidationKeys.VALUE.id().name(), mode));
            }
            return List.of();
        }
        if (!SchemaValidationKeys.appliesTo(topic)) {
            throw ConfigRules.invalid(
                    "Topic '%s' cannot have schema validation: _schemas and topics whose names begin with __ are internal."
                            .formatted(topic));
        }
        if (!audit && TopicKeys.DEAD_LETTER_QUEUE_ENABLE.key().in(configs)) {
            throw ConfigRules.invalid(
                    "Topic '%s' cannot both enforce schemas and have %s=true: a rejected dead-letter record would block its share group. Set %s=audit."
                            .formatted(topic, TopicKeys.DEAD_LETTER_QUEUE_ENABLE.name(), mode));
        }
        if (SchemaValidationLevel.isEnabled(image)) {
            return List.of();
        }
        Optional<String> obstacle = obstacleToRaising(context);
        if (obstacle.isPresent()) {
            throw ConfigRules.invalid(
                    "Topic '%s' cannot have schema validation yet. %s".formatted(topic, obstacle.get()));
        }
        return List.of(ImageRecords.feature(FEATURE, SchemaValidationLevel.LEVEL));
    }

    private static void requireConsistent(SchemaValidationKeys.Part part, Map<String, String> configs)
            throws ItemRejectedException {
        if (part.payload().in(configs)
                && configs.containsKey(part.id().name())
                && !part.id().in(configs)) {
            throw ConfigRules.invalid("%s=true contradicts %s=false: a payload is checked against the schema of its id."
                    .formatted(part.payload().name(), part.id().name()));
        }
    }

    private static Optional<String> obstacleToRaising(CommandContext context) {
        return obstacleToRaising(context, BrokerFeature.SCHEMA_VALIDATION, GatedFeature.SCHEMA_VALIDATION);
    }

    /** Names the nodes that lack the feature; empty if there are none. */
    static Optional<String> obstacleToRaising(CommandContext context, BrokerFeature ofBrokers, GatedFeature feature) {
        List<Integer> brokers = context.image().brokersWithout(ofBrokers);
        if (!brokers.isEmpty()) {
            return Optional.of(
                    "Brokers %s run a release that would ignore it: upgrade them, or unregister those that are gone."
                            .formatted(brokers));
        }
        List<Integer> controllers = TieringFeature.controllersBelow(context, feature.controllerLevel());
        return controllers.isEmpty()
                ? Optional.empty()
                : Optional.of("Controllers %s are unreachable, or run an earlier release: start them on this release."
                        .formatted(controllers));
    }

    private static Stream<String> validatedTopics(ClusterImage image) {
        return image.configs().entrySet().stream()
                .filter(entry -> entry.getKey().type() == ConfigResource.Type.TOPIC
                        && SchemaValidationKeys.isEnabled(entry.getValue()))
                .map(entry -> entry.getKey().name());
    }

    /** Validates an operator's change of the level. */
    static void validateUpdate(CommandContext context, int level) throws ItemRejectedException {
        List<String> validated =
                validatedTopics(context.image()).sorted().limit(NAMES_SHOWN).toList();
        Optional<String> obstacle = level > 0
                ? obstacleToRaising(context)
                : Optional.of("Topics such as %s have schema validation: switch it off first.".formatted(validated))
                        .filter(_ -> !validated.isEmpty());
        if (obstacle.isPresent()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    "%s cannot be set to %d. %s".formatted(FEATURE, level, obstacle.get()));
        }
    }

    /** The error is one that brokers of every release treat as fatal. */
    public static void validateRegistration(ClusterImage image, BrokerImage broker) throws ItemRejectedException {
        if (!broker.supports(BrokerFeature.SCHEMA_VALIDATION)
                && (SchemaValidationLevel.isEnabled(image) || hasValidatedTopic(image))) {
            throw new ItemRejectedException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Broker %d runs a release without schema validation, which this cluster uses. Upgrade it. To downgrade the cluster, first switch off validation on all topics, and run kafka-features.sh disable --feature %s."
                            .formatted(broker.id(), FEATURE));
        }
    }

    /** An import can bring validated topics without the feature, so the first registration raises it. */
    public static List<MetadataRecord> onRegistration(ClusterImage image) {
        return !SchemaValidationLevel.isEnabled(image) && hasValidatedTopic(image)
                ? List.of(ImageRecords.feature(FEATURE, SchemaValidationLevel.LEVEL))
                : List.of();
    }

    private static boolean hasValidatedTopic(ClusterImage image) {
        return validatedTopics(image).findAny().isPresent();
    }
}
