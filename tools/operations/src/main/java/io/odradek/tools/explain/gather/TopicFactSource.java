package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.ProposedConfigChange;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.PartitionView;
import io.odradek.tools.state.RackSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Collects topic metadata, configs and offsets, a few hundred topics per request, and keeps only what the rules need.
 */
record TopicFactSource(Admin admin, HedgedAdminCalls calls) {
    private static final int TOPICS_PER_REQUEST = 500;
    private static final int MAX_PARTITIONS = 100_000;

    Set<String> names() {
        return calls.one(
                        "the list of topics",
                        ms -> admin.listTopics(new ListTopicsOptions()
                                        .listInternal(true)
                                        .timeoutMs(ms))
                                .names())
                .orElse(Set.of());
    }

    List<PartitionView> partitions(Collection<String> topics) {
        List<PartitionView> partitions = new ArrayList<>();
        for (List<String> chunk : chunks(topics)) {
            if (partitions.size() >= MAX_PARTITIONS) {
                calls.recordMissing(
                        "topics from " + chunk.getFirst() + " on",
                        "one diagnosis covers at most " + MAX_PARTITIONS + " partitions");
                break;
            }
            HedgedAdminCalls.Results<String, TopicDescription> described = calls.attempt(
                    chunk,
                    (keys, ms) -> admin.describeTopics(keys, new DescribeTopicsOptions().timeoutMs(ms))
                            .topicNameValues()::get);
            new TreeMap<>(described.values()).values().forEach(topic -> partitions.addAll(PartitionView.of(topic)));
            if (timedOut("partitions (Describe on their topics)", described)) {
                break;
            }
        }
        return partitions;
    }

    /** The topics that certainly do not exist. */
    List<String> absent(Collection<String> topics) {
        return calls
                .attempt(
                        topics,
                        (keys, ms) -> admin.describeTopics(keys, new DescribeTopicsOptions().timeoutMs(ms))
                                .topicNameValues()::get)
                .failures()
                .entrySet()
                .stream()
                .filter(one -> one.getValue() instanceof UnknownTopicOrPartitionException)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    Map<String, ConfigView> settings(Stream<PartitionView> partitions) {
        Map<String, ConfigView> settings = new HashMap<>();
        Map<ConfigView, ConfigView> shared = new HashMap<>();
        for (List<String> chunk : chunks(partitions.map(PartitionView::topic).toList())) {
            HedgedAdminCalls.Results<ConfigResource, Config> described = calls.attempt(
                    chunk.stream()
                            .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                            .toList(),
                    (keys, ms) -> admin.describeConfigs(keys, new DescribeConfigsOptions().timeoutMs(ms))
                            .values()::get);
            described.values().forEach((topic, config) -> {
                ConfigView found = ConfigView.ofTopic(config, TopicFactSource::isRelevant);
                settings.put(topic.name(), shared.computeIfAbsent(found, same -> same));
            });
            if (timedOut("the configuration of topics (DescribeConfigs on them)", described)) {
                break;
            }
        }
        return settings;
    }

    private static boolean isRelevant(String key) {
        return ProposedConfigChange.TOPIC_KEYS.containsValue(key)
                || key.endsWith(".throttled.replicas")
                || RackSettings.KEYS.contains(key)
                || key.startsWith("remote.")
                || key.equals("delivery.delay.ms");
    }

    /** Records the failures. After one timeout the remaining chunks are skipped. */
    private boolean timedOut(String what, HedgedAdminCalls.Results<?, ?> results) {
        results.failures().values().forEach(failure -> calls.recordMissing(what, failure));
        return results.failures().values().stream().anyMatch(TimeoutException.class::isInstance);
    }

    Map<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions, Function<TopicPartition, OffsetSpec> spec, IsolationLevel level) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        list(partitions, spec, level).forEach((partition, info) -> offsets.put(partition, info.offset()));
        return offsets;
    }

    Map<TopicPartition, ListOffsetsResult.ListOffsetsResultInfo> list(
            Collection<TopicPartition> partitions, Function<TopicPartition, OffsetSpec> spec, IsolationLevel level) {
        HedgedAdminCalls.Results<TopicPartition, ListOffsetsResult.ListOffsetsResultInfo> listed = calls.attempt(
                partitions,
                (keys, ms) -> admin.listOffsets(
                        keys.stream().collect(Collectors.toMap(key -> key, spec)),
                        new ListOffsetsOptions(level).timeoutMs(ms))::partitionResult);
        // For a topic that was deleted meanwhile, the client retries until it times out.
        Set<String> deleted = Set.copyOf(absent(listed.failures().keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .limit(TOPICS_PER_REQUEST)
                .toList()));
        listed.failures().forEach((partition, failure) -> {
            if (!deleted.contains(partition.topic())) {
                calls.recordMissing("the offsets of some partitions", failure);
            }
        });
        return listed.values();
    }

    private static List<List<String>> chunks(Collection<String> topics) {
        return topics.stream()
                .distinct()
                .sorted()
                .gather(Gatherers.windowFixed(TOPICS_PER_REQUEST))
                .toList();
    }
}
