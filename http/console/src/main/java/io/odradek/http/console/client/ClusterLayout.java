package io.odradek.http.console.client;

import io.odradek.common.id.ReservedTopics;
import io.odradek.http.server.HttpError;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/**
 * The live brokers by id and the topics by name, as one Metadata response shows them to one console user. It does not
 * use the views in {@code tools.state}: the console sends raw requests through {@link BoundedKafkaClient}, so it needs
 * each leader's address, and it shares replica lists to save the node's heap.
 */
public record ClusterLayout(String clusterId, Map<Integer, Node> brokers, Map<String, Topic> topics) {
    private static final int VERSION = 12;

    public record Topic(String name, Uuid id, boolean internal, List<Partition> partitions) {
        public Partition partition(int index) {
            if (index >= partitions.size()) {
                throw new HttpError(
                        404,
                        "The topic '%s' has no partition %d: choose one from 0 to %d."
                                .formatted(name, index, partitions.size() - 1));
            }
            return partitions.get(index);
        }
    }

    /**
     * @param leader null if the partition is offline
     */
    public record Partition(TopicPartition id, @Nullable Node leader, List<Integer> replicas, List<Integer> isr) {
        public boolean isOffline() {
            return leader == null;
        }

        public boolean isUnderReplicated() {
            return leader != null && isr.size() < replicas.size();
        }

        public Node requireLeader() {
            if (leader == null) {
                throw new HttpError(503, "The partition " + id + " has no leader: the Explain page shows why.");
            }
            return leader;
        }
    }

    public Stream<Partition> partitions() {
        return topics.values().stream().flatMap(topic -> topic.partitions.stream());
    }

    /**
     * @param names null for all topics; unknown and unauthorized topics are omitted
     */
    public static ClusterLayout read(BoundedKafkaClient kafka, @Nullable Collection<String> names) {
        return of(fetchMetadata(kafka, names));
    }

    public static Topic topic(BoundedKafkaClient kafka, String name) {
        var response = fetchMetadata(kafka, List.of(name));
        Topic topic = of(response).topics.get(name);
        if (topic != null) {
            return topic;
        }
        if (response.topics().stream().anyMatch(t -> t.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())) {
            throw new TopicAuthorizationException(Set.of(name));
        }
        throw new HttpError(404, "There is no topic '%s': see the list of topics.".formatted(name));
    }

    private static MetadataResponse fetchMetadata(BoundedKafkaClient kafka, @Nullable Collection<String> names) {
        var request = MetadataRequest.builder()
                .allowAutoTopicCreation(false)
                .topics(
                        names == null
                                ? null
                                : names.stream()
                                        .map(name -> new MetadataRequest.MetadataRequestTopic(Limits.ZERO_UUID, name))
                                        .toList())
                .build();
        return kafka.send(kafka.bootstrap(), request, VERSION, MetadataResponse.class);
    }

    private static ClusterLayout of(MetadataResponse response) {
        Map<Integer, Node> brokers = new TreeMap<>();
        response.brokers().forEach(b -> brokers.put(b.nodeId(), new Node(b.nodeId(), b.host(), b.port(), b.rack())));
        // Thousands of partitions share a few replica lists, so intern them.
        Map<List<Integer>, List<Integer>> lists = new HashMap<>();
        Map<String, Topic> topics = new TreeMap<>();
        for (var topic : response.topics()) {
            String name = Objects.requireNonNullElse(topic.name(), "");
            List<Partition> partitions = new ArrayList<>(topic.partitions().size());
            for (var p : topic.partitions()) {
                partitions.add(new Partition(
                        new TopicPartition(name, p.partitionIndex()),
                        brokers.get(p.leaderId()),
                        lists.computeIfAbsent(p.replicaNodes(), List::copyOf),
                        lists.computeIfAbsent(p.isrNodes(), List::copyOf)));
            }
            partitions.sort(Comparator.comparingInt(p -> p.id.partition()));
            if (!partitions.isEmpty()) {
                var id = new Uuid(
                        topic.topicId().getMostSignificantBits(),
                        topic.topicId().getLeastSignificantBits());
                topics.put(
                        name,
                        new Topic(name, id, topic.isInternal() || name.equals(ReservedTopics.SCHEMAS), partitions));
            }
        }
        return new ClusterLayout(Objects.requireNonNullElse(response.clusterId(), ""), brokers, topics);
    }

    /** Groups partitions as requests list them. */
    static <T> List<T> byTopic(Collection<TopicPartition> partitions, BiFunction<String, List<Integer>, T> topic) {
        return partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())))
                .entrySet()
                .stream()
                .map(one -> topic.apply(one.getKey(), one.getValue()))
                .toList();
    }
}
