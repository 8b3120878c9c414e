package io.odradek.tools.explain;

import io.odradek.common.rack.RackLayout;
import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.state.PartitionView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the partitions that the loss of one rack would stop or lose, because of where their replicas are assigned. Pure. */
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
        return dependent.entrySet().stream()
                .map(entry -> finding(entry.getKey(), FindingFormat.partitions(entry.getValue())))
                .toList();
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
