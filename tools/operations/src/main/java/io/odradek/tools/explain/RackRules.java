package io.odradek.tools.explain;

import io.odradek.common.rack.RackLayout;
import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.state.PartitionView;
import io.odradek.tools.state.RackSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the partitions that are in sync in too few racks, and those whose assignment lets the loss of one rack stop or lose them. Pure. */
record RackRules(ClusterFacts facts, SuggestedCommands commands) {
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

    private Optional<Finding> underMinRacks(boolean fallback) {
        List<PartitionView> partitions = facts.where(one -> {
            RackSettings settings = facts.rackSettings(one);
            return one.hasLeader()
                    && settings.fallback() == fallback
                    && !settings.isr().hasRacks(one.isr(), one.replicas().size(), facts::rackOf);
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
