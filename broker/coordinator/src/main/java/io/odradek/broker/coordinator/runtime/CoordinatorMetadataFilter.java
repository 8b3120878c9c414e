package io.odradek.broker.coordinator.runtime;

import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageDelta.Kind;
import io.odradek.controller.image.ImageDelta.PartitionDelta;
import io.odradek.controller.image.ImageDelta.TopicDelta;
import io.odradek.controller.image.owner.TopicOwners;
import java.util.UUID;

/**
 * Selects the metadata changes that may affect a coordinator: created, deleted and purged topics, added or reassigned
 * partitions, racks, features, owners, and group and broker configs. Leader and ISR changes are ignored, except while a topic belongs to
 * a mirror: a new leader epoch may then rewind its log.
 */
final class CoordinatorMetadataFilter {
    private CoordinatorMetadataFilter() {}

    static boolean isRelevant(ImageDelta delta) {
        return delta.configs().stream()
                        .anyMatch(r -> r.type() == ConfigResource.Type.GROUP || r.type() == ConfigResource.Type.BROKER)
                || delta.topics().values().stream().anyMatch(CoordinatorMetadataFilter::affectsCoordinators)
                || delta.topics().keySet().stream()
                        .anyMatch(id -> delta.after().mirrors().topic(id) != null)
                || delta.mirrorTopics().stream()
                        .anyMatch(id -> delta.after().mirrors().topic(id) == null)
                || delta.featuresChanged()
                || delta.mirrorTopics().stream().anyMatch(id -> ownerChanged(delta, id))
                || delta.endsRetention()
                || !delta.before()
                        .deletedTopics()
                        .defaults()
                        .equals(delta.after().deletedTopics().defaults())
                || delta.brokers().stream().anyMatch(id -> rackChanged(delta, id));
    }

    private static boolean affectsCoordinators(TopicDelta topic) {
        return topic.kind() != Kind.CHANGED || topic.partitions().stream().anyMatch(PartitionDelta::changesReplicas);
    }

    private static boolean ownerChanged(ImageDelta delta, UUID topicId) {
        return !new TopicOwners(delta.before()).of(topicId).equals(new TopicOwners(delta.after()).of(topicId));
    }

    private static boolean rackChanged(ImageDelta delta, int broker) {
        return !delta.before().rackOf(broker).equals(delta.after().rackOf(broker));
    }
}
