package io.odradek.controller.image;

import static io.odradek.controller.image.Uuids.fromProto;

import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.controller.image.table.TableImage;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadata.BrokerChangeRecord;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.FeatureRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.TopicRecord;
import io.odradek.wire.control.metadatalog.DeletedTopicEntry;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.MirrorEntry;
import io.odradek.wire.control.metadatalog.TieringEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * Builds a new metadata image by replaying records on an existing one; the only way to create an image. Not
 * thread-safe; use one builder per batch or snapshot.
 *
 * <p>An inconsistent record, such as a change to an unknown topic, indicates a bug or a corrupt log. It throws
 * {@link IllegalStateException}, and the builder must be discarded.
 */
public final class ImageBuilder {
    private final ClusterImage before;
    private final ImageChangeTracker changes = new ImageChangeTracker();
    private final PartitionRecordReplay partitionReplay = new PartitionRecordReplay();
    private String clusterId;
    private PMap<Integer, BrokerImage> brokers;
    private PMap<UUID, TopicImage> topics;

    /** Topics with changed partitions that are not yet in {@link #topics}: a batch often changes many partitions. */
    private final Map<UUID, TopicImage> modifiedTopics = new HashMap<>();

    private PMap<String, UUID> topicIds;
    private PMap<ConfigResource, PMap<String, String>> configs;
    private PMap<String, Integer> features;
    private long nextProducerId;
    private AccessImage access;
    private DeletedTopics deletedTopics;
    private MirrorImage mirrors;
    private TableImage tables;
    private String historyId;
    private int schemaLosses;

    /** Null until a record concerns tiered storage. */
    private @Nullable TieringReplay tiering;

    public ImageBuilder(ClusterImage before) {
        this.before = before;
        this.clusterId = before.clusterId();
        this.brokers = before.brokers();
        this.topics = before.topics();
        this.topicIds = before.topicIds();
        this.configs = before.configs();
        this.features = before.features();
        this.nextProducerId = before.nextProducerId();
        this.access = before.access();
        this.deletedTopics = before.deletedTopics();
        this.mirrors = before.mirrors();
        this.tables = before.tables();
        this.historyId = before.historyId();
        this.schemaLosses = before.schemaLosses();
    }

    public ImageBuilder replay(List<MetadataRecord> records) {
        for (MetadataRecord record : records) {
            replay(record);
        }
        return this;
    }

    public ImageBuilder replay(MetadataRecord record) {
        switch (record.getRecordCase()) {
            case CLUSTER -> clusterId = record.getCluster().getClusterId();
            case FEATURE -> feature(record.getFeature());
            case BROKER_REGISTRATION -> register(record.getBrokerRegistration());
            case BROKER_CHANGE -> change(record.getBrokerChange());
            case UNREGISTER_BROKER -> unregister(record.getUnregisterBroker().getBrokerId());
            case TOPIC -> topic(record.getTopic());
            case REMOVE_TOPIC -> removeTopic(fromProto(record.getRemoveTopic().getTopicId()));
            case PARTITION -> partition(record.getPartition());
            case PARTITION_CHANGE -> {
                var change = record.getPartitionChange();
                TopicImage topic = existing(fromProto(change.getTopicId()));
                if (change.getPartition() < 0
                        || change.getPartition() >= topic.partitions().size()) {
                    throw inconsistentRecord("a change to partition " + change.getPartition(), topic.name());
                }
                PartitionImage old = topic.partitions().get(change.getPartition());
                put(topic, partitionReplay.change(old, change));
            }
            case CONFIG -> config(record.getConfig());
            case DELEGATION_TOKEN -> access(TokenRecords.replay(access, record.getDelegationToken()));
            case DELETED_TOPIC -> deletedTopic(record.getDeletedTopic());
            case DELETED_TOPIC_DEFAULT ->
                deletedTopics = DeletedTopicReplay.replay(deletedTopics, record.getDeletedTopicDefault());
            case TIERING -> tiering(record.getTiering());
            case MIRROR -> mirror(record.getMirror());
            case TABLE -> tables = tables.replay(record.getTable());
            case HISTORY_ID -> historyId = record.getHistoryId().getValue();
            case SCHEMA_LOSSES ->
                schemaLosses = Math.toIntExact(record.getSchemaLosses().getValue());
            case PRODUCER_IDS -> nextProducerId = record.getProducerIds().getNextProducerId();
            case CLIENT_QUOTA -> access(AccessRecords.quota(access, record.getClientQuota()));
            case SCRAM -> access(AccessRecords.scram(access, record.getScram()));
            case ACL -> access(AccessRecords.acl(access, record.getAcl()));
            case REMOVE_ACL ->
                access(new AccessImage(
                        access.quotas(),
                        access.credentials(),
                        access.acls().minus(fromProto(record.getRemoveAcl().getId())),
                        access.tokens()));
            case REQUIRED_FEATURE -> {}
            case RECORD_NOT_SET -> throw unknownRecord();
        }
        return this;
    }

    private void access(AccessImage newAccess) {
        access = newAccess;
        changes.access();
    }

    static IllegalStateException unknownRecord() {
        return new IllegalStateException(
                "the metadata log contains a record that this version does not know; upgrade this node to the version of the active controller");
    }

    private void deletedTopic(DeletedTopicEntry entry) {
        deletedTopics = DeletedTopicReplay.replay(deletedTopics, entry);
        changes.deletedTopic(fromProto(entry.getTopicId()));
        if (entry.getRestoredMs().hasValue()) {
            // A fetch session may hold the topic's id, authorized under its former name or while it was unknown.
            access = access.withRenewedAcls();
        }
    }

    private void tiering(TieringEntry entry) {
        if (tiering == null) {
            tiering = new TieringReplay(before.tiering());
        }
        tiering.replay(entry, changes);
    }

    private void mirror(MirrorEntry entry) {
        mirrors = MirrorRecords.replay(mirrors, entry);
        MirrorRecords.topicOf(entry).ifPresent(changes::mirrorTopic);
        MirrorRecords.mirrorOf(entry)
                .ifPresent(name -> mirrors.topicsOf(name).forEach(topic -> changes.mirrorTopic(topic.id())));
        changes.mirrors();
    }

    private void feature(FeatureRecord record) {
        if (record.getName().equals(ClusterLevel.FEATURE) && record.getLevel() > ClusterLevel.LATEST) {
            throw new IllegalStateException(
                    "the metadata requires %s=%d, which this version does not support; upgrade this node"
                            .formatted(record.getName(), record.getLevel()));
        }
        features = record.getLevel() == 0
                ? features.minus(record.getName())
                : features.plus(record.getName(), record.getLevel());
        changes.features();
    }

    private void register(BrokerRegistrationRecord record) {
        brokers = brokers.plus(
                record.getBrokerId(),
                new BrokerImage(
                        record.getBrokerId(),
                        record.getBrokerEpoch(),
                        fromProto(record.getIncarnationId()),
                        record.getEndpointsList().stream()
                                .map(e -> new BrokerImage.Endpoint(
                                        e.getListener(), e.getHost(), e.getPort(), e.getSecurityProtocol()))
                                .toList(),
                        record.getRack(),
                        record.getFenced(),
                        record.getInControlledShutdown(),
                        fromProto(record.getLogDirsList()),
                        ServedOffsetCodec.fromProto(record.getServedList()),
                        record.getFeaturesList()));
        changes.broker(record.getBrokerId());
    }

    private void change(BrokerChangeRecord record) {
        @Nullable BrokerImage old = brokers.get(record.getBrokerId());
        if (old == null || old.epoch() != record.getBrokerEpoch()) {
            throw inconsistentRecord("a change to epoch " + record.getBrokerEpoch(), "broker " + record.getBrokerId());
        }
        List<UUID> logDirs = record.hasLogDirs() ? fromProto(record.getLogDirs().getValuesList()) : old.logDirs();
        brokers = brokers.plus(
                old.id(),
                new BrokerImage(
                        old.id(),
                        old.epoch(),
                        old.incarnationId(),
                        old.endpoints(),
                        old.rack(),
                        record.hasFenced() ? record.getFenced() : old.fenced(),
                        record.hasInControlledShutdown()
                                ? record.getInControlledShutdown()
                                : old.inControlledShutdown(),
                        logDirs,
                        record.hasServedOffset()
                                ? ServedOffsetCodec.advance(old.servedOffsets(), logDirs, record.getServedOffset())
                                : old.servedOffsets(),
                        old.features()));
        changes.broker(old.id());
    }

    private void unregister(int id) {
        brokers = brokers.minus(id);
        changes.broker(id);
    }

    private void topic(TopicRecord record) {
        UUID id = fromProto(record.getTopicId());
        if (topicIds.containsKey(record.getName()) || topics.containsKey(id)) {
            throw inconsistentRecord("a second creation", record.getName());
        }
        topics = topics.plus(id, new TopicImage(id, record.getName(), TreePVector.empty()));
        topicIds = topicIds.plus(record.getName(), id);
        changes.topic(id);
    }

    private void removeTopic(UUID id) {
        TopicImage topic = existing(id);
        modifiedTopics.remove(id);
        topics = topics.minus(id);
        topicIds = topicIds.minus(topic.name());
        changes.topic(id);
        ConfigResource resource = ConfigResource.topic(topic.name());
        if (configs.containsKey(resource)) {
            configs = configs.minus(resource);
            changes.config(resource);
        }
    }

    private void partition(PartitionRecord record) {
        put(existing(fromProto(record.getTopicId())), partitionReplay.of(record));
    }

    private void put(TopicImage topic, PartitionImage partition) {
        int index = partition.partition();
        PVector<PartitionImage> partitions = topic.partitions();
        if (index < 0 || index > partitions.size()) {
            throw inconsistentRecord("partition " + index + " after " + partitions.size(), topic.name());
        }
        partitions = index == partitions.size() ? partitions.plus(partition) : partitions.with(index, partition);
        modifiedTopics.put(topic.id(), new TopicImage(topic.id(), topic.name(), partitions));
        changes.partition(topic.id(), index);
    }

    private void config(ConfigRecord record) {
        ConfigResource resource = ConfigResource.of(record).orElseThrow(ImageBuilder::unknownRecord);
        PMap<String, String> values = configs.getOrDefault(resource, HashTreePMap.empty());
        values = record.hasValue() ? values.plus(record.getKey(), record.getValue()) : values.minus(record.getKey());
        configs = values.isEmpty() ? configs.minus(resource) : configs.plus(resource, values);
        changes.config(resource);
    }

    private TopicImage existing(UUID id) {
        @Nullable TopicImage topic = modifiedTopics.get(id);
        if (topic == null) {
            topic = topics.get(id);
        }
        if (topic == null) {
            throw inconsistentRecord("a change", "topic id " + KafkaUuid.print(id));
        }
        return topic;
    }

    private static IllegalStateException inconsistentRecord(String what, String where) {
        return new IllegalStateException("the metadata log contains " + what + " of " + where
                + ", which is inconsistent with the preceding records");
    }

    /** The image as of the batch at {@code offset}, written in {@code epoch}. */
    public ClusterImage build(long offset, int epoch) {
        topics = topics.plusAll(modifiedTopics);
        modifiedTopics.clear();
        return new ClusterImage(
                offset,
                epoch,
                clusterId,
                brokers,
                topics,
                topicIds,
                configs,
                features,
                nextProducerId,
                access,
                deletedTopics,
                tiering == null ? before.tiering() : tiering.build(),
                mirrors,
                tables,
                historyId,
                schemaLosses);
    }

    /** The changes between the initial image and {@code after}, which this builder built. */
    public ImageDelta delta(ClusterImage after) {
        return changes.delta(before, after);
    }
}
