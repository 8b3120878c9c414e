package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.coordinator.StreamsGroupTopologyValue;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.CopartitionGroup;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.Subtopology;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.TopicConfig;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.TopicInfo;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The subtopologies of a Kafka Streams application and the topics that they read and write. Immutable. */
final class Topology {
    static final Topology NONE = new Topology(new StreamsGroupTopologyValue(-1, List.of()));

    private final StreamsGroupTopologyValue value;
    private final SortedSet<String> sources = new TreeSet<>();
    private final SortedMap<String, TopicInfo> repartitions = new TreeMap<>();
    private final SortedMap<String, TopicInfo> changelogs = new TreeMap<>();
    private final SortedSet<String> topics = new TreeSet<>();
    private final Map<String, List<String>> inputs = new HashMap<>();
    private final Map<String, String> readers = new HashMap<>();

    Topology(StreamsGroupTopologyValue value) {
        this.value = value;
        for (Subtopology part : value.subtopologies()) {
            sources.addAll(part.sourceTopics());
            part.repartitionSourceTopics().forEach(topic -> repartitions.put(topic.name(), topic));
            part.stateChangelogTopics().forEach(topic -> changelogs.put(topic.name(), topic));
            List<String> read = Stream.concat(
                            part.sourceTopics().stream(),
                            part.repartitionSourceTopics().stream().map(TopicInfo::name))
                    .toList();
            inputs.put(part.subtopologyId(), read);
            read.forEach(topic -> readers.put(topic, part.subtopologyId()));
        }
        // A table may use its source as its changelog, which stays the user's topic.
        changelogs.keySet().removeIf(readers::containsKey);
        topics.addAll(readers.keySet());
        topics.addAll(changelogs.keySet());
    }

    /** Sorts the lists whose order is insignificant, so that equivalent topologies compare equal. */
    static Topology of(StreamsGroupHeartbeatRequest.Topology sent) {
        return new Topology(new StreamsGroupTopologyValue(
                sent.epoch(),
                sent.subtopologies().stream()
                        .map(Topology::stored)
                        .sorted(Comparator.comparing(Subtopology::subtopologyId))
                        .toList()));
    }

    private static Subtopology stored(StreamsGroupHeartbeatRequest.Subtopology part) {
        return new Subtopology(
                part.subtopologyId(),
                part.sourceTopics(),
                part.sourceTopicRegex(),
                part.stateChangelogTopics().stream()
                        .map(Topology::stored)
                        .sorted(Comparator.comparing(TopicInfo::name))
                        .toList(),
                part.repartitionSinkTopics().stream().sorted().toList(),
                part.repartitionSourceTopics().stream().map(Topology::stored).toList(),
                part.copartitionGroups().stream()
                        .map(it -> new CopartitionGroup(
                                it.sourceTopics(), it.sourceTopicRegex(), it.repartitionSourceTopics()))
                        .toList());
    }

    private static TopicInfo stored(StreamsGroupHeartbeatRequest.TopicInfo topic) {
        return new TopicInfo(
                topic.name(),
                topic.partitions(),
                topic.replicationFactor(),
                topic.topicConfigs().stream()
                        .map(config -> new TopicConfig(config.key(), config.value()))
                        .sorted(Comparator.comparing(TopicConfig::key))
                        .toList());
    }

    StreamsGroupTopologyValue value() {
        return value;
    }

    int epoch() {
        return value.epoch();
    }

    List<Subtopology> subtopologies() {
        return value.subtopologies();
    }

    /** The topics that the user has to create. */
    SortedSet<String> sources() {
        return sources;
    }

    Collection<TopicInfo> repartitions() {
        return repartitions.values();
    }

    /** The topics that the brokers create. */
    List<TopicInfo> internal() {
        return Stream.concat(repartitions.values().stream(), changelogs.values().stream())
                .toList();
    }

    /** Sources and internal topics. */
    SortedSet<String> topics() {
        return topics;
    }

    /** What a subtopology reads: sources, then repartition topics. */
    List<String> inputsOf(String subtopology) {
        return inputs.getOrDefault(subtopology, List.of());
    }

    /** The subtopology that reads a topic. */
    @Nullable
    String readerOf(String topic) {
        return readers.get(topic);
    }
}
