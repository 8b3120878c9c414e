package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.FutureTimestamp;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.NextRecord;
import io.odradek.tools.state.ConfigView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Looks up the ages and timestamps of records, and chooses the positions to probe. */
record LogFactSource(TopicFactSource topics) {
    /** A smaller lead is put down to clock skew. */
    private static final long FUTURE_MS = 60_000;

    private static final int MAX_PROBES = 200;

    /** The partitions on which some group's offset is below the end. */
    static Set<TopicPartition> lagging(ClusterSample sample) {
        return sample.groups().values().stream()
                .flatMap(group -> group.committed().entrySet().stream())
                .filter(one -> one.getValue() < sample.ends().getOrDefault(one.getKey(), 0L))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Finds out which records of these partitions are old. In a delayed topic, a record's age counts from its due time. */
    LogFacts ages(Set<TopicPartition> partitions, Map<String, ConfigView> settings, ClusterSample sample) {
        Map<TopicPartition, Long> delays = new HashMap<>();
        Map<TopicPartition, Long> overdue = new HashMap<>();
        for (TopicPartition partition : partitions) {
            long delayMs =
                    settings.getOrDefault(partition.topic(), ConfigView.UNKNOWN).number("delivery.delay.ms", 0);
            overdue.put(partition, Math.min(delayMs, Long.MAX_VALUE / 2) + LogFacts.OVERDUE_MS);
            if (delayMs > 0) {
                delays.put(partition, delayMs);
            }
        }
        return new LogFacts(
                starts(partitions), recent(overdue, sample), List.of(), recent(delays, sample), Map.of(), Map.of());
    }

    Map<TopicPartition, Long> starts(Set<TopicPartition> partitions) {
        return topics.offsets(partitions, _ -> OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** For each partition, the first offset younger than the given age, or the end offset if all records are older. */
    Map<TopicPartition, Long> recent(Map<TopicPartition, Long> agesMs, ClusterSample sample) {
        long now = System.currentTimeMillis();
        var recent = topics.offsets(
                agesMs.keySet(),
                one -> OffsetSpec.forTimestamp(Math.max(0, now - agesMs.getOrDefault(one, 0L))),
                IsolationLevel.READ_UNCOMMITTED);
        recent.replaceAll((partition, offset) -> offset < 0 ? sample.ends().getOrDefault(partition, 0L) : offset);
        return recent;
    }

    Map<TopicPartition, FutureTimestamp> future(ClusterSample sample) {
        long now = System.currentTimeMillis();
        var first = topics.offsets(
                sample.stable().keySet(),
                _ -> OffsetSpec.forTimestamp(now + FUTURE_MS),
                IsolationLevel.READ_UNCOMMITTED);
        first.values().removeIf(offset -> offset < 0);
        Map<TopicPartition, FutureTimestamp> future = new HashMap<>();
        topics.list(first.keySet(), _ -> OffsetSpec.maxTimestamp(), IsolationLevel.READ_UNCOMMITTED)
                .forEach((partition, latest) -> future.put(
                        partition, new FutureTimestamp(first.getOrDefault(partition, 0L), latest.timestamp() - now)));
        return future;
    }

    /**
     * The offsets at which groups stood still between the samples although records follow, and those to which their
     * members went back. Old records come first.
     */
    static List<NextRecord.Position> stopped(ClusterSample before, ClusterSample after, LogFacts ages) {
        List<NextRecord.Position> positions = new ArrayList<>();
        for (GroupFacts group : after.groups().values()) {
            Map<TopicPartition, Long> earlier =
                    before.groups().getOrDefault(group.id(), group).committed();
            group.committed().forEach((partition, offset) -> {
                if (offset.equals(earlier.get(partition))
                        && offset < before.stable().getOrDefault(partition, 0L)) {
                    positions.add(new NextRecord.Position(partition, offset));
                    group.owner(partition)
                            .map(member ->
                                    after.activity().fetches().get(ConsumerActivity.Fetcher.of(member, partition)))
                            .filter(fetches -> fetches.rereadOffset() > offset)
                            .ifPresent(fetches ->
                                    positions.add(new NextRecord.Position(partition, fetches.rereadOffset())));
                }
            });
        }
        return positions.stream()
                .distinct()
                .sorted(Comparator.comparing(one -> !ages.isOverdue(one.partition(), one.offset())))
                .limit(MAX_PROBES)
                .toList();
    }
}
