package io.odradek.controller.image;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.config.DeletedTopicKeys;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * The part of the metadata image that holds deleted and recently restored topics. Immutable.
 *
 * @param idsByName by every name under which a topic was deleted
 * @param purgedMs when each of the latest topics that were deleted for good was purged, in epoch milliseconds
 */
public record DeletedTopics(
        PMap<UUID, DeletedTopic> byId,
        PMap<String, PSet<UUID>> idsByName,
        PMap<UUID, Long> purgedMs,
        Defaults defaults) {

    public static final DeletedTopics EMPTY = new DeletedTopics(
            HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), new Defaults(0, OptionalLong.empty()));

    /** The oldest deletion first. */
    public static final Comparator<DeletedTopic> BY_AGE = Comparator.comparingLong(DeletedTopic::deletedMs)
            .thenComparingLong(DeletedTopic::deletionOffset)
            .thenComparing(DeletedTopic::id);

    /**
     * The values of {@code deleted.topic.retention.ms} that apply without a dynamic config.
     *
     * @param initialMs the value with which the cluster was created
     * @param controllerMs the static value of the active controller, which takes precedence
     */
    public record Defaults(long initialMs, OptionalLong controllerMs) {}

    /** The topic, if it is deleted and can be restored. */
    public Optional<DeletedTopic> retained(UUID id) {
        return Optional.ofNullable(byId.get(id)).filter(topic -> !topic.isRestored());
    }

    public Optional<DeletedTopic> retained(DeletedTopicAddress address) {
        return retained(address.id()).filter(topic -> topic.name().equals(address.name()));
    }

    /** All topics that can be restored, the oldest deletion first. */
    public List<DeletedTopic> allRetained() {
        return byId.values().stream()
                .filter(topic -> !topic.isRestored())
                .sorted(BY_AGE)
                .toList();
    }

    /** The deleted and restored topics that once had this name, the oldest deletion first. */
    public List<DeletedTopic> formerlyNamed(String name) {
        @Nullable PSet<UUID> ids = idsByName.get(name);
        return ids == null
                ? List.of()
                : ids.stream()
                        .map(id -> Objects.requireNonNull(byId.get(id)))
                        .sorted(BY_AGE)
                        .toList();
    }

    /** Whether the broker must keep its replica of that partition although the topic is deleted. */
    public boolean retainsReplica(UUID topicId, int partition, int brokerId) {
        return retained(topicId)
                .filter(topic -> topic.hadReplica(partition, brokerId))
                .isPresent();
    }

    DeletedTopics with(DeletedTopic topic) {
        DeletedTopics others = without(topic.id());
        PMap<String, PSet<UUID>> names = others.idsByName;
        for (String name : topic.names().toList()) {
            names = names.plus(
                    name, names.getOrDefault(name, HashTreePSet.empty()).plus(topic.id()));
        }
        return new DeletedTopics(others.byId.plus(topic.id(), topic), names, purgedMs, defaults);
    }

    DeletedTopics without(UUID id) {
        @Nullable DeletedTopic topic = byId.get(id);
        if (topic == null) {
            return this;
        }
        PMap<String, PSet<UUID>> names = idsByName;
        for (String name : topic.names().toList()) {
            PSet<UUID> ids = names.getOrDefault(name, HashTreePSet.empty()).minus(id);
            names = ids.isEmpty() ? names.minus(name) : names.plus(name, ids);
        }
        return new DeletedTopics(byId.minus(id), names, purgedMs, defaults);
    }

    DeletedTopics with(Defaults newDefaults) {
        return new DeletedTopics(byId, idsByName, purgedMs, newDefaults);
    }

    /** @param wallMs empty to forget the purge */
    DeletedTopics withPurge(UUID id, OptionalLong wallMs) {
        return new DeletedTopics(
                byId,
                idsByName,
                wallMs.isPresent() ? purgedMs.plus(id, wallMs.getAsLong()) : purgedMs.minus(id),
                defaults);
    }

    /**
     * Whether the metadata says that this topic was deleted for good, so that every copy must be erased. A mirror or a quorum
     * recovery may have brought its id back since.
     */
    public static boolean isPurged(ClusterImage image, UUID id) {
        DeletedTopics deleted = image.deletedTopics();
        return deleted.purgedMs.containsKey(id)
                && !deleted.byId.containsKey(id)
                && image.topic(id).isEmpty();
    }

    /** The topics that are {@linkplain #isPurged purged}. */
    public static Set<UUID> purged(ClusterImage image) {
        return image.deletedTopics().purgedMs.keySet().stream()
                .filter(id -> isPurged(image, id))
                .collect(Collectors.toSet());
    }

    /** The effective {@link DeletedTopicKeys#RETENTION_MS}, as every node can tell it from the metadata. */
    public static long retentionMs(ClusterImage image) {
        return retentionMs(image, image.deletedTopics().defaults().controllerMs());
    }

    /** @param controllerMs the static value of the active controller */
    public static long retentionMs(ClusterImage image, OptionalLong controllerMs) {
        return DeletedTopicKeys.retentionMsIn(image.configsOf(ConfigResource.brokerDefault()))
                .orElse(controllerMs.orElse(image.deletedTopics().defaults().initialMs()));
    }

    /**
     * Whether the topic was recently restored after it had another name. Clients count sequence numbers by name, so a producer
     * that the log knows may begin them again.
     */
    public boolean wasRenamed(UUID id, String name) {
        @Nullable DeletedTopic topic = byId.get(id);
        return topic != null && topic.names().anyMatch(former -> !former.equals(name));
    }
}
