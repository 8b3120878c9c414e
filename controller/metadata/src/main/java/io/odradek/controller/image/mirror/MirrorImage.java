package io.odradek.controller.image.mirror;

import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.MirrorSecrets;
import io.odradek.wire.control.mirror.TopicOwnership;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The cluster mirrors in the metadata image. Immutable.
 *
 * @param secrets by mirror; kept apart, because copies of the metadata omit them
 * @param acls the mirror that created each ACL
 * @param topics includes the stopped ones, until they or their mirror are deleted
 * @param owners by topic; they outlast the mirrors. See {@code TopicOwners}
 */
public record MirrorImage(
        PMap<String, MirrorRecord> mirrors,
        PMap<String, MirrorSecrets> secrets,
        PMap<UUID, String> acls,
        PMap<UUID, MirrorTopic> topics,
        PMap<UUID, TopicOwnership> owners) {

    public static final MirrorImage EMPTY =
            new MirrorImage(HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    /** An image without owners. */
    public MirrorImage(
            PMap<String, MirrorRecord> mirrors,
            PMap<String, MirrorSecrets> secrets,
            PMap<UUID, String> acls,
            PMap<UUID, MirrorTopic> topics) {
        this(mirrors, secrets, acls, topics, HashTreePMap.empty());
    }

    public @Nullable MirrorTopic topic(UUID id) {
        return topics.isEmpty() ? null : topics.get(id);
    }

    /** In the order of their ids. */
    public List<MirrorTopic> topicsOf(String mirror) {
        return topics.values().stream()
                .filter(topic -> topic.mirror().equals(mirror))
                .sorted(Comparator.comparing(MirrorTopic::id))
                .toList();
    }

    /** The topic if only its mirror may write to it; otherwise null. */
    public @Nullable MirrorTopic readOnly(UUID id) {
        @Nullable MirrorTopic topic = topic(id);
        return topic == null || topic.phase() == MirrorPhase.STOPPED ? null : topic;
    }

    /** With the sensitive ones; empty if there is no such mirror. */
    public Map<String, String> configsOf(String mirror) {
        Map<String, String> configs = new TreeMap<>(
                mirrors.getOrDefault(mirror, MirrorRecord.getDefaultInstance()).getConfigsMap());
        configs.putAll(
                secrets.getOrDefault(mirror, MirrorSecrets.getDefaultInstance()).getConfigsMap());
        return configs;
    }

    /** Whether a failover would end the topic at its checkpoint, or is doing so. */
    public boolean endsAtCheckpoint(MirrorTopic topic) {
        return topic.isRunning()
                ? !topic.record().getOutsideCut()
                        && mirrors.getOrDefault(topic.mirror(), MirrorRecord.getDefaultInstance())
                                .getHasCut()
                : topic.record().getEndsAtCheckpoint();
    }

    /**
     * The offset from which a partition's records may still be discarded or aborted by a failover or failback, so that they
     * must not be compacted or uploaded. {@code Long.MAX_VALUE} for an ordinary partition.
     */
    public long settledOffset(UUID topicId, int partition) {
        @Nullable MirrorTopic topic = readOnly(topicId);
        if (topic == null) {
            return Long.MAX_VALUE;
        }
        MirrorPartitionRecord state = topic.partition(partition);
        if (state.hasRejoin()) {
            return state.getRejoin().getStableOffset();
        }
        return endsAtCheckpoint(topic)
                ? MirrorTopic.at(topic.checkpoint().getStableOffsetsList(), partition)
                : Long.MAX_VALUE;
    }

    /** Whether a failover or failback has given up the partition's record at {@code offset}. */
    public boolean discards(UUID topicId, int partition, long offset) {
        @Nullable MirrorTopic topic = topic(topicId);
        return topic != null
                && topic.partition(partition).getDiscardedFrom() <= offset
                && topic.partition(partition).getDiscardedTo() > offset;
    }

    /** A checksum of a mirror's running topics, their checkpoints and their claims. A command that builds on them is fenced by it. */
    public long checkpointBasis(String mirror) {
        var checksum = new CRC32C();
        for (MirrorTopic topic : topicsOf(mirror)) {
            if (topic.isRunning()) {
                checksum.update(topic.ref().toByteArray());
                checksum.update(topic.checkpoint().toByteArray());
                checksum.update(topic.record().getClaim().toByteArray());
            }
        }
        return checksum.getValue();
    }

    /** The ids of the topics whose state differs in {@code other}. */
    public Set<UUID> changedTopics(MirrorImage other) {
        Set<UUID> changed = new TreeSet<>(topics.keySet());
        changed.addAll(other.topics.keySet());
        changed.addAll(owners.keySet());
        changed.addAll(other.owners.keySet());
        changed.removeIf(id -> Objects.equals(topics.get(id), other.topics.get(id))
                && Objects.equals(owners.get(id), other.owners.get(id))
                && Objects.equals(mirrorOf(id), other.mirrorOf(id)));
        return changed;
    }

    private @Nullable MirrorRecord mirrorOf(UUID topicId) {
        @Nullable MirrorTopic topic = topics.get(topicId);
        return topic == null ? null : mirrors.get(topic.mirror());
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "MirrorImage" + new TreeSet<>(mirrors.keySet());
    }
}
