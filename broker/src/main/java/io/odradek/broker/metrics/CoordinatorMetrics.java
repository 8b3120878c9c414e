package io.odradek.broker.metrics;

import io.odradek.broker.coordinator.group.GroupCensus;
import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.group.shared.GroupType;
import io.odradek.broker.coordinator.runtime.Glimpse;
import io.odradek.broker.coordinator.runtime.HostedCoordinators;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** For MBeans: the coordinators of this broker, and their groups by protocol and state. Thread-safe. */
public record CoordinatorMetrics(
        HostedCoordinators<GroupCoordinator> groups, GroupEvents events, HostedCoordinators<?> transactions)
        implements MultiCollector {
    private static final String PREFIX = "kafka_server_group_coordinator_metrics_";
    private static final String OLDER = "kafka_coordinator_group_groupmetadatamanager_";
    private static final List<String> CLASSIC = List.of("Empty", "PreparingRebalance", "CompletingRebalance", "Stable");
    private static final List<String> CONSUMER = List.of("Empty", "Assigning", "Reconciling", "Stable");

    @Override
    public MetricSnapshots collect() {
        Families shown = new Families();
        shown.counter(PREFIX + "offset_commit", "Offsets committed", events.commits.sum());
        shown.counter(PREFIX + "group_completed_rebalance", "Of classic groups", events.classicRebalances.sum());
        shown.counter(PREFIX + "consumer_group_rebalance", "Of groups of KIP-848", events.consumerRebalances.sum());
        await(groups.glimpse(GroupCoordinator::census)).ifPresent(all -> {
            loadTimes(PREFIX, all, shown);
            Map<Labels, Double> states = new HashMap<>();
            for (Glimpse.State state : Glimpse.State.values()) {
                states.put(Labels.of("state", state.name().toLowerCase(Locale.ROOT)), (double)
                        all.stream().filter(one -> one.state() == state).count());
            }
            shown.gauges(PREFIX + "num_partitions", "Coordinators", states);
            census(all.stream().map(Glimpse::seen).filter(Objects::nonNull).toList(), shown);
        });
        await(transactions.glimpse(_ -> true))
                .ifPresent(all -> loadTimes("kafka_server_transaction_coordinator_metrics_", all, shown));
        return shown.snapshots();
    }

    private static <T> Optional<List<T>> await(List<CompletableFuture<List<T>>> shards) {
        return Patience.all(shards)
                .map(all -> all.stream().flatMap(List::stream).toList());
    }

    private static void loadTimes(String prefix, List<? extends Glimpse<?>> all, Families shown) {
        double[] ms = all.stream()
                .filter(one -> one.state() == Glimpse.State.ACTIVE)
                .mapToDouble(one -> one.loadNanos() / 1e6)
                .toArray();
        shown.gauges(
                prefix + "partition_load_time_max",
                "Longest load",
                Map.of(Labels.EMPTY, Arrays.stream(ms).max().orElse(Double.NaN)));
        shown.gauges(
                prefix + "partition_load_time_avg",
                "Mean load",
                Map.of(Labels.EMPTY, Arrays.stream(ms).average().orElse(Double.NaN)));
    }

    private static void census(List<GroupCensus> all, Families shown) {
        long offsets = all.stream().mapToLong(GroupCensus::offsets).sum();
        shown.gauge(PREFIX + "offset_count", "Offsets", offsets);
        shown.gauge(OLDER + "numoffsets", "Offsets", offsets);
        Map<Labels, Double> classic = byState(all, GroupType.CLASSIC, CLASSIC);
        Map<Labels, Double> consumer = byState(all, GroupType.CONSUMER, CONSUMER);
        shown.gauges(PREFIX + "classic_group_count", "Classic groups", classic);
        shown.gauges(PREFIX + "consumer_group_count", "Groups of KIP-848", consumer);
        shown.gauges(
                PREFIX + "group_count",
                "Groups",
                Map.of(
                        Labels.of("protocol", "classic"),
                        sum(classic),
                        Labels.of("protocol", "consumer"),
                        sum(consumer)));
        shown.gauge(OLDER + "numgroups", "Classic groups", (long) sum(classic));
        classic.forEach((state, count) -> shown.gauge(
                OLDER + "numgroups" + state.getValue(0).toLowerCase(Locale.ROOT), "Classic groups", count.longValue()));
    }

    private static Map<Labels, Double> byState(List<GroupCensus> all, GroupType type, List<String> states) {
        return states.stream()
                .collect(Collectors.toMap(state -> Labels.of("state", state), state -> (double) all.stream()
                        .mapToLong(one -> one.groups().getOrDefault(new GroupCensus.Kind(type, state), 0L))
                        .sum()));
    }

    private static double sum(Map<Labels, Double> counts) {
        return counts.values().stream().mapToDouble(Double::doubleValue).sum();
    }
}
