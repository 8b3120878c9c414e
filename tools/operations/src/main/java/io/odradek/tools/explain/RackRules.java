package io.odradek.tools.explain;

import io.odradek.common.rack.RackLayout;
import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.BrokerStatus;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.state.PartitionView;
import io.odradek.tools.state.RackSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the partitions that are in sync in too few racks, those whose assignment lets the loss of one rack stop or lose them, and consumers
 * that read across racks. Pure.
 */
record RackRules(ClusterFacts facts, SuggestedCommands commands) {
    private static final long CROSS_RACK_BYTES_PER_SECOND = 1 << 20;

    List<Finding> findings() {
        var layout =
                new RackLayout(facts.brokers().stream().collect(Collectors.toMap(BrokerFacts::id, BrokerFacts::rack)));
        Map<RackLayout.Dependence, List<PartitionView>> dependent =
                new TreeMap<>(Comparator.comparing(RackLayout.Dependence::loss)
                        .reversed()
                        .thenComparing(RackLayout.Dependence::rack));
        for (PartitionView partition : facts.partitions()) {
            layout.dependence(partition.replicas(), facts.adding(partition), facts.minIsr(partition))
                    .ifPresent(found -> dependent
                            .computeIfAbsent(found, _ -> new ArrayList<>())
                            .add(partition));
        }
        return Stream.concat(
                        Stream.of(false, true).flatMap(fallback -> underMinRacks(fallback).stream()),
                        dependent.entrySet().stream()
                                .map(entry -> finding(entry.getKey(), FindingFormat.partitions(entry.getValue()))))
                .toList();
    }

    /** Consumers whose rack is unknown do not count. */
    List<Finding> traffic() {
        Set<String> racks = facts.brokers().stream().map(BrokerFacts::rack).collect(Collectors.toSet());
        long within = 0;
        SortedMap<String, Long> across = new TreeMap<>();
        for (BrokerFacts broker : facts.brokers()) {
            BrokerStatus before = facts.before().reports().status().get(broker.id());
            BrokerStatus after = facts.after().reports().status().get(broker.id());
            if (before == null || after == null || broker.rack().isEmpty()) {
                continue;
            }
            for (var read : after.fetchedBytes().entrySet()) {
                long bytes = Math.max(0, read.getValue() - before.fetchedBytes().getOrDefault(read.getKey(), 0L));
                if (read.getKey().equals(broker.rack())) {
                    within += bytes;
                } else if (bytes > 0 && racks.contains(read.getKey())) {
                    across.merge(read.getKey(), bytes, Long::sum);
                }
            }
        }
        long total = across.values().stream().mapToLong(Long::longValue).sum();
        long perSecond = total * 1000 / facts.windowMs();
        if (perSecond < CROSS_RACK_BYTES_PER_SECOND || total <= within) {
            return List.of();
        }
        return List.of(
                Finding.warning(
                        "cross-rack-reads",
                        "Consumers in racks %s read %s/s from brokers in other racks, which is %d %% of what consumers with a known rack read."
                                .formatted(
                                        FindingFormat.all(across.keySet()),
                                        FindingFormat.bytes(perSecond),
                                        100 * total / (total + within)),
                        facts.brokerSettings().text("replica.selector.class").endsWith("RackAwareReplicaSelector")
                                ? "Set client.rack on these consumers, and give their topics an in-sync replica in their racks."
                                : "Set client.rack on these consumers, and on the brokers replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector."));
    }

    private Optional<Finding> underMinRacks(boolean fallback) {
        Map<String, RackSettings> byTopic = new HashMap<>();
        IntFunction<String> racks = facts.racks();
        List<PartitionView> partitions = facts.where(one -> {
            RackSettings settings = byTopic.computeIfAbsent(one.topic(), _ -> facts.rackSettings(facts.settings(one)));
            return one.hasLeader()
                    && settings.fallback() == fallback
                    && !settings.isr().hasRacks(one.isr(), facts.replicationFactor(one), racks);
        });
        if (partitions.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> outOfSync = partitions.stream()
                .flatMap(one -> one.outOfSync().stream())
                .distinct()
                .toList();
        String effect = fallback
                ? "If a whole rack is out, writes are acknowledged without it; otherwise those with acks=all fail."
                : "Writes with acks=all fail with NOT_ENOUGH_REPLICAS.";
        return Optional.of(Finding.problem(
                "under-min-racks",
                "The in-sync replicas of %s are in fewer racks than min.insync.racks. %s"
                        .formatted(FindingFormat.partitions(partitions), effect),
                outOfSync.isEmpty()
                        ? "Reassign the replicas to more racks."
                        : "Bring %s back in sync.".formatted(FindingFormat.ids("broker", outOfSync))));
    }

    private Finding finding(RackLayout.Dependence dependence, String partitions) {
        return switch (dependence.loss()) {
            case RECORDS ->
                Finding.warning(
                        "single-rack",
                        "All replicas of %s are in rack %s, so its loss would lose their records."
                                .formatted(partitions, dependence.rack()),
                        "Spread the replicas over the racks. This prints a plan:",
                        commands.of("balance", ""));
            case WRITES ->
                Finding.warning(
                        "rack-loss-blocks-writes",
                        "The loss of rack %s would leave %s with fewer replicas than min.insync.replicas, so that writes with acks=all would fail."
                                .formatted(dependence.rack(), partitions),
                        "Spread the replicas over the racks. If this plan does not move them, add a rack or raise the replication factor:",
                        commands.of("balance", ""));
        };
    }
}
