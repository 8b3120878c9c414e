package io.odradek.broker.metrics;

import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.group.GroupCounts;
import io.odradek.broker.coordinator.group.GroupEvent;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.broker.coordinator.runtime.CoordinatorStatus;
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
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** JMX-only metrics for this broker's coordinators, and for their groups by protocol and state. Thread-safe. */
public record CoordinatorMetrics(
        HostedCoordinators<GroupCoordinator> groups, GroupEventCounters events, HostedCoordinators<?> transactions)
        implements MultiCollector {
    private static final String PREFIX = "kafka_server_group_coordinator_metrics_";
    private static final String LEGACY_PREFIX = "kafka_coordinator_group_groupmetadatamanager_";
    private static final List<String> CLASSIC = List.of("Empty", "PreparingRebalance", "CompletingRebalance", "Stable");
    private static final List<String> CONSUMER = List.of("Empty", "Assigning", "Reconciling", "Stable");

    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.counter(PREFIX + "offset_commit", "Offsets committed", events.commits.sum());
        metrics.counter(
                PREFIX + "group_completed_rebalance",
                "Completed rebalances of classic groups",
                events.classicRebalances.sum());
        metrics.counter(
                PREFIX + "consumer_group_rebalance",
                "Rebalances of consumer groups (KIP-848)",
                events.consumerRebalances.sum());
        await(groups.status(GroupCoordinator::counts)).ifPresent(all -> {
            loadTimes(PREFIX, all, metrics);
            Map<Labels, Double> states = new HashMap<>();
            for (CoordinatorStatus.State state : CoordinatorStatus.State.values()) {
                states.put(Labels.of("state", state.name().toLowerCase(Locale.ROOT)), (double)
                        all.stream().filter(one -> one.state() == state).count());
            }
            metrics.gauges(PREFIX + "num_partitions", "Coordinators", states);
            addGroupCounts(
                    all.stream()
                            .map(CoordinatorStatus::value)
                            .filter(Objects::nonNull)
                            .toList(),
                    metrics);
        });
        await(transactions.status(_ -> true))
                .ifPresent(all -> loadTimes("kafka_server_transaction_coordinator_metrics_", all, metrics));
        return metrics.snapshots();
    }

    private static <T> Optional<List<T>> await(List<CompletableFuture<List<T>>> shards) {
        return ScrapeTimeout.awaitAll(shards)
                .map(all -> all.stream().flatMap(List::stream).toList());
    }

    private static void loadTimes(String prefix, List<? extends CoordinatorStatus<?>> all, MetricsBuilder metrics) {
        double[] ms = all.stream()
                .filter(one -> one.state() == CoordinatorStatus.State.ACTIVE)
                .mapToDouble(one -> one.loadNanos() / 1e6)
                .toArray();
        metrics.gauges(
                prefix + "partition_load_time_max",
                "Maximum time to load a coordinator partition",
                Map.of(Labels.EMPTY, Arrays.stream(ms).max().orElse(Double.NaN)));
        metrics.gauges(
                prefix + "partition_load_time_avg",
                "Average time to load a coordinator partition",
                Map.of(Labels.EMPTY, Arrays.stream(ms).average().orElse(Double.NaN)));
    }

    private static void addGroupCounts(List<GroupCounts> all, MetricsBuilder metrics) {
        long offsets = all.stream().mapToLong(GroupCounts::offsets).sum();
        metrics.gauge(PREFIX + "offset_count", "Offsets", offsets);
        metrics.gauge(LEGACY_PREFIX + "numoffsets", "Offsets", offsets);
        Map<Labels, Double> classic = byState(all, GroupType.CLASSIC, CLASSIC);
        Map<Labels, Double> consumer = byState(all, GroupType.CONSUMER, CONSUMER);
        metrics.gauges(PREFIX + "classic_group_count", "Classic groups", classic);
        metrics.gauges(PREFIX + "consumer_group_count", "Consumer groups (KIP-848)", consumer);
        metrics.gauges(
                PREFIX + "group_count",
                "Groups",
                Map.of(
                        Labels.of("protocol", "classic"),
                        sum(classic),
                        Labels.of("protocol", "consumer"),
                        sum(consumer)));
        metrics.gauge(LEGACY_PREFIX + "numgroups", "Classic groups", (long) sum(classic));
        classic.forEach((state, count) -> metrics.gauge(
                LEGACY_PREFIX + "numgroups" + state.getValue(0).toLowerCase(Locale.ROOT),
                "Classic groups",
                count.longValue()));
    }

    private static Map<Labels, Double> byState(List<GroupCounts> all, GroupType type, List<String> states) {
        return states.stream()
                .collect(Collectors.toMap(state -> Labels.of("state", state), state -> (double) all.stream()
                        .mapToLong(one -> one.groups().getOrDefault(new GroupCounts.TypeAndState(type, state), 0L))
                        .sum()));
    }

    private static double sum(Map<Labels, Double> counts) {
        return counts.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** Counts offset commits and rebalances across all group coordinators that this broker has hosted. Thread-safe. */
    public static final class GroupEventCounters implements Consumer<GroupEvent> {
        final LongAdder commits = new LongAdder();
        final LongAdder classicRebalances = new LongAdder();
        final LongAdder consumerRebalances = new LongAdder();

        @Override
        public void accept(GroupEvent event) {
            switch (event) {
                case OFFSET_COMMITTED -> commits.increment();
                case CLASSIC_REBALANCE -> classicRebalances.increment();
                case CONSUMER_REBALANCE -> consumerRebalances.increment();
            }
        }
    }
}
