package io.odradek.controller.record;

import static io.odradek.controller.image.Uuids.toProto;

import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.wire.control.metadata.BrokerChangeRecord;
import io.odradek.wire.control.metadata.ClusterRecord;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.IntList;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadata.ProducerIdsRecord;
import io.odradek.wire.control.metadata.RemoveTopicRecord;
import io.odradek.wire.control.metadata.TopicRecord;
import io.odradek.wire.control.metadata.UnregisterBrokerRecord;
import io.odradek.wire.control.metadata.UuidList;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Factory methods for metadata records. For whole topics, partitions and brokers, see {@link ImageRecords}. */
public final class MetadataRecords {
    private MetadataRecords() {}

    public static MetadataRecord cluster(String clusterId) {
        return MetadataRecord.newBuilder()
                .setCluster(ClusterRecord.newBuilder().setClusterId(clusterId))
                .build();
    }

    public static MetadataRecord fenced(int brokerId, long brokerEpoch) {
        return MetadataRecord.newBuilder()
                .setBrokerChange(BrokerChangeRecord.newBuilder()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch)
                        .setFenced(true))
                .build();
    }

    /** Unfences the broker and cancels any controlled shutdown. */
    public static MetadataRecord unfenced(int brokerId, long brokerEpoch) {
        return MetadataRecord.newBuilder()
                .setBrokerChange(BrokerChangeRecord.newBuilder()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch)
                        .setFenced(false)
                        .setInControlledShutdown(false))
                .build();
    }

    public static MetadataRecord inControlledShutdown(int brokerId, long brokerEpoch) {
        return MetadataRecord.newBuilder()
                .setBrokerChange(BrokerChangeRecord.newBuilder()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch)
                        .setInControlledShutdown(true))
                .build();
    }

    /** All online log directories of the broker have persisted {@code offset} as their served offset. */
    public static MetadataRecord served(int brokerId, long brokerEpoch, long offset) {
        return MetadataRecord.newBuilder()
                .setBrokerChange(BrokerChangeRecord.newBuilder()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch)
                        .setServedOffset(offset))
                .build();
    }

    /** Sets the broker's online log directories. */
    public static MetadataRecord logDirs(int brokerId, long brokerEpoch, List<UUID> online) {
        return MetadataRecord.newBuilder()
                .setBrokerChange(BrokerChangeRecord.newBuilder()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch)
                        .setLogDirs(ids(online)))
                .build();
    }

    public static MetadataRecord unregister(int brokerId, long brokerEpoch) {
        return MetadataRecord.newBuilder()
                .setUnregisterBroker(UnregisterBrokerRecord.newBuilder()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch))
                .build();
    }

    public static MetadataRecord topic(String name, UUID id) {
        return MetadataRecord.newBuilder()
                .setTopic(TopicRecord.newBuilder().setName(name).setTopicId(toProto(id)))
                .build();
    }

    public static MetadataRecord removeTopic(UUID id) {
        return MetadataRecord.newBuilder()
                .setRemoveTopic(RemoveTopicRecord.newBuilder().setTopicId(toProto(id)))
                .build();
    }

    public static MetadataRecord partitionChange(PartitionChangeRecord change) {
        return MetadataRecord.newBuilder().setPartitionChange(change).build();
    }

    /** Starts a new leader epoch under the same leader. */
    public static MetadataRecord leaderEpochBump(UUID topicId, int partition) {
        return partitionChange(PartitionChangeRecord.newBuilder()
                .setTopicId(toProto(topicId))
                .setPartition(partition)
                .setLeaderEpochBump(true)
                .build());
    }

    /** A null {@code value} removes the config. */
    public static MetadataRecord config(ConfigResource resource, String key, @Nullable String value) {
        ConfigRecord.Builder record = resource.toProto().setKey(key);
        if (value != null) {
            record.setValue(value);
        }
        return MetadataRecord.newBuilder().setConfig(record).build();
    }

    public static MetadataRecord producerIds(int brokerId, long brokerEpoch, long nextProducerId) {
        return MetadataRecord.newBuilder()
                .setProducerIds(ProducerIdsRecord.newBuilder()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch)
                        .setNextProducerId(nextProducerId))
                .build();
    }

    public static UuidList ids(List<UUID> values) {
        return UuidList.newBuilder().addAllValues(toProto(values)).build();
    }

    public static IntList ints(List<Integer> values) {
        return IntList.newBuilder().addAllValues(values).build();
    }
}
