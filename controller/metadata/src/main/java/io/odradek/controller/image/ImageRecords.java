package io.odradek.controller.image;

import static io.odradek.controller.image.Uuids.toProto;

import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.ClusterRecord;
import io.odradek.wire.control.metadata.Endpoint;
import io.odradek.wire.control.metadata.FeatureRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.ProducerIdsRecord;
import io.odradek.wire.control.metadata.TopicRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.NumberEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/** Converts a metadata image, or parts of it, to the records that restore it from a snapshot. */
public final class ImageRecords {
    private ImageRecords() {}

    /**
     * Records that turn {@link ClusterImage#EMPTY} into {@code image}, in an order that depends on
     * its content alone: equal images give equal snapshots on every node.
     */
    public static List<MetadataRecord> snapshot(ClusterImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        snapshotParts(image).forEach(records::addAll);
        return records;
    }

    /** The records of {@link #snapshot} in consecutive parts, each built when the iteration reaches it. */
    public static Iterable<List<MetadataRecord>> snapshotParts(ClusterImage image) {
        List<Supplier<List<MetadataRecord>>> parts = new ArrayList<>();
        parts.add(() -> beforeTopics(image));
        image.topics().values().stream()
                .sorted(Comparator.comparing(TopicImage::name))
                .forEach(topic -> parts.add(() -> topic(topic)));
        parts.add(() -> afterTopics(image));
        parts.add(() -> MirrorRecords.snapshot(image.mirrors()));
        parts.add(image.tables()::snapshot);
        parts.add(() -> TieringRecords.snapshot(image.tiering()));
        image.tiering().heads().keySet().stream()
                .sorted()
                .forEach(topic -> parts.add(() -> TieringRecords.heads(image.tiering(), topic)));
        return () -> parts.stream().map(Supplier::get).iterator();
    }

    private static List<MetadataRecord> beforeTopics(ClusterImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        if (!image.clusterId().isEmpty()) {
            records.add(MetadataRecord.newBuilder()
                    .setCluster(ClusterRecord.newBuilder().setClusterId(image.clusterId()))
                    .build());
        }
        new TreeMap<>(image.features()).forEach((name, level) -> records.add(feature(name, level)));
        new TreeMap<>(image.brokers()).values().forEach(b -> records.add(broker(b)));
        return records;
    }

    private static List<MetadataRecord> afterTopics(ClusterImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        image.configs().entrySet().stream()
                .sorted(Comparator.comparing(
                                (Map.Entry<ConfigResource, ?> e) -> e.getKey().type())
                        .thenComparing(e -> e.getKey().name()))
                .forEach(e -> new TreeMap<>(e.getValue()).forEach((k, v) -> records.add(config(e.getKey(), k, v))));
        if (!image.historyId().isEmpty()) {
            records.add(MetadataHistory.record(image.historyId()));
        }
        if (image.schemaLosses() > 0) {
            records.add(schemaLosses(image.schemaLosses()));
        }
        records.addAll(AccessRecords.snapshot(image.access()));
        records.addAll(DeletedTopicRecords.snapshot(image.deletedTopics()));
        if (image.nextProducerId() != 0) {
            records.add(MetadataRecord.newBuilder()
                    .setProducerIds(ProducerIdsRecord.newBuilder()
                            .setBrokerId(-1)
                            .setBrokerEpoch(-1)
                            .setNextProducerId(image.nextProducerId()))
                    .build());
        }
        return records;
    }

    public static MetadataRecord feature(String name, int level) {
        return MetadataRecord.newBuilder()
                .setFeature(FeatureRecord.newBuilder().setName(name).setLevel(level))
                .build();
    }

    public static MetadataRecord broker(BrokerImage broker) {
        var record = BrokerRegistrationRecord.newBuilder()
                .setBrokerId(broker.id())
                .setBrokerEpoch(broker.epoch())
                .setIncarnationId(toProto(broker.incarnationId()))
                .setRack(broker.rack())
                .setFenced(broker.fenced())
                .setInControlledShutdown(broker.inControlledShutdown())
                .addAllLogDirs(toProto(broker.logDirs()))
                .addAllFeatures(broker.features())
                .addAllServed(ServedOffsetCodec.toProto(broker.servedOffsets()));
        for (BrokerImage.Endpoint endpoint : broker.endpoints()) {
            record.addEndpoints(Endpoint.newBuilder()
                    .setListener(endpoint.listener())
                    .setHost(endpoint.host())
                    .setPort(endpoint.port())
                    .setSecurityProtocol(endpoint.securityProtocol()));
        }
        return MetadataRecord.newBuilder().setBrokerRegistration(record).build();
    }

    /** The topic and its partitions. */
    public static List<MetadataRecord> topic(TopicImage topic) {
        List<MetadataRecord> records = new ArrayList<>(1 + topic.partitions().size());
        records.add(MetadataRecord.newBuilder()
                .setTopic(TopicRecord.newBuilder().setName(topic.name()).setTopicId(toProto(topic.id())))
                .build());
        for (PartitionImage partition : topic.partitions()) {
            records.add(partition(topic.id(), partition));
        }
        return records;
    }

    public static MetadataRecord partition(UUID topicId, PartitionImage partition) {
        PartitionRecord.Builder record = PartitionRecord.newBuilder()
                .setTopicId(toProto(topicId))
                .setPartition(partition.partition())
                .addAllReplicas(partition.replicas())
                .addAllIsr(partition.isr())
                .addAllEligibleLeaderReplicas(partition.eligibleLeaderReplicas())
                .addAllLastKnownElr(partition.lastKnownElr())
                .addAllAddingReplicas(partition.addingReplicas())
                .addAllRemovingReplicas(partition.removingReplicas())
                .setLeader(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch())
                .setPartitionEpoch(partition.partitionEpoch())
                .setLeaderRecoveryState(partition.recovering() ? 1 : 0)
                .setUncleanLeaderEpoch(partition.uncleanLeaderEpoch())
                .addAllExcusedRacks(partition.excusedRacks())
                .addAllDeletedPrefixes(DeletedPrefix.toProto(partition.deletedPrefixes()))
                .setFirstOffset(partition.firstOffset())
                .setUnusedOffset(partition.unusedOffset())
                .addAllDirectories(toProto(partition.directories()));
        if (partition.unverifiedLeaderEpoch() > 0) {
            record.setUnverifiedLeaderEpoch(partition.unverifiedLeaderEpoch());
        }
        return MetadataRecord.newBuilder().setPartition(record).build();
    }

    public static MetadataRecord config(ConfigResource resource, String key, String value) {
        return MetadataRecord.newBuilder()
                .setConfig(resource.toProto().setKey(key).setValue(value))
                .build();
    }

    public static MetadataRecord schemaLosses(int count) {
        return MetadataRecord.newBuilder()
                .setSchemaLosses(NumberEntry.newBuilder().setValue(count))
                .build();
    }
}
