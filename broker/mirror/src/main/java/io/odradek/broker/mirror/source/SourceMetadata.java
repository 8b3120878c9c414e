package io.odradek.broker.mirror.source;

import io.odradek.config.HostPort;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.MetadataResponse;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What a source reported about its topics. Immutable.
 *
 * @param topics by name, in order; those that exist
 * @param errors why the other requested topics are missing
 */
public record SourceMetadata(
        String clusterId, Map<Integer, HostPort> brokers, Map<String, Topic> topics, Map<String, ErrorCode> errors) {
    /** @param id zero if the source has no topic ids */
    public record Topic(String name, UUID id, List<MetadataResponse.MetadataResponsePartition> partitions) {
        public int highestLeaderEpoch() {
            return partitions.stream()
                    .mapToInt(MetadataResponse.MetadataResponsePartition::leaderEpoch)
                    .reduce(0, Math::max);
        }

        /** False only if both have ids, and they differ. */
        public boolean mayBeSourceOf(MirrorTopic copy) {
            UUID expected = Uuids.fromProto(copy.record().getSourceTopicId());
            return id.equals(Uuids.ZERO) || expected.equals(Uuids.ZERO) || id.equals(expected);
        }
    }

    static SourceMetadata of(MetadataResponse response) {
        Map<Integer, HostPort> brokers = new TreeMap<>();
        response.brokers().forEach(broker -> brokers.put(broker.nodeId(), new HostPort(broker.host(), broker.port())));
        Map<String, Topic> topics = new TreeMap<>();
        Map<String, ErrorCode> errors = new HashMap<>();
        for (MetadataResponse.MetadataResponseTopic topic : response.topics()) {
            String name = Objects.requireNonNullElse(topic.name(), "");
            var partitions = topic.partitions().stream()
                    .sorted(Comparator.comparingInt(MetadataResponse.MetadataResponsePartition::partitionIndex))
                    .toList();
            // A broker in ZooKeeper mode learns of a new topic a partition at a time.
            if (topic.errorCode() == 0
                    && !partitions.isEmpty()
                    && partitions.getLast().partitionIndex() == partitions.size() - 1) {
                topics.put(name, new Topic(name, topic.topicId(), partitions));
            } else {
                errors.put(
                        name,
                        topic.errorCode() == 0 ? ErrorCode.LEADER_NOT_AVAILABLE : ErrorCode.forCode(topic.errorCode()));
            }
        }
        return new SourceMetadata(Objects.requireNonNullElse(response.clusterId(), ""), brokers, topics, errors);
    }
}
