package io.odradek.controller.image;

import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.controller.image.table.TableImage;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The cluster metadata as of {@code offset} in the metadata log, like Apache Kafka's MetadataImage. Immutable and
 * thread-safe; successive images share their unchanged parts.
 *
 * @param offset index of the last included metadata batch, -1 if empty
 * @param epoch Raft term of that batch
 * @param configs dynamic configs only; absent keys fall back to the broker's static configs
 * @param nextProducerId the first producer id not yet allocated in a block
 * @param historyId as stored; see {@link MetadataHistory#of}
 * @param schemaLosses how often the topic of the schemas may have lost records
 */
public record ClusterImage(
        long offset,
        int epoch,
        String clusterId,
        PMap<Integer, BrokerImage> brokers,
        PMap<UUID, TopicImage> topics,
        PMap<String, UUID> topicIds,
        PMap<ConfigResource, PMap<String, String>> configs,
        PMap<String, Integer> features,
        long nextProducerId,
        AccessImage access,
        DeletedTopics deletedTopics,
        TieringImage tiering,
        MirrorImage mirrors,
        TableImage tables,
        String historyId,
        int schemaLosses) {

    public static final ClusterImage EMPTY = new ClusterImage(
            -1,
            0,
            "",
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            0,
            AccessImage.EMPTY);

    /** An image without deleted topics, tiered storage, mirrors and tables. */
    public ClusterImage(
            long offset,
            int epoch,
            String clusterId,
            PMap<Integer, BrokerImage> brokers,
            PMap<UUID, TopicImage> topics,
            PMap<String, UUID> topicIds,
            PMap<ConfigResource, PMap<String, String>> configs,
            PMap<String, Integer> features,
            long nextProducerId,
            AccessImage access) {
        this(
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
                DeletedTopics.EMPTY,
                TieringImage.EMPTY,
                MirrorImage.EMPTY,
                TableImage.EMPTY,
                "",
                0);
    }

    public Optional<TopicImage> topic(String name) {
        @Nullable UUID id = topicIds.get(name);
        return id == null ? Optional.empty() : Optional.ofNullable(topics.get(id));
    }

    public Optional<TopicImage> topic(UUID id) {
        return Optional.ofNullable(topics.get(id));
    }

    public Optional<PartitionImage> partition(UUID topicId, int partition) {
        @Nullable TopicImage topic = topics.get(topicId);
        return topic == null ? Optional.empty() : Optional.ofNullable(topic.partition(partition));
    }

    /** The dynamic configs of {@code resource}; empty when none are set. */
    public PMap<String, String> configsOf(ConfigResource resource) {
        return configs.getOrDefault(resource, HashTreePMap.empty());
    }

    /**
     * Returns the image after one committed batch. Callers that react to changes use {@link ImageBuilder}, which also
     * provides the {@link ImageDelta}.
     */
    public ClusterImage apply(long offset, int epoch, List<MetadataRecord> records) {
        return new ImageBuilder(this).replay(records).build(offset, epoch);
    }

    /** The {@link ClusterLevel}. */
    public int level() {
        return features.getOrDefault(ClusterLevel.FEATURE, 0);
    }

    /** Empty for a broker that has no rack or is not registered. */
    public String rackOf(int brokerId) {
        BrokerImage broker = brokers.get(brokerId);
        return broker == null ? "" : broker.rack();
    }
}
