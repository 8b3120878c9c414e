package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.NextRecord;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Diagnoses the partitions on which a group's offset stands still although a member owns them and records are
 * deliverable. The member's fetches and commits show whether it is at fault. Pure.
 *
 * @param targeted whether the question is about this group
 * @param advancing the ids of the members whose offset moved on some partition
 */
record StallRules(GroupProgress group, SuggestedCommands commands, boolean targeted, Set<String> advancing) {
    /** The default {@code max.poll.interval.ms}: a healthy consumer may spend this long on the records of one poll. */
    private static final long BUSY_MS = 300_000;

    private enum Behaviour {
        /** It fetches the same records again and again. */
        RETRYING,
        /** It fetches further records, and commits later. */
        READING,
        /** It polls, but does not fetch this partition. */
        PAUSED,
        /** No sign of life, or too little is known. */
        SILENT
    }

    StallRules(GroupProgress group, SuggestedCommands commands, boolean targeted) {
        this(
                group,
                commands,
                targeted,
                group.now().members().stream()
                        .filter(member -> member.assigned().stream().anyMatch(one -> group.read(one) > 0))
                        .map(GroupFacts.Member::id)
                        .collect(Collectors.toSet()));
    }

    List<Finding> findings(List<TopicPartition> stalled) {
        TrafficRules traffic = new TrafficRules(group.facts(), commands);
        List<Finding> findings = new ArrayList<>();
        Map<String, Boolean> throttled = new HashMap<>();
        Map<Behaviour, List<TopicPartition>> byBehaviour = stalled.stream()
                .filter(one -> !throttled.computeIfAbsent(owner(one).client(), traffic::throttlesFetches))
                .collect(Collectors.groupingBy(
                        this::behaviour, () -> new EnumMap<>(Behaviour.class), Collectors.toList()));
        byBehaviour.forEach((behaviour, partitions) -> (switch (behaviour) {
                    case RETRYING -> Optional.of(retrying(partitions));
                    case READING -> targeted ? Optional.of(reading(partitions)) : Optional.<Finding>empty();
                    case PAUSED -> Optional.of(paused(partitions));
                    case SILENT -> Optional.of(silent(partitions));
                })
                .ifPresent(findings::add));
        return findings;
    }

    private GroupFacts.Member owner(TopicPartition partition) {
        return group.now().owner(partition).orElseThrow();
    }

    private Behaviour behaviour(TopicPartition partition) {
        if (group.retries(partition).isPresent()) {
            return Behaviour.RETRYING;
        }
        if (group.isReading(partition)) {
            return Behaviour.READING;
        }
        boolean polls = group.commitAgeMs(partition)
                        .filter(ms -> ms < group.facts().windowMs())
                        .isPresent()
                || ownerAdvances(partition);
        return polls && group.isTraced() && group.fetches(partition).isEmpty() ? Behaviour.PAUSED : Behaviour.SILENT;
    }

    private boolean ownerAdvances(TopicPartition partition) {
        return advancing.contains(owner(partition).id());
    }

    private String noCommit(List<TopicPartition> partitions) {
        return "Group %s committed nothing on %s for %s, with a lag of %s"
                .formatted(group.id(), FindingFormat.partitions(partitions), group.window(), group.lag(partitions));
    }

    private String owners(List<TopicPartition> partitions) {
        return FindingFormat.abbreviated(
                partitions.stream().map(this::owner).distinct().toList());
    }

    private Finding retrying(List<TopicPartition> partitions) {
        TopicPartition first =
                partitions.stream().filter(this::ownerAdvances).findFirst().orElse(partitions.getFirst());
        long offset =
                group.retries(first).map(ConsumerActivity.Fetches::rereadOffset).orElseThrow();
        if (partitions.size() > 1 && !ownerAdvances(first)) {
            return Finding.problem(
                    "consumer-stalled",
                    ("%s. The consumer (%s) fetches the same records again and again on all of them, so the cause is"
                                    + " probably not one record, but something that it depends on.")
                            .formatted(noCommit(partitions), owners(partitions)),
                    "Read that consumer's log.",
                    describe());
        }
        Optional<DestructiveAdvice> skip = DestructiveAdvice.skipRecord(group, first, commands);
        return Finding.problem(
                        "poison-message",
                        ("%s. The consumer (%s) keeps fetching offset %d of %s again%s. Probably it fails repeatedly on that"
                                        + " record, on one soon after it, or on something that it depends on.%s")
                                .formatted(
                                        noCommit(partitions),
                                        owner(first),
                                        offset,
                                        first,
                                        ownerAdvances(first) ? ", and advances on other partitions" : "",
                                        group.facts()
                                                        .logs()
                                                        .probe(first, offset)
                                                        .isPresent()
                                                ? ""
                                                : " The record itself was not checked, which needs Read on the topic."),
                        "Read that consumer's log, and look at the record:",
                        commands.consume(first, offset))
                .with(skip);
    }

    private Finding reading(List<TopicPartition> partitions) {
        TopicPartition first = partitions.getFirst();
        return Finding.ok(
                "consumer-reading",
                "%s, but its consumer (%s) keeps fetching, and is at offset %d of %s. It commits less often than that%s."
                        .formatted(
                                noCommit(partitions),
                                owners(partitions),
                                group.fetches(first).orElseThrow().position(),
                                first,
                                group.commitAgeMs(first)
                                        .map(ms -> "; its last commit was " + FindingFormat.time(ms) + " ago")
                                        .orElse("")));
    }

    private Finding paused(List<TopicPartition> partitions) {
        TopicPartition first = partitions.getFirst();
        return Finding.ok(
                "consumer-paused",
                ("Group %s did not advance on %s for %s, with a lag of %s. Its consumer (%s) still commits, but does not"
                                + " fetch there: the application has paused it, or has not finished the records that it holds.")
                        .formatted(
                                group.id(),
                                FindingFormat.partitions(partitions),
                                group.window(),
                                group.lag(partitions),
                                owners(partitions)),
                "If that is not intended, look in the consumer's log for a record that it cannot deserialize. The next one is:",
                commands.consume(first, group.offset(first)));
    }

    private Finding silent(List<TopicPartition> partitions) {
        List<TopicPartition> overdue =
                partitions.stream().filter(group::isOverdue).toList();
        if (overdue.isEmpty()) {
            return Finding.warning(
                    "no-recent-commit",
                    "%s. That may be harmless: the records have been deliverable for less than a minute. %s"
                            .formatted(noCommit(partitions), checked(partitions.getFirst())),
                    "Watch it for longer than its commit interval:",
                    watch());
        }
        TopicPartition first = overdue.getFirst();
        String prefix = noCommit(overdue) + ", the oldest from more than a minute ago.";
        if (!targeted
                && overdue.stream()
                        .allMatch(one -> group.commitAgeMs(one)
                                .filter(ms -> ms < BUSY_MS)
                                .isPresent())) {
            return Finding.ok(
                    "consumer-busy",
                    "%s Its consumer (%s) may be paused, or busy with the records of one poll. %s"
                            .formatted(prefix, owners(overdue), checked(first)),
                    "If it should advance faster, watch it for longer:",
                    watch());
        }
        return Finding.problem(
                "consumer-stalled",
                "%s The consumer (%s) is still a member, and probably blocked, paused, %sor failing before it commits. %s"
                        .formatted(
                                prefix,
                                owners(overdue),
                                group.now().type() == GroupFacts.Type.STREAMS ? "restoring its state, " : "very slow, ",
                                checked(first)),
                "Read that consumer's log, and take a thread dump of it.",
                describe());
    }

    /** Says what is known, and what could not be checked. */
    private String checked(TopicPartition partition) {
        List<String> known = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        if (group.next(partition).orElse(null) instanceof NextRecord.Intact(long offset)) {
            known.add("the record at offset %d of %s is due and intact".formatted(offset, partition));
        } else {
            unknown.add("whether the next offset holds a readable record, which needs Read on the topic");
        }
        if (group.fetches(partition).isPresent()) {
            known.add("the consumer fetched some records again, but too rarely to blame one");
        } else if (group.isTraced()) {
            known.add("the consumer sent no fetch");
        } else {
            unknown.add("whether the consumer fetches");
        }
        group.commitAgeMs(partition)
                .ifPresent(ms -> known.add("its last commit was " + FindingFormat.time(ms) + " ago"));
        return ((known.isEmpty() ? "" : "Checked: " + String.join("; ", known) + ".")
                        + (unknown.isEmpty() ? "" : " Not checked: " + String.join("; ", unknown) + "."))
                .strip();
    }

    private String watch() {
        return commands.explain("--group ? --sample-ms 60000", group.id());
    }

    private String describe() {
        return commands.of(group.now().type().tool(), "--describe --group ?", group.id());
    }
}
