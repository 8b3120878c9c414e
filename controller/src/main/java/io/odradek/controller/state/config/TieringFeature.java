package io.odradek.controller.state.config;

import io.odradek.config.TieredStorageKeys;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the feature {@code tiered.storage.version}. At level 1 every broker has an object store: one
 * without would serve a partition's local part as the whole log.
 */
public final class TieringFeature {

    private static final int NAMES_SHOWN = 5;
    private static final String SYSTEM_ENABLE = TieredStorageKeys.SYSTEM_ENABLE.name();

    private TieringFeature() {}

    /** Why the feature cannot be raised, naming the nodes; empty if it can. */
    static Optional<String> obstacleToRaising(CommandContext context) {
        ClusterImage image = context.image();
        List<Integer> brokers = image.brokers().values().stream()
                .filter(broker -> !image.tiering().isSupportedBy(broker))
                .map(BrokerImage::id)
                .sorted()
                .toList();
        if (image.brokers().isEmpty()) {
            return Optional.of("No broker is registered.");
        }
        return Optional.of(
                        "Brokers %s have no tiered storage: restart them with %s=true, or unregister those that are gone."
                                .formatted(brokers, SYSTEM_ENABLE))
                .filter(_ -> !brokers.isEmpty());
    }

    /**
     * Why the feature cannot be lowered; empty if it can.
     */
    static Optional<String> obstacleToLowering(ClusterImage image) {
        List<String> tiered =
                names(image.topicIds().keySet().stream().filter(topic -> TieredTopicRules.isTiered(image, topic)));
        if (!tiered.isEmpty()) {
            return Optional.of(
                    "Topics such as %s are tiered: set remote.storage.enable=false on them first.".formatted(tiered));
        }
        Set<UUID> withHeads = image.tiering().heads().keySet();
        List<String> recalled =
                names(withHeads.stream().flatMap(id -> image.topic(id).stream()).map(TopicImage::name));
        if (!recalled.isEmpty()) {
            return Optional.of(
                    "Topics such as %s still have records in the object store: wait until they are copied back."
                            .formatted(recalled));
        }
        List<String> deleted = names(withHeads.stream()
                .flatMap(id -> image.deletedTopics().retained(id).stream())
                .map(DeletedTopic::name));
        if (!deleted.isEmpty()) {
            return Optional.of("Deleted topics such as %s still have records in the object store: purge them first."
                    .formatted(deleted));
        }
        int tasks = image.tiering().purgeTasks().size();
        return tasks == 0
                ? Optional.empty()
                : Optional.of(
                        "%d directories of the object store have yet to be deleted, after %s and the next backup: try again later."
                                .formatted(tasks, TieredStorageKeys.DELETE_GRACE_MS.name()));
    }

    private static List<String> names(Stream<String> topics) {
        return topics.sorted().limit(NAMES_SHOWN).toList();
    }

    /** The records for an operator's change of the level. */
    static List<MetadataRecord> update(CommandContext context, int level) throws ItemRejectedException {
        Optional<String> obstacle = level == 0 ? obstacleToLowering(context.image()) : obstacleToRaising(context);
        if (obstacle.isPresent()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    "%s cannot be set to %d. %s".formatted(TieringImage.FEATURE, level, obstacle.get()));
        }
        return level == 0
                ? TieringRecords.disable(context.image().tiering())
                : TieringRecords.enable(context.nextOffset());
    }

    /** The broker treats the error as fatal. */
    public static void validateRegistration(ClusterImage image, int brokerId, boolean supported)
            throws ItemRejectedException {
        if (!supported && FeatureLevels.hasTieredStorage(image)) {
            throw new ItemRejectedException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Broker %d has no tiered storage, but the cluster is at %s=%d. Start it with %s=true and the cluster's object store. To do without one, first switch off or delete all tiered topics, and run kafka-features.sh disable --feature %s."
                            .formatted(
                                    brokerId,
                                    TieringImage.FEATURE,
                                    TieringImage.LEVEL,
                                    SYSTEM_ENABLE,
                                    TieringImage.FEATURE));
        }
    }

    /** Records whether a registration has an object store. */
    public static List<MetadataRecord> onRegistration(
            ClusterImage image, int brokerId, long brokerEpoch, boolean supported) {
        @Nullable Long epoch = supported ? Long.valueOf(brokerEpoch) : null;
        return Objects.equals(epoch, image.tiering().supportingBrokers().get(brokerId))
                ? List.of()
                : List.of(TieringRecords.support(brokerId, epoch));
    }

    public static List<MetadataRecord> onUnregistration(ClusterImage image, int brokerId) {
        List<MetadataRecord> records = new ArrayList<>(onRegistration(image, brokerId, -1, false));
        if (image.tiering().verifications().containsKey(brokerId)) {
            records.add(TieringRecords.verification(brokerId, null));
        }
        return records;
    }
}
