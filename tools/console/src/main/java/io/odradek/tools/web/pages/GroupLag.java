package io.odradek.tools.web.pages;

import static io.odradek.tools.cli.Json.object;

import io.odradek.tools.web.client.ClusterLayout;
import io.odradek.tools.web.client.OffsetLookup;
import io.odradek.tools.web.client.UserContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A group's committed offsets together with the end offsets of their partitions. */
record GroupLag(Map<TopicPartition, Long> committed, Map<TopicPartition, Long> ends) {
    /**
     * @param assigned partitions whose end offsets are needed even if they have no committed offset
     */
    static GroupLag read(UserContext context, String group, Set<TopicPartition> assigned)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> committed = new HashMap<>();
        context.admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, commit) -> {
                    if (commit != null) {
                        committed.put(partition, commit.offset());
                    }
                });
        Set<TopicPartition> all = new HashSet<>(assigned);
        all.addAll(committed.keySet());
        Set<String> topics = all.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return new GroupLag(
                committed,
                context.clientPool()
                        .use(link -> OffsetLookup.ends(
                                link,
                                ClusterLayout.read(link, topics)
                                        .partitions()
                                        .filter(p -> all.contains(p.id()))
                                        .toList())));
    }

    @Nullable
    Long of(TopicPartition partition) {
        Long at = committed.get(partition);
        Long end = ends.get(partition);
        return at == null || end == null ? null : Math.max(0, end - at);
    }

    /** The sum is marked {@code partial} if the end offset of some partition is unknown. */
    Map<String, @Nullable Object> json() {
        List<Long> known = committed.keySet().stream()
                .map(this::of)
                .filter(Objects::nonNull)
                .toList();
        List<String> topics = committed.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .sorted()
                .toList();
        return object(
                "lag",
                known.isEmpty() ? null : known.stream().mapToLong(lag -> lag).sum(),
                "partial",
                known.size() < committed.size(),
                "topicCount",
                topics.size(),
                "topics",
                topics.stream().limit(3).toList());
    }
}
