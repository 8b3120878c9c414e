package io.odradek.tools.explain;

import io.odradek.common.objectstore.BackupAdvice;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.state.PartitionView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Diagnoses partitions that are offline, below {@code min.insync.replicas}, or not led by their preferred replica.
 * Pure.
 */
record PartitionLeaderRules(ClusterFacts facts, SuggestedCommands commands) {
    /** One example of an unclean election is enough. */
    private static final int MAX_EXAMINED = 100;

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        facts.where(one -> !one.hasLeader()).stream()
                .collect(
                        Collectors.groupingBy(PartitionLeaderRules::electable, LinkedHashMap::new, Collectors.toList()))
                .forEach((electable, partitions) -> findings.add(leaderless(electable, partitions)));
        List<PartitionView> belowMinIsr =
                facts.where(one -> one.hasLeader() && one.isr().size() < facts.minIsr(one));
        if (!belowMinIsr.isEmpty()) {
            findings.add(underMinIsr(belowMinIsr));
        }
        List<PartitionView> displaced = facts.where(one -> one.hasLeader()
                && one.outOfSync().isEmpty()
                && one.leader() != one.replicas().getFirst());
        if (displaced.size() * 10L > facts.partitions().size()
                && facts.brokerSettings().text("auto.leader.rebalance.enable").equalsIgnoreCase("false")) {
            findings.add(Finding.warning(
                    "leaders-unbalanced",
                    ("The preferred replica is in sync but does not lead %s, so other brokers carry its"
                                    + " load. With auto.leader.rebalance.enable=false this does not correct itself.")
                            .formatted(FindingFormat.partitions(displaced)),
                    commands.of("leader-election", "--election-type preferred --all-topic-partitions")));
        }
        return findings;
    }

    private static Set<Integer> electable(PartitionView partition) {
        return new TreeSet<>(partition.eligible().isEmpty() ? partition.isr() : partition.eligible());
    }

    private Finding leaderless(Set<Integer> electable, List<PartitionView> partitions) {
        String reason = electable.isEmpty()
                ? "No replica is known to have all committed records."
                : "All committed records are only on "
                        + electable.stream()
                                .map(id -> "broker " + id
                                        + (facts.isUnavailable(id)
                                                ? ", which is unavailable"
                                                : ", which runs without an intact log of them"))
                                .collect(Collectors.joining(", and "))
                        + ".";
        Optional<DestructiveAdvice> election = partitions.stream()
                .limit(MAX_EXAMINED)
                .flatMap(one -> DestructiveAdvice.electUnclean(facts, one, electable, commands).stream())
                .findFirst();
        String wait = electable.isEmpty()
                ? "Start the brokers of all replicas, with their original disks."
                : "Bring back broker %s with its original disk; it then becomes the leader automatically."
                        .formatted(electable.stream().map(String::valueOf).collect(Collectors.joining(" or ")));
        String backup = facts.tiering()
                .newestBackup()
                .map(one -> " "
                        + BackupAdvice.of("in %s that is %s old"
                                .formatted(one.location(), FindingFormat.time(one.backupAgeMs()))))
                .orElse("");
        return Finding.problem(
                        "no-leader",
                        "There is no leader for %s, so reads and writes fail. %s"
                                .formatted(FindingFormat.partitions(partitions), reason),
                        election.isPresent()
                                ? wait + backup
                                : wait
                                        + " Nothing shows that these records are lost. If a disk is, start its broker with a new one, and run this again."
                                        + backup)
                .with(election);
    }

    private Finding underMinIsr(List<PartitionView> partitions) {
        PartitionView first = partitions.stream()
                .filter(one -> !one.topic().startsWith("__"))
                .findFirst()
                .orElse(partitions.getFirst());
        String missing = FindingFormat.ids(
                "broker",
                partitions.stream()
                        .flatMap(one -> one.outOfSync().stream())
                        .distinct()
                        .toList());
        return Finding.problem(
                        "under-min-isr",
                        ("Writes with acks=all to %s fail with NOT_ENOUGH_REPLICAS, and consumers see no new"
                                        + " records: %s has %s, and min.insync.replicas requires %d. Out of sync: %s.")
                                .formatted(
                                        FindingFormat.partitions(partitions),
                                        first,
                                        FindingFormat.count(first.isr().size(), "in-sync replica"),
                                        facts.minIsr(first),
                                        missing),
                        "Bring %s back in sync, or reassign the replicas to other brokers.".formatted(missing))
                .with(DestructiveAdvice.lowerMinIsr(facts, first, commands));
    }
}
