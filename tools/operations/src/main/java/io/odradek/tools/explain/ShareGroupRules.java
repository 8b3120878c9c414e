package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.GroupFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Diagnoses one share group. Its start offset may stand still for long while later records are processed, so progress is
 * judged by the acknowledgements that its partitions' leaders report. Pure.
 *
 * @param targeted whether the question is about this group
 */
record ShareGroupRules(GroupProgress group, SuggestedCommands commands, boolean targeted) {
    private static final String ENABLE = "errors.deadletterqueue.group.enable=true";

    /** Reports the groups whose dead-letter records could not be written in either sample, even if they have no members. */
    static List<Finding> blockedByDeadLetters(
            ClusterFacts facts, SuggestedCommands commands, Predicate<String> groups) {
        Map<String, List<ConsumerActivity.GroupPartition>> blocked = facts.after().activity().shares().keySet().stream()
                .filter(key -> groups.test(key.group()) && isBlocked(facts, key))
                .collect(Collectors.groupingBy(
                        ConsumerActivity.GroupPartition::group, TreeMap::new, Collectors.toList()));
        return blocked.values().stream()
                .map(keys -> deadLetters(facts, commands, keys))
                .toList();
    }

    private static boolean isBlocked(ClusterFacts facts, ConsumerActivity.GroupPartition key) {
        return Stream.of(facts.before(), facts.after())
                .map(sample -> sample.activity().shares().get(key))
                .allMatch(share -> share != null && !share.deadLetterFailure().isEmpty());
    }

    private static Finding deadLetters(
            ClusterFacts facts, SuggestedCommands commands, List<ConsumerActivity.GroupPartition> keys) {
        List<ConsumerActivity.ShareDelivery> shares =
                keys.stream().map(facts.after().activity().shares()::get).toList();
        ConsumerActivity.ShareDelivery first = shares.getFirst();
        String topic = first.deadLetterTopic();
        String text =
                "Share group %s cannot write %s of %s to its dead-letter topic %s: %s. They count against share.partition.max.record.locks (%d), %s."
                        .formatted(
                                keys.getFirst().group(),
                                FindingFormat.count(
                                        shares.stream()
                                                .mapToLong(ConsumerActivity.ShareDelivery::pendingDeadLetters)
                                                .sum(),
                                        "record"),
                                FindingFormat.partitions(keys.stream()
                                        .map(ConsumerActivity.GroupPartition::partition)
                                        .toList()),
                                topic,
                                first.deadLetterFailure(),
                                first.maxLocks(),
                                shares.stream().anyMatch(one -> one.pendingDeadLetters() >= one.maxLocks())
                                        ? "so members receive no more records"
                                        : "at which members receive no more records");
        List<String> next;
        if (first.deadLetterFailure().startsWith("it does not exist")) {
            next = List.of(
                    "Create the topic. No record is lost, and delivery resumes by itself:", create(commands, topic));
        } else if (first.deadLetterFailure().startsWith("it lacks")) {
            next = List.of(
                    "Enable the topic for dead-letter records:",
                    commands.of("configs", "--alter --topic ? --add-config ?", topic, ENABLE));
        } else {
            next = List.of(
                    "Correct the group's errors.deadletterqueue.topic.name, or repair that topic:",
                    commands.explain("--topic ?", topic));
        }
        return new Finding(Severity.PROBLEM, "dead-letter-blocked", text, next);
    }

    private static String create(SuggestedCommands commands, String topic) {
        return commands.of("topics", "--create --topic ? --config ?", topic, ENABLE);
    }

    List<Finding> findings() {
        ClusterFacts facts = group.facts();
        GroupFacts now = group.now();
        List<Finding> findings = new ArrayList<>();
        boolean blocked = now.partitions().stream().anyMatch(one -> isBlocked(facts, key(one)));
        if (!blocked
                && !now.missingTopics().isEmpty()
                && !facts.brokerSettings()
                        .text("errors.deadletterqueue.auto.create.topics.enable")
                        .equalsIgnoreCase("true")) {
            findings.add(Finding.warning(
                    "dead-letter-topic-missing",
                    "The dead-letter topic %s of share group %s does not exist. Rejected records will wait for it, and block the group once they reach share.partition.max.record.locks."
                            .formatted(now.missingTopics().getFirst(), now.id()),
                    "Create it:",
                    create(commands, now.missingTopics().getFirst())));
        }
        List<TopicPartition> crowded = group.known().stream()
                .filter(one -> delivery(one)
                        .filter(ConsumerActivity.ShareDelivery::delayedLimitReached)
                        .isPresent())
                .toList();
        if (!crowded.isEmpty()) {
            findings.add(Finding.warning(
                    "delayed-records-limit",
                    "Share group %s has reached group.share.max.delayed.records on %s: records that are due wait behind records that are not."
                            .formatted(now.id(), FindingFormat.partitions(crowded)),
                    "Raise that limit in server.properties, or use a topic with delivery.delay.ms for long delays."));
        }
        if (targeted && !blocked) {
            stall().ifPresent(findings::add);
        }
        if (targeted) {
            findings.add(state());
        }
        return findings;
    }

    private ConsumerActivity.GroupPartition key(TopicPartition partition) {
        return new ConsumerActivity.GroupPartition(group.id(), partition);
    }

    private Optional<ConsumerActivity.ShareDelivery> delivery(TopicPartition partition) {
        return Optional.ofNullable(group.facts().after().activity().shares().get(key(partition)));
    }

    private long acknowledged(TopicPartition partition) {
        ConsumerActivity.ShareDelivery earlier =
                group.facts().before().activity().shares().get(key(partition));
        return delivery(partition)
                .map(now -> earlier == null
                                || earlier.broker() != now.broker()
                                || earlier.acknowledged() > now.acknowledged()
                        ? now.acknowledged()
                        : now.acknowledged() - earlier.acknowledged())
                .orElse(0L);
    }

    private Optional<Finding> stall() {
        GroupFacts now = group.now();
        List<TopicPartition> stalled = group.known().stream()
                .filter(one -> group.isStalled(one) && acknowledged(one) == 0)
                .toList();
        String describe = commands.of("share-groups", "--describe --group ?", now.id());
        if (now.members().isEmpty()) {
            return stalled.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Finding.problem(
                            "group-empty",
                            "Share group %s has no members, and unfinished records on %s."
                                    .formatted(now.id(), FindingFormat.partitions(stalled)),
                            "Start its consumers.",
                            describe));
        }
        if (Stream.of(group.before(), now)
                .flatMap(one -> one.members().stream())
                .allMatch(member -> member.assigned().isEmpty())) {
            return Optional.of(Finding.problem(
                    "nothing-assigned",
                    "Share group %s has members, but no partition is assigned. Probably the subscription names a topic that does not exist, or that the consumers may not describe."
                            .formatted(now.id()),
                    "Compare the subscription with the topics:",
                    commands.of("topics", "--list")));
        }
        List<TopicPartition> locked = stalled.stream()
                .filter(one -> delivery(one)
                        .filter(share -> share.locked() >= share.maxLocks())
                        .isPresent())
                .toList();
        return locked.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        "share-locks-exhausted",
                        "The members of share group %s hold share.partition.max.record.locks records of %s, and acknowledged none in %s. No further record is delivered until they do, or their locks expire."
                                .formatted(now.id(), FindingFormat.partitions(locked), group.window()),
                        "Read the members' logs. If they are merely slow, lower their max.poll.records or raise that limit.",
                        describe));
    }

    private Finding state() {
        List<TopicPartition> known = group.known();
        List<ConsumerActivity.ShareDelivery> shares =
                known.stream().flatMap(one -> delivery(one).stream()).toList();
        String delivery = shares.isEmpty()
                ? ""
                : " Acknowledged in %s: %s; acquired now: %d; waiting for their delivery.time: at least %d."
                        .formatted(
                                group.window(),
                                GroupProgress.records(known, this::acknowledged),
                                shares.stream()
                                        .mapToLong(ConsumerActivity.ShareDelivery::locked)
                                        .sum(),
                                shares.stream()
                                        .mapToLong(ConsumerActivity.ShareDelivery::delayed)
                                        .sum());
        return Finding.ok(
                "group-state",
                "Share group %s has %s. On the %s that could be checked, %s follow its start offsets.%s%s"
                        .formatted(
                                group.id(),
                                FindingFormat.count(group.now().members().size(), "member"),
                                FindingFormat.count(known.size(), "partition"),
                                group.lag(known),
                                delivery,
                                group.undeliverable(known)));
    }
}
