package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Broker;
import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Partition;
import io.odradek.tools.explain.facts.Quorum;
import io.odradek.tools.partitions.Stopping;
import io.odradek.tools.partitions.Stopping.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What happens if some nodes stop now. What never had redundancy is a warning, for no waiting would make it safe. What is
 * not known is not safe. Pure.
 */
record StopRules(Facts facts, Commands commands, Set<Integer> nodes) {

    private enum Fate {
        UNHARMED,
        OFFLINE,
        READ_ONLY,
        ONLY_REPLICA,
        ALL_NEEDED
    }

    List<Finding> findings() {
        if (!(facts.quorum() instanceof Quorum.Led quorum)) {
            return Stream.concat(Stream.of(unknown()), new QuorumRules(facts, commands).findings().stream())
                    .toList();
        }
        Set<Integer> known = new TreeSet<>();
        facts.brokers().forEach(broker -> known.add(broker.id()));
        quorum.voters().forEach(voter -> known.add(voter.id()));
        List<Integer> strangers =
                nodes.stream().filter(id -> !known.contains(id)).toList();
        if (!strangers.isEmpty()) {
            return List.of(Finding.problem(
                    "unknown-node",
                    "The brokers and voters are %s; that does not include %s."
                            .formatted(Words.all(known), Words.ids("node", strangers)),
                    "Give the node.id from the node's server.properties."));
        }
        List<Finding> findings = new ArrayList<>();
        majority(quorum).ifPresent(findings::add);
        facts.partitions().stream()
                .collect(Collectors.groupingBy(this::fate, TreeMap::new, Collectors.toList()))
                .forEach((fate, partitions) -> finding(fate, partitions).ifPresent(findings::add));
        List<Broker> silent = facts.brokers().stream()
                .filter(broker -> !broker.fenced() && !broker.answers() && !nodes.contains(broker.id()))
                .toList();
        if (!facts.gaps().isEmpty() || !silent.isEmpty()) {
            findings.add(unknown());
        }
        if (findings.stream().noneMatch(finding -> finding.severity() == Severity.PROBLEM)) {
            findings.add(safe(quorum, findings.isEmpty()));
        }
        return findings;
    }

    private List<Integer> inSync(Partition partition) {
        // One that stops counts although it was away when brokers were listed: the ISR was read later.
        return partition.isr().stream()
                .filter(id -> nodes.contains(id) || !facts.isAway(id))
                .toList();
    }

    private long left(Partition partition) {
        return new Stopping(nodes).left(inSync(partition));
    }

    private Fate fate(Partition partition) {
        return switch (new Stopping(nodes)
                .ofPartition(partition.replicas(), inSync(partition), facts.minIsr(partition))) {
            case SAFE -> Fate.UNHARMED;
            case NO_REDUNDANCY -> left(partition) == 0 ? Fate.ONLY_REPLICA : Fate.ALL_NEEDED;
            case UNSAFE -> left(partition) == 0 ? Fate.OFFLINE : Fate.READ_ONLY;
        };
    }

    private Optional<Finding> finding(Fate fate, List<Partition> partitions) {
        String names = Words.partitions(partitions);
        Partition first = partitions.getFirst();
        String wait = remedy(partitions.stream()
                .flatMap(
                        one -> one.replicas().stream().filter(id -> !inSync(one).contains(id))));
        return switch (fate) {
            case UNHARMED -> Optional.empty();
            case OFFLINE ->
                Optional.of(Finding.problem(
                        "would-lose-leader",
                        "Not safe: %s would have no in-sync replica left, so reads and writes would fail%s."
                                .formatted(
                                        names,
                                        partitions.stream().anyMatch(this::electsUncleanly)
                                                ? ", or unclean.leader.election.enable would let a replica lead that LACKS records"
                                                : ""),
                        wait,
                        commands.explain("")));
            case READ_ONLY ->
                Optional.of(Finding.problem(
                        "would-block-writes",
                        "Not safe: %s would fall below min.insync.replicas, so writes with acks=all would fail. %s needs %d in sync and would have %d."
                                .formatted(names, first, facts.minIsr(first), left(first)),
                        wait,
                        commands.explain("")));
            case ONLY_REPLICA ->
                Optional.of(Finding.warning(
                        "no-redundancy",
                        "There is only one replica of %s, so reads and writes fail until its broker is back."
                                .formatted(names),
                        "Accept the pause, or add replicas first with kafka-reassign-partitions.sh."));
            case ALL_NEEDED ->
                Optional.of(Finding.warning(
                        "no-redundancy",
                        "min.insync.replicas asks for every replica of %s, so writes with acks=all fail until all are back."
                                .formatted(names),
                        "Accept the pause, add replicas first, or see what a lower value would mean:",
                        commands.explain("--topic ? --set ?", first.topic(), "min.insync.replicas=" + left(first))));
        };
    }

    private boolean electsUncleanly(Partition partition) {
        return facts.settings(partition).text("unclean.leader.election.enable").equalsIgnoreCase("true");
    }

    private String remedy(Stream<Integer> missing) {
        List<Integer> others =
                missing.distinct().filter(id -> !nodes.contains(id)).toList();
        return others.isEmpty()
                ? "Stop fewer nodes at a time, and check the cluster in between:"
                : "First bring %s back in sync. This tells what is in the way:".formatted(Words.ids("node", others));
    }

    private Optional<Finding> majority(Quorum.Led quorum) {
        List<Integer> away = QuorumRules.behind(quorum, Stopping.VOTER_BEHIND_MS_MAX);
        List<Integer> present = quorum.voters().stream()
                .map(Quorum.Voter::id)
                .filter(id -> !away.contains(id))
                .toList();
        var stopping = new Stopping(nodes);
        Verdict verdict = stopping.ofQuorum(quorum.voters().size(), present);
        if (verdict == Verdict.SAFE) {
            return Optional.empty();
        }
        String effect =
                "quorum would have %d of %s and needs %d, so no leader could be elected and no metadata changed."
                        .formatted(
                                stopping.left(present),
                                Words.count(quorum.voters().size(), "voter"),
                                quorum.majority());
        return Optional.of(
                verdict == Verdict.NO_REDUNDANCY
                        ? Finding.warning(
                                "no-redundancy",
                                "The " + effect,
                                "Accept the pause, or grow the quorum to three controllers first.")
                        : Finding.problem(
                                "would-lose-quorum",
                                "Not safe: the " + effect,
                                remedy(away.stream()),
                                commands.explain("")));
    }

    private Finding unknown() {
        return Finding.problem(
                "safety-unknown",
                "Not known to be safe: the quorum, a broker or some topics could not be checked.",
                "Find out why before you stop anything:",
                commands.explain(""));
    }

    private Finding safe(Quorum.Led quorum, boolean wholly) {
        List<Partition> served =
                facts.where(one -> left(one) > 0 && left(one) < one.isr().size());
        return Finding.ok(
                "safe-to-stop",
                "%s to stop %s now. %s would get a new leader, and %s would go on with fewer in-sync replicas, %d of them with none to spare.%s"
                        .formatted(
                                wholly ? "It is safe" : "Apart from what never had redundancy, it is safe",
                                Words.ids("node", nodes),
                                Words.count(
                                        served.stream()
                                                .filter(one -> nodes.contains(one.leader()))
                                                .count(),
                                        "partition"),
                                Words.count(served.size(), "partition"),
                                served.stream()
                                        .filter(one -> left(one) <= facts.minIsr(one))
                                        .count(),
                                nodes.contains(quorum.leader())
                                                && quorum.voters().size() > 2
                                        ? " Another controller would become the active one."
                                        : ""),
                Stream.concat(
                                Stream.of("On the node's own machine:"),
                                nodes.stream()
                                        .sorted()
                                        .map(id -> Commands.quote(commands.folder() + "/kafka-server-stop.sh")
                                                + " --node-id=" + id))
                        .toArray(String[]::new));
    }
}
