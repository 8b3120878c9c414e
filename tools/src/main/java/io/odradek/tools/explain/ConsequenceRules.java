package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Change;
import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Group;
import io.odradek.tools.explain.facts.Partition;
import io.odradek.tools.explain.facts.Settings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** What a change of configuration would do to the records and clients that there are. Pure. */
record ConsequenceRules(Facts facts, Commands commands, Change change) {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String KEEP = "Deleted records do not come back with the old value: copy what you need first.";

    List<Finding> findings() {
        return Stream.of(
                        about(one -> expired(one) > 0, this::byAge),
                        about(one -> excess(one) > 0, this::bySize),
                        about(one -> raisesMinIsr(one) && one.isr().size() < minIsr(one), this::blocked),
                        about(one -> raisesMinIsr(one) && one.isr().size() == minIsr(one), this::tight),
                        about(
                                one -> minIsr(one) < facts.minIsr(one),
                                hit -> Finding.warning(
                                        "less-durable",
                                        "Writes with acks=all to %s could be acknowledged by %s instead of %d, and are lost if that many disks are."
                                                .formatted(
                                                        Words.partitions(hit),
                                                        Words.count(minIsr(hit.getFirst()), "replica"),
                                                        facts.minIsr(hit.getFirst())),
                                        "If this is for an outage, set it back afterwards.")),
                        about(
                                one -> gains(one, "cleanup.policy", "compact"),
                                hit -> Finding.warning(
                                        "would-compact",
                                        "Compaction would delete all but the last record of each key from %s, and records without a key would be refused."
                                                .formatted(Words.partitions(hit)),
                                        KEEP)),
                        about(
                                one -> gains(one, "unclean.leader.election.enable", "true"),
                                hit -> Finding.warning(
                                        "may-lose-records",
                                        "A replica that lacks acknowledged records could come to lead %s, and these records would be lost. Without a leader now, where that may happen at once: %s."
                                                .formatted(
                                                        Words.partitions(hit),
                                                        Words.count(
                                                                hit.stream()
                                                                        .filter(one -> !one.hasLeader())
                                                                        .count(),
                                                                "partition")),
                                        "For a single outage prefer kafka-leader-election.sh --election-type unclean, which acts once.")),
                        about(
                                one -> then(one).number("max.message.bytes", 0)
                                        < facts.settings(one).number("max.message.bytes", 0),
                                hit -> Finding.warning(
                                        "may-refuse-batches",
                                        "Batches above %s for %s would be refused with MESSAGE_TOO_LARGE. Stored ones stay readable."
                                                .formatted(
                                                        Words.bytes(then(hit.getFirst())
                                                                .number("max.message.bytes", 0)),
                                                        Words.partitions(hit)),
                                        "First lower batch.size and max.request.size of the producers to that.")))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Finding> about(Predicate<Partition> test, Function<List<Partition>, Finding> finding) {
        return Optional.of(facts.where(one -> facts.topics().containsKey(one.topic()) && test.test(one)))
                .filter(hit -> !hit.isEmpty())
                .map(finding);
    }

    private Settings then(Partition partition) {
        return change.applyTo(facts.settings(partition));
    }

    private boolean gains(Partition partition, String key, String word) {
        return then(partition).list(key).contains(word)
                && !facts.settings(partition).list(key).contains(word);
    }

    private boolean raisesMinIsr(Partition partition) {
        return then(partition).number(MIN_ISR, 1) > facts.settings(partition).number(MIN_ISR, 1);
    }

    private long minIsr(Partition partition) {
        return Math.min(then(partition).number(MIN_ISR, 1), partition.replicas().size());
    }

    private long expired(Partition partition) {
        return facts.logs().recent().getOrDefault(partition.id(), 0L)
                - facts.logs().starts().getOrDefault(partition.id(), 0L);
    }

    private long excess(Partition partition) {
        return facts.after().size(partition.leader(), partition.id())
                - change.tighter(facts.settings(partition), "retention.bytes").orElse(Long.MAX_VALUE);
    }

    private Finding byAge(List<Partition> hit) {
        Set<TopicPartition> ids = hit.stream().map(Partition::id).collect(Collectors.toSet());
        List<String> behind = facts.after().groups().values().stream()
                .filter(group -> group.committed().entrySet().stream()
                        .anyMatch(one -> ids.contains(one.getKey())
                                && one.getValue() < facts.logs().recent().getOrDefault(one.getKey(), 0L)))
                .map(Group::id)
                .sorted()
                .toList();
        String text = "Up to %s of %s would be deleted for being older than %s. %s"
                .formatted(
                        Words.count(hit.stream().mapToLong(this::expired).sum(), "record"),
                        Words.partitions(hit),
                        Words.time(then(hit.getFirst()).number("retention.ms", 0)),
                        when());
        return behind.isEmpty()
                ? Finding.warning("would-delete", text, KEEP)
                : Finding.problem(
                        "would-delete-unread",
                        text + " Groups that have not read them all: " + Words.some(behind) + ".",
                        "Let these groups catch up first:",
                        commands.explain("--group ?", behind.getFirst()));
    }

    private Finding bySize(List<Partition> hit) {
        return Finding.warning(
                "would-delete",
                "Up to %s of the oldest records of %s would be deleted, on each replica, whether groups have read them or not. %s"
                        .formatted(
                                Words.bytes(hit.stream().mapToLong(this::excess).sum()), Words.partitions(hit), when()),
                KEEP);
    }

    private String when() {
        long intervalMs = facts.brokerSettings().number("log.retention.check.interval.ms", 0);
        return "Only whole segments go, from the next retention check on"
                + (intervalMs > 0 ? ", within " + Words.time(intervalMs) : "") + ".";
    }

    private Finding blocked(List<Partition> hit) {
        Partition first = hit.getFirst();
        return Finding.problem(
                "would-block-writes",
                "Writes with acks=all to %s would fail at once: %s has %s and would need %d."
                        .formatted(
                                Words.partitions(hit),
                                first,
                                Words.count(first.isr().size(), "in-sync replica"),
                                minIsr(first)),
                "First bring the replicas back in sync:",
                commands.explain("--topic ?", first.topic()));
    }

    private Finding tight(List<Partition> hit) {
        boolean capped = hit.stream()
                .anyMatch(one -> then(one).number(MIN_ISR, 1) > one.replicas().size());
        return Finding.warning(
                "no-redundancy",
                "Every in-sync replica of %s would be needed: the restart of one broker would stop writes with acks=all.%s"
                        .formatted(
                                Words.partitions(hit),
                                capped ? " A value above the number of replicas counts as that number." : ""),
                "Keep min.insync.replicas below the replication factor.");
    }
}
