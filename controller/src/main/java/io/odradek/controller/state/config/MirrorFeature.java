package io.odradek.controller.state.config;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.GatedFeature;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.BrokerFeature;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rules of the feature {@code mirror.version}. A broker of an earlier release would accept writes to a mirror topic, or at
 * level 2 to a fenced one.
 */
public final class MirrorFeature {
    private static final int NAMES_SHOWN = 5;

    private MirrorFeature() {}

    /** The record that raises the feature for a new mirror, as far as the nodes allow. */
    public static List<MetadataRecord> require(CommandContext context) throws ItemRejectedException {
        List<MetadataRecord> records = raiseIfPossible(context);
        if (!records.isEmpty() || GatedFeature.MIRRORING.isEnabled(context.image())) {
            return records;
        }
        validateUpdate(context, 1);
        return List.of(ImageRecords.feature(MirrorImage.FEATURE, 1));
    }

    /** The record that enables topic owners; none if they are enabled, or some node lacks them. */
    public static List<MetadataRecord> raiseIfPossible(CommandContext context) {
        return GatedFeature.TOPIC_OWNERS.isEnabled(context.image())
                        || obstacleToOwners(context).isPresent()
                ? List.of()
                : List.of(ImageRecords.feature(MirrorImage.FEATURE, GatedFeature.TOPIC_OWNERS.level()));
    }

    /** Why level 2 cannot be set now. */
    public static Optional<String> obstacleToOwners(CommandContext context) {
        return SchemaValidationFeature.obstacleToRaising(
                context, BrokerFeature.TOPIC_OWNERS, GatedFeature.TOPIC_OWNERS);
    }

    /** The records of an operator's change. A lower level forgets the owners. */
    static List<MetadataRecord> update(CommandContext context, int level) throws ItemRejectedException {
        validateUpdate(context, level);
        List<MetadataRecord> records = new ArrayList<>();
        if (level < GatedFeature.TOPIC_OWNERS.level()) {
            new TreeSet<>(context.image().mirrors().owners().keySet())
                    .forEach(id -> records.add(MirrorRecords.owner(id, null)));
        }
        records.add(ImageRecords.feature(MirrorImage.FEATURE, level));
        return records;
    }

    private static void validateUpdate(CommandContext context, int level) throws ItemRejectedException {
        Optional<String> obstacle;
        if (level < context.image().features().getOrDefault(MirrorImage.FEATURE, 0)) {
            obstacle = obstacleToLowering(context.image());
        } else if (level == GatedFeature.TOPIC_OWNERS.level()) {
            obstacle = obstacleToOwners(context);
        } else {
            obstacle =
                    SchemaValidationFeature.obstacleToRaising(context, BrokerFeature.MIRRORING, GatedFeature.MIRRORING);
        }
        if (obstacle.isPresent()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    "%s cannot be set to %d. %s".formatted(MirrorImage.FEATURE, level, obstacle.get()));
        }
    }

    private static Optional<String> obstacleToLowering(ClusterImage image) {
        Set<String> mirrors = new TreeSet<>(image.mirrors().mirrors().keySet());
        if (!mirrors.isEmpty()) {
            return Optional.of("Delete the mirrors %s first.".formatted(mirrors));
        }
        List<String> fenced = image.mirrors().owners().keySet().stream()
                .filter(new TopicOwners(image)::isFenced)
                .flatMap(id -> image.topic(id).stream())
                .map(TopicImage::name)
                .sorted()
                .limit(NAMES_SHOWN)
                .toList();
        return Optional.of(
                        "Another cluster owns topics such as %s: delete them, or run kafka-cluster-mirrors.sh --reclaim."
                                .formatted(fenced))
                .filter(_ -> !fenced.isEmpty());
    }

    /** The error is one that brokers of every release treat as fatal. */
    public static void validateRegistration(ClusterImage image, BrokerImage broker) throws ItemRejectedException {
        require(image, broker, BrokerFeature.MIRRORING, GatedFeature.MIRRORING);
        require(image, broker, BrokerFeature.TOPIC_OWNERS, GatedFeature.TOPIC_OWNERS);
    }

    private static void require(ClusterImage image, BrokerImage broker, BrokerFeature support, GatedFeature feature)
            throws ItemRejectedException {
        if (!broker.supports(support) && feature.isEnabled(image)) {
            throw new ItemRejectedException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Broker %d runs a release without %s, which this cluster uses. Upgrade it. To downgrade the cluster, first stop and delete all mirrors, and run kafka-features.sh disable --feature %s."
                            .formatted(broker.id(), feature.description(), MirrorImage.FEATURE));
        }
    }
}
