package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.Change;
import io.odradek.tools.explain.facts.Partition;
import io.odradek.tools.explain.facts.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Asks about topics, some hundred at a time, and keeps only what rules need. */
record TopicSource(Admin admin, Asking asking) {
    private static final int TOPICS_AT_ONCE = 500;
    private static final int PARTITIONS_MAX = 100_000;

    Set<String> names() {
        return asking.one(
                        "the list of topics",
                        ms -> admin.listTopics(new ListTopicsOptions()
                                        .listInternal(true)
                                        .timeoutMs(ms))
                                .names())
                .orElse(Set.of());
    }

    List<Partition> partitions(Collection<String> topics) {
        List<Partition> partitions = new ArrayList<>();
        for (List<String> some : portions(topics)) {
            if (partitions.size() >= PARTITIONS_MAX) {
                asking.missed(
                        "topics from " + some.getFirst() + " on",
                        "one question covers " + PARTITIONS_MAX + " partitions");
                break;
            }
            Asking.Answers<String, TopicDescription> described = asking.attempt(
                    some,
                    (keys, ms) -> admin.describeTopics(keys, new DescribeTopicsOptions().timeoutMs(ms))
                            .topicNameValues()::get);
            new TreeMap<>(described.values())
                    .forEach(
                            (name, topic) -> topic.partitions().forEach(info -> partitions.add(partition(name, info))));
            if (isLate("partitions (Describe on their topics)", described)) {
                break;
            }
        }
        return partitions;
    }

    Map<String, Settings> settings(Stream<Partition> partitions) {
        Map<String, Settings> settings = new HashMap<>();
        Map<Settings, Settings> shared = new HashMap<>();
        for (List<String> some : portions(partitions.map(Partition::topic).toList())) {
            Asking.Answers<ConfigResource, Config> described = asking.attempt(
                    some.stream()
                            .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                            .toList(),
                    (keys, ms) -> admin.describeConfigs(keys, new DescribeConfigsOptions().timeoutMs(ms))
                            .values()::get);
            described.values().forEach((topic, config) -> {
                Settings found = settings(config, ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, TopicSource::matters);
                settings.put(topic.name(), shared.computeIfAbsent(found, same -> same));
            });
            if (isLate("the configuration of topics (DescribeConfigs on them)", described)) {
                break;
            }
        }
        return settings;
    }

    private static boolean matters(String key) {
        return Change.TOPIC_KEYS.containsValue(key) || key.endsWith(".throttled.replicas");
    }

    static Settings settings(Config config, ConfigEntry.ConfigSource ownSource, Predicate<String> wanted) {
        Map<String, String> values = new HashMap<>();
        Set<String> own = new HashSet<>();
        for (ConfigEntry entry : config.entries()) {
            if (entry.value() != null && wanted.test(entry.name())) {
                values.put(entry.name(), entry.value());
                if (entry.source() == ownSource) {
                    own.add(entry.name());
                }
            }
        }
        return new Settings(values, own);
    }

    /** Notes the gaps. After one time-out the other portions are not waited for. */
    private boolean isLate(String what, Asking.Answers<?, ?> answers) {
        answers.failures().values().forEach(failure -> asking.missed(what, failure));
        return answers.failures().values().stream().anyMatch(TimeoutException.class::isInstance);
    }

    Map<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions, Function<TopicPartition, OffsetSpec> which, IsolationLevel level) {
        Map<TopicPartition, ListOffsetsResult.ListOffsetsResultInfo> listed = asking.each(
                "the offsets of some partitions",
                partitions,
                (keys, ms) -> admin.listOffsets(
                        keys.stream().collect(Collectors.toMap(key -> key, which)),
                        new ListOffsetsOptions(level).timeoutMs(ms))::partitionResult);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        listed.forEach((partition, info) -> offsets.put(partition, info.offset()));
        return offsets;
    }

    private static List<List<String>> portions(Collection<String> topics) {
        return topics.stream()
                .distinct()
                .sorted()
                .gather(Gatherers.windowFixed(TOPICS_AT_ONCE))
                .toList();
    }

    private static Partition partition(String topic, TopicPartitionInfo info) {
        List<Integer> eligible = ids(info.elr());
        return new Partition(
                new TopicPartition(topic, info.partition()),
                info.leader() == null ? -1 : info.leader().id(),
                ids(info.replicas()),
                ids(info.isr()),
                eligible.isEmpty() ? ids(info.lastKnownElr()) : eligible);
    }

    private static List<Integer> ids(@Nullable List<Node> nodes) {
        return nodes == null ? List.of() : nodes.stream().map(Node::id).toList();
    }
}
