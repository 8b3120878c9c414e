package io.odradek.broker.metrics;

import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.group.GroupProgress;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.replica.EndOffsetLookup;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.controller.image.ClusterImage;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Metrics for the member count and consumer lag of the groups that this broker coordinates, so each group is reported
 * by exactly one broker. Thread-safe.
 */
public final class GroupMetrics implements MultiCollector {
    private final Coordinators<GroupCoordinator> groups;
    private final MetadataView metadata;
    private final EndOffsetLookup ends;

    public GroupMetrics(Coordinators<GroupCoordinator> groups, MetadataView metadata, ReplicaManager replicas) {
        this.groups = groups;
        this.metadata = metadata;
        this.ends = new EndOffsetLookup(replicas);
    }

    @Override
    public MetricSnapshots collect() {
        List<GroupProgress> progress = ScrapeTimeout.await(progress(), List.of());
        Map<Labels, Double> members = new HashMap<>();
        progress.forEach(group -> members.put(Labels.of("consumergroup", group.groupId()), (double) group.members()));
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauges("kafka_consumergroup_members", "Members of the group", members);
        metrics.gauges("kafka_consumergroup_lag", "Consumer lag of the group on the topic, in records", lags(progress));
        return metrics.snapshots();
    }

    private CompletableFuture<List<GroupProgress>> progress() {
        CoordinatorStep<GroupCoordinator, List<GroupProgress>> step =
                (coordinator, to, now, out) -> out.reply(to, coordinator.progress());
        CompletableFuture<List<GroupProgress>> all = new CompletableFuture<>();
        groups.submitToAll(
                CoordinatorAccess.READ,
                step,
                gathered -> all.complete(
                        gathered.responses().stream().flatMap(List::stream).toList()));
        return all;
    }

    private Map<Labels, Double> lags(List<GroupProgress> progress) {
        ClusterImage image = metadata.current();
        Map<String, Set<Integer>> wanted = new HashMap<>();
        for (GroupProgress group : progress) {
            group.committed()
                    .forEach((topic, offsets) ->
                            wanted.computeIfAbsent(topic, _ -> new HashSet<>()).addAll(offsets.keySet()));
        }
        Map<String, Map<Integer, Long>> found = ScrapeTimeout.await(ends.of(image, wanted), Map.of());
        Map<Labels, Double> lags = new HashMap<>();
        for (GroupProgress group : progress) {
            group.committed().forEach((topic, offsets) -> {
                Map<Integer, Long> endOffsets = found.getOrDefault(topic, Map.of());
                // Omit a partial lag, which would look like a group that has caught up.
                if (endOffsets.keySet().containsAll(offsets.keySet())) {
                    long lag = offsets.entrySet().stream()
                            .mapToLong(offset ->
                                    Math.max(0, endOffsets.getOrDefault(offset.getKey(), 0L) - offset.getValue()))
                            .sum();
                    lags.put(Labels.of("consumergroup", group.groupId(), "topic", topic), (double) lag);
                }
            });
        }
        return lags;
    }
}
