package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.GroupFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;

/**
 * Diagnoses why one consumer group makes no progress. Pure.
 *
 * @param targeted whether the question is about this group; otherwise only overdue records count
 */
record GroupRules(ClusterFacts facts, SuggestedCommands commands, GroupFacts before, GroupFacts now, boolean targeted) {

    static List<Finding> ofAll(ClusterFacts facts, SuggestedCommands commands, boolean targeted) {
        return new TreeMap<>(facts.after().groups())
                .values().stream()
                        .flatMap(now -> new GroupRules(
                                        facts,
                                        commands,
                                        facts.before().groups().getOrDefault(now.id(), now),
                                        now,
                                        targeted)
                                .findings().stream())
                        .toList();
    }

    private List<Finding> findings() {
        if (before.rebalancing() && now.rebalancing() && !isReconciling()) {
            return List.of(rebalancing());
        }
        List<TopicPartition> known = now.committed().keySet().stream()
                .filter(facts.after().ends()::containsKey)
                .filter(one -> targeted || now.owner(one).isPresent())
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                .toList();
        List<Finding> findings = new ArrayList<>();
        List<TopicPartition> outside = known.stream().filter(this::isOutOfRange).toList();
        if (!outside.isEmpty()) {
            findings.add(outOfRange(outside));
        }
        List<TopicPartition> stalledPartitions = known.stream()
                .filter(one -> !isOutOfRange(one) && isStalled(one))
                .toList();
        List<TopicPartition> unowned = stalledPartitions.stream()
                .filter(one -> now.owner(one).isEmpty())
                .toList();
        List<TopicPartition> owned =
                stalledPartitions.stream().filter(this::keepsOwner).toList();
        List<TopicPartition> reassigned = stalledPartitions.stream()
                .filter(one -> now.owner(one).isPresent() && !keepsOwner(one))
                .toList();
        if (!reassigned.isEmpty()) {
            findings.add(newlyAssigned(reassigned));
        }
        if (!unowned.isEmpty() && !now.rebalancing()) {
            findings.add(unread(unowned));
        }
        if (!owned.isEmpty()) {
            findings.add(stalled(owned, known));
        }
        List<TopicPartition> fallingBehind = known.stream()
                .filter(one -> read(one) > 0 && isOverdue(one) && facts.written(one) > 1.5 * read(one))
                .toList();
        if (!fallingBehind.isEmpty()) {
            findings.add(slow(fallingBehind));
        }
        if (targeted) {
            findings.add(state(known));
        }
        return findings;
    }

    private boolean hasSameMembers() {
        return before.members().stream()
                .map(GroupFacts.Member::id)
                .toList()
                .equals(now.members().stream().map(GroupFacts.Member::id).toList());
    }

    /** A healthy KIP-848 rebalance takes two heartbeats, which is longer than the interval between the samples. */
    private boolean isReconciling() {
        return hasSameMembers()
                && !before.members().equals(now.members())
                && Collections.disjoint(behind(before), behind(now));
    }

    private static List<String> behind(GroupFacts group) {
        return group.members().stream()
                .filter(GroupFacts.Member::behind)
                .map(GroupFacts.Member::id)
                .toList();
    }

    private boolean keepsOwner(TopicPartition partition) {
        Optional<String> owner = now.owner(partition).map(GroupFacts.Member::id);
        return owner.isPresent() && owner.equals(before.owner(partition).map(GroupFacts.Member::id));
    }

    private long offset(TopicPartition partition) {
        return now.committed().getOrDefault(partition, 0L);
    }

    private long read(TopicPartition partition) {
        return offset(partition) - before.committed().getOrDefault(partition, offset(partition));
    }

    private boolean isOverdue(TopicPartition partition) {
        return facts.logs().isOverdue(partition, offset(partition));
    }

    private boolean isOutOfRange(TopicPartition partition) {
        return offset(partition) < facts.logs().starts().getOrDefault(partition, 0L)
                || offset(partition) > facts.after().ends().getOrDefault(partition, Long.MAX_VALUE);
    }

    /** Whether records below the last stable offset were available the whole time, and the group committed none. */
    private boolean isStalled(TopicPartition partition) {
        return before.committed().containsKey(partition)
                && read(partition) == 0
                && offset(partition) < facts.before().stable().getOrDefault(partition, 0L)
                && (targeted || isOverdue(partition));
    }

    private String lag(List<TopicPartition> partitions) {
        return records(partitions, one -> facts.after().ends().getOrDefault(one, 0L) - offset(one));
    }

    private static String records(List<TopicPartition> partitions, ToLongFunction<TopicPartition> each) {
        return FindingFormat.count(
                partitions.stream()
                        .mapToLong(one -> Math.max(0, each.applyAsLong(one)))
                        .sum(),
                "record");
    }

    private String window() {
        return FindingFormat.time(facts.windowMs());
    }

    private String describe() {
        return commands.of("consumer-groups", "--describe --group ?", now.id());
    }

    private Finding rebalancing() {
        List<GroupFacts.Member> blocking =
                now.members().stream().filter(GroupFacts.Member::behind).toList();

        String prefix = "Group %s was rebalancing in both samples, %s apart.".formatted(now.id(), window());
        String members = commands.of("consumer-groups", "--describe --members --verbose --group ?", now.id());
        if (!hasSameMembers()) {
            return Finding.warning(
                    "members-changing",
                    "%s Its membership is changing: it had %d members, and now has %s."
                            .formatted(prefix, before.members().size(), FindingFormat.abbreviated(now.members())),
                    "Unless a deployment is in progress, look for consumers that crash or exceed"
                            + " max.poll.interval.ms.",
                    members);
        }
        return Finding.problem(
                "rebalance-stuck",
                ("%s It is probably waiting for a member that does not call poll(), until"
                                + " max.poll.interval.ms expires, or for one that died, until its session times out. %s")
                        .formatted(
                                prefix,
                                blocking.isEmpty()
                                        ? "Its members: " + FindingFormat.abbreviated(now.members()) + "."
                                        : "The new assignment has not been acknowledged by "
                                                + FindingFormat.abbreviated(blocking) + "."),
                "Find the member that is busy or blocked (a thread dump shows it), and restart it.",
                members);
    }

    private Finding newlyAssigned(List<TopicPartition> partitions) {
        return Finding.warning(
                "members-changing",
                ("Group %s committed nothing on %s for %s, with a lag of %s, but the assigned consumer is"
                                + " new and may not have had time yet.")
                        .formatted(now.id(), FindingFormat.partitions(partitions), window(), lag(partitions)),
                "Run this again. If the consumer is new each time, its log shows why it exits; the record"
                        + " at its committed offset may be the reason:",
                consumeCommand(partitions.getFirst()));
    }

    private Finding outOfRange(List<TopicPartition> partitions) {
        TopicPartition first = partitions.getFirst();
        long start = facts.logs().starts().getOrDefault(first, 0L);
        return Finding.problem(
                "offset-out-of-range",
                ("Group %s has committed offsets outside the log of %s. It committed offset %d of %s, %s."
                                + " Its consumers apply auto.offset.reset, or fail if that is none.")
                        .formatted(
                                now.id(),
                                FindingFormat.partitions(partitions),
                                offset(first),
                                first,
                                offset(first) < start
                                        ? "which now starts at %d: %s went unread"
                                                .formatted(start, FindingFormat.count(start - offset(first), "record"))
                                        : "which ends at "
                                                + facts.after().ends().get(first)),
                "To continue from the oldest record, stop the consumers and run:",
                commands.of(
                        "consumer-groups",
                        "--reset-offsets --group ? --topic ? --to-earliest --execute",
                        now.id(),
                        first.topic() + ":" + first.partition()));
    }

    private Finding unread(List<TopicPartition> partitions) {
        String waiting = "a lag of %s on %s".formatted(lag(partitions), FindingFormat.partitions(partitions));
        return now.members().isEmpty()
                ? Finding.problem(
                        "group-empty",
                        "Group %s has no members, and %s, with no progress for %s."
                                .formatted(now.id(), waiting, window()),
                        "Start its consumers. If they exit on their own, their log shows why; the record"
                                + " at the committed offset may be the reason:",
                        consumeCommand(partitions.getFirst()))
                : Finding.warning(
                        "partitions-unassigned",
                        "Group %s has %s, assigned to none of its members: they probably no longer subscribe to that topic."
                                .formatted(now.id(), waiting),
                        "Subscribe to it again, or drop these offsets with --delete-offsets.",
                        describe());
    }

    private Finding stalled(List<TopicPartition> partitions, List<TopicPartition> known) {
        List<TopicPartition> overdue =
                partitions.stream().filter(this::isOverdue).toList();
        if (overdue.isEmpty()) {
            return Finding.warning(
                    "no-recent-commit",
                    "Group %s committed nothing on %s for %s, with a lag of %s. That may be harmless: the records are less than a minute old and it may commit rarely, or only a transaction marker is left."
                            .formatted(now.id(), FindingFormat.partitions(partitions), window(), lag(partitions)),
                    "Watch it for longer than its commit interval:",
                    commands.explain("--group ? --sample-ms 60000", now.id()));
        }
        TopicPartition first = overdue.getFirst();
        String owners = FindingFormat.abbreviated(overdue.stream()
                .flatMap(one -> now.owner(one).stream())
                .distinct()
                .toList());
        String prefix =
                "Group %s committed nothing on %s for %s, with a lag of %s, the oldest from more than a minute ago."
                        .formatted(now.id(), FindingFormat.partitions(overdue), window(), lag(overdue));
        boolean ownerProgresses = known.stream()
                .anyMatch(one -> read(one) > 0
                        && now.owner(first).orElseThrow().assigned().contains(one));
        if (overdue.size() > 1 && !ownerProgresses) {
            return Finding.problem(
                    "consumer-stalled",
                    ("%s The consumer (%s) is still a member, and probably blocked, paused or failing"
                                    + " before it commits.")
                            .formatted(prefix, owners),
                    "Read that consumer's log, and take a thread dump of it.",
                    describe());
        }
        return Finding.problem(
                "poison-message",
                ("%s The consumer (%s) is still a member%s. Probably it fails repeatedly on the record at"
                                + " offset %d of %s, or on one soon after it.")
                        .formatted(
                                prefix,
                                owners,
                                ownerProgresses ? " and advances on other partitions" : "",
                                offset(first),
                                first),
                "Read that consumer's log, and look at the record:",
                consumeCommand(first),
                "To SKIP it, stop the group's consumers and run:",
                commands.of(
                        "consumer-groups",
                        "--reset-offsets --group ? --topic ? --to-offset ? --execute",
                        now.id(),
                        first.topic() + ":" + first.partition(),
                        offset(first) + 1));
    }

    private String consumeCommand(TopicPartition partition) {
        return commands.of(
                "console-consumer",
                "--topic ? --partition ? --offset ? --max-messages 1 --timeout-ms 10000",
                partition.topic(),
                partition.partition(),
                offset(partition));
    }

    private Finding slow(List<TopicPartition> partitions) {
        boolean canSpread =
                now.members().stream().anyMatch(member -> member.assigned().size() > 1);
        return Finding.warning(
                "group-slow",
                "Group %s falls behind on %s: in %s it committed %s, and producers wrote %s. Its lag there is %s."
                        .formatted(
                                now.id(),
                                FindingFormat.partitions(partitions),
                                window(),
                                records(partitions, this::read),
                                records(partitions, facts::written),
                                lag(partitions)),
                canSpread
                        ? "Start more consumers, or make each faster."
                        : "Make the consumers faster, or add partitions: more consumers alone would be idle.",
                describe());
    }

    private Finding state(List<TopicPartition> known) {
        String prefix = "Group %s has %s%s"
                .formatted(
                        now.id(),
                        FindingFormat.count(now.members().size(), "member"),
                        now.rebalancing() ? " and is rebalancing" : "");
        if (!now.members().isEmpty()
                && !now.rebalancing()
                && now.members().stream().allMatch(member -> member.assigned().isEmpty())) {
            return Finding.problem(
                    "nothing-assigned",
                    prefix
                            + ", but no partition is assigned. Probably the subscription names a topic that does not exist, or that the consumers may not describe.",
                    "Compare the subscription with the topics:",
                    commands.of("topics", "--list"));
        }
        if (now.committed().isEmpty()) {
            return Finding.warning(
                    "never-committed",
                    prefix
                            + ", but no committed offset, so its progress is unknown. It stores its"
                            + " offsets elsewhere, has had nothing to read, or fails before its"
                            + " first commit.",
                    "Check the consumers' log, enable.auto.commit and auto.offset.reset.",
                    describe());
        }
        return Finding.ok(
                "group-state",
                "%s. On the %s that could be checked it committed %s in %s, and has a lag of %s."
                        .formatted(
                                prefix,
                                FindingFormat.count(known.size(), "partition"),
                                records(known, this::read),
                                window(),
                                lag(known)));
    }
}
