package io.odradek.sim.mixed.model;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.model.FeatureCoverage.TopicState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The facts that the checkers share: the metadata that each broker had, and the records that producers sent. */
public final class ClusterModel {
    /** Of the names of all topics of the mixed workload. */
    public static final String TOPIC_PREFIX = "mixed";

    private final double clockDrift;
    private final FeatureCoverage coverage = new FeatureCoverage();
    private final BrokerTimeline<ClusterImage> images = new BrokerTimeline<>();
    private final Map<Integer, ClusterImage> currentImages = new HashMap<>();
    private final Map<UUID, TopicModel> topics = new HashMap<>();
    private final Map<PartitionKey, PartitionModel> partitions = new LinkedHashMap<>();
    private final List<SentRecord> sent = new ArrayList<>();
    private final Map<Integer, List<SentRecord>> sentByKey = new HashMap<>();
    private final Map<Integer, Long> acknowledgedMs = new HashMap<>();
    private final List<Consumer<PartitionModel>> deletionListeners = new ArrayList<>();
    private ClusterImage latest = ClusterImage.EMPTY;

    /** @param clockDrift the fraction by which a broker's clock may run fast or slow */
    public ClusterModel(double clockDrift) {
        this.clockDrift = clockDrift;
    }

    public FeatureCoverage coverage() {
        return coverage;
    }

    /** The newest metadata that any broker has applied. */
    public ClusterImage latest() {
        return latest;
    }

    public void metadataApplied(int broker, ClusterImage image, long nowMs) {
        ClusterImage previous = Objects.requireNonNullElse(currentImages.put(broker, image), ClusterImage.EMPTY);
        images.set(broker, nowMs, image);
        for (TopicImage topic : mixedTopics(image)) {
            TopicModel model = topics.computeIfAbsent(
                    topic.id(),
                    _ -> new TopicModel(topic.name(), topic.partitions().size()));
            if (previous.topic(topic.id()).isEmpty() || configChanged(topic, previous, image)) {
                model.policies.set(broker, nowMs, TopicPolicy.of(image.configsOf(ConfigResource.topic(topic.name()))));
            }
        }
        if (image.offset() > latest.offset()) {
            mixedTopics(latest).forEach(topic -> observeChanges(topic, image, nowMs));
            observeRestoresAndPurges(image, nowMs);
            latest = image;
        }
    }

    private void observeChanges(TopicImage topic, ClusterImage next, long nowMs) {
        for (PartitionImage before : topic.partitions()) {
            PartitionModel partition = partition(new PartitionKey(topic.id(), before.partition()));
            PartitionImage after =
                    next.partition(topic.id(), before.partition()).orElse(null);
            if (after == null) {
                observeDeletion(partition, before, nowMs);
                continue;
            }
            if (before.addingReplicas().stream()
                    .anyMatch(id -> after.isr().contains(id) && !before.isr().contains(id))) {
                partition.observe(Feature.REASSIGNMENT, nowMs);
            }
            if (after.leader() >= 0
                    && after.isReplica(before.leader())
                    && !after.isr().contains(before.leader())) {
                partition.observe(Feature.FAILOVER, nowMs);
            }
            if (configChanged(topic, latest, next)) {
                partition.observe(Feature.CONFIG_CHANGES, nowMs);
            }
            if (latest.tiering().head(topic.id(), before.partition()) != null
                    && next.tiering().head(topic.id(), before.partition()) == null
                    && !TopicPolicy.of(latest.configsOf(ConfigResource.topic(topic.name())))
                            .discardsRemoteLog()) {
                partition.observe(Feature.RECALL, nowMs);
            }
        }
    }

    private void observeRestoresAndPurges(ClusterImage next, long nowMs) {
        for (TopicImage topic : mixedTopics(next)) {
            TopicModel model = Objects.requireNonNull(topics.get(topic.id()));
            if (model.isDeleted()) {
                model.markRestored();
                topic.partitions()
                        .forEach(one -> observe(new PartitionKey(topic.id(), one.partition()), Feature.RESTORE, nowMs));
            }
        }
        for (DeletedTopic topic : latest.deletedTopics().allRetained()) {
            if (topics.containsKey(topic.id()) && !next.deletedTopics().byId().containsKey(topic.id())) {
                // A purge must leave the offsets, state and files of the name's other topics alone.
                String name = partition(new PartitionKey(topic.id(), 0)).topic.name;
                partitions.values().stream()
                        .filter(partition -> partition.topic.name.equals(name))
                        .forEach(partition -> partition.observe(Feature.PURGE, nowMs));
            }
        }
    }

    /** Whether the topic has been deleted, even if it was restored since. */
    public boolean wasEverDeleted(PartitionKey key) {
        return partition(key).topic.wasEverDeleted();
    }

    private void observeDeletion(PartitionModel partition, PartitionImage last, long nowMs) {
        partition.topic.markDeleted();
        partition.observe(Feature.RECREATION, nowMs);
        countIf(
                TopicState.OPEN_TRANSACTION,
                partition.records.values().stream()
                        .anyMatch(record -> record.transaction().isOpen()));
        countIf(TopicState.REASSIGNMENT, !last.addingReplicas().isEmpty());
        countIf(TopicState.SHARE_STATE, partition.recentlyObserved(Feature.SHARE_GROUPS, nowMs));
        countIf(TopicState.FETCH_SESSION, partition.recentlyObserved(Feature.FETCH_SESSIONS, nowMs));
        countIf(TopicState.CHANGED_CONFIG, partition.recentlyObserved(Feature.CONFIG_CHANGES, nowMs));
        countIf(
                TopicState.ACL,
                latest.access().acls().values().stream()
                        .anyMatch(acl -> acl.resourceName().equals(partition.topic.name)));
        deletionListeners.forEach(listener -> listener.accept(partition));
    }

    void countIf(TopicState state, boolean present) {
        if (present) {
            coverage.deletedWith(state);
        }
    }

    void onDeletion(Consumer<PartitionModel> listener) {
        deletionListeners.add(listener);
    }

    private static boolean configChanged(TopicImage topic, ClusterImage before, ClusterImage after) {
        ConfigResource resource = ConfigResource.topic(topic.name());
        return !before.configsOf(resource).equals(after.configsOf(resource));
    }

    private static List<TopicImage> mixedTopics(ClusterImage image) {
        return image.topics().values().stream()
                .filter(topic -> topic.name().startsWith(TOPIC_PREFIX))
                .toList();
    }

    /** The partition that a request by topic name reached; empty if the name had no single id during the request. */
    public Optional<PartitionKey> resolve(SimPartition address, RoundTrip trip) {
        List<Optional<UUID>> ids = images(trip).stream()
                .map(image -> image.topic(address.topic()).map(TopicImage::id))
                .distinct()
                .toList();
        return ids.size() == 1 ? ids.getFirst().map(id -> new PartitionKey(id, address.partition())) : Optional.empty();
    }

    public SimPartition address(PartitionKey key) {
        return partition(key).address;
    }

    /** Registers the record that {@code withId} makes for the next id. */
    public SentRecord send(IntFunction<SentRecord> withId) {
        SentRecord record = withId.apply(sent.size());
        sent.add(record);
        sentByKey.computeIfAbsent(record.key(), _ -> new ArrayList<>()).add(record);
        return record;
    }

    public void acknowledged(PartitionKey key, long baseOffset, List<SentRecord> batch, long nowMs) {
        PartitionModel partition = partition(key);
        long offset = baseOffset;
        for (SentRecord record : batch) {
            partition.put(offset++, record);
            acknowledgedMs.put(record.id(), nowMs);
        }
        if (batch.getFirst().transaction().isOpen()) {
            partition.observe(Feature.TRANSACTIONS, nowMs);
        }
        if (key.partition() >= partition.topic.initialPartitions) {
            partition.observe(Feature.ADDED_PARTITIONS, nowMs);
        }
    }

    /** Whether the topic id has ever belonged to this workload. */
    public boolean knows(PartitionKey key) {
        return topics.containsKey(key.topicId());
    }

    public void uploaded(PartitionKey key, long endOffset, long nowMs) {
        PartitionModel partition = partition(key);
        partition.uploadedEnd = Math.max(partition.uploadedEnd, endOffset);
        partition.observe(Feature.UPLOAD, nowMs);
    }

    public void servesLocallyFrom(PartitionKey key, int broker, long offset) {
        partition(key).localStarts.put(broker, offset);
    }

    /** The highest log start offset observed. */
    public long logStart(PartitionKey key) {
        return partition(key).logStart();
    }

    /** The known offsets that have not been deleted, in order. */
    public List<Long> retainedOffsets(PartitionKey key) {
        PartitionModel partition = partition(key);
        return List.copyOf(partition.records.tailMap(partition.logStart()).keySet());
    }

    public void observe(PartitionKey key, Feature feature, long nowMs) {
        partition(key).observe(feature, nowMs);
    }

    public boolean hadEffectSince(PartitionKey key, Feature feature, long sinceMs) {
        return partition(key).observedSince(feature, sinceMs);
    }

    /** Empty if no producer sent such a record. */
    Optional<SentRecord> identify(LogRecord record) {
        int id = SentRecord.idOf(record);
        return id >= 0 && id < sent.size() && sent.get(id).hasContentOf(record)
                ? Optional.of(sent.get(id))
                : Optional.empty();
    }

    boolean wasAcknowledgedBefore(SentRecord record, long ms) {
        return acknowledgedMs.getOrDefault(record.id(), Long.MAX_VALUE) < ms;
    }

    List<SentRecord> sentWithKey(int key) {
        return sentByKey.getOrDefault(key, List.of());
    }

    PartitionModel partition(PartitionKey key) {
        return partitions.computeIfAbsent(
                key,
                _ -> new PartitionModel(
                        key, Objects.requireNonNull(topics.get(key.topicId()), "unknown topic id"), coverage));
    }

    Collection<PartitionModel> partitions() {
        return partitions.values();
    }

    /** The metadata that the broker had during a request, newest first. */
    List<ClusterImage> images(RoundTrip trip) {
        return images.during(trip);
    }

    /** Whether a request began after another had ended, at a broker with metadata at least as new: not at a deposed leader. */
    boolean follows(RoundTrip later, RoundTrip earlier) {
        return later.sentMs() > earlier.receivedMs()
                && images(later).getLast().offset()
                        >= images(earlier).getFirst().offset();
    }

    /** Whether the fastest clock can show at {@code atMs} that a duration has passed since the slowest read {@code sinceMs}. */
    boolean mayHaveElapsed(long sinceMs, long durationMs, long atMs) {
        return (atMs + 1) * (1 + clockDrift) >= Math.floor(sinceMs * (1 - clockDrift)) + durationMs;
    }
}
