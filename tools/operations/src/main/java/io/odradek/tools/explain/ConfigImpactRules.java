package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.ProposedConfigChange;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.PartitionView;
import io.odradek.tools.state.RackSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Predicts what a config change would do to existing records and clients. Pure. */
record ConfigImpactRules(ClusterFacts facts, SuggestedCommands commands, ProposedConfigChange change) {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String BACKUP_ADVICE =
            "Restoring the old value does not restore deleted records: copy what you need first.";

    List<Finding> findings() {
        return Stream.of(
                        ifAny(one -> expired(one) > 0, this::byAge),
                        ifAny(one -> excess(one) > 0, this::bySize),
                        ifAny(one -> raisesMinIsr(one) && one.isr().size() < minIsr(one), this::blocked),
                        ifAny(one -> raisesMinIsr(one) && one.isr().size() == minIsr(one), this::noRedundancy),
                        blockedByRacks(),
                        ifAny(
                                one -> minIsr(one) < facts.minIsr(one),
                                affected -> Finding.warning(
                                        "less-durable",
                                        ("Writes with acks=all to %s could be acknowledged by %s instead"
                                                        + " of %d, and are lost if that many disks fail.")
                                                .formatted(
                                                        FindingFormat.partitions(affected),
                                                        FindingFormat.count(minIsr(affected.getFirst()), "replica"),
                                                        facts.minIsr(affected.getFirst())),
                                        "If this is for an outage, restore the value afterwards.")),
                        ifAny(
                                one -> adds(one, "cleanup.policy", "compact"),
                                affected -> Finding.warning(
                                        "would-compact",
                                        ("Compaction would delete all but the last record of each key from"
                                                        + " %s, and records without a key would be rejected.")
                                                .formatted(FindingFormat.partitions(affected)),
                                        BACKUP_ADVICE)),
                        ifAny(
                                one -> adds(one, "unclean.leader.election.enable", "true"),
                                affected -> Finding.warning(
                                        "may-lose-records",
                                        ("A replica that lacks acknowledged records could become the"
                                                        + " leader of %s, and those records would be lost. Currently"
                                                        + " without a leader, so that this may happen immediately: %s.")
                                                .formatted(
                                                        FindingFormat.partitions(affected),
                                                        FindingFormat.count(
                                                                affected.stream()
                                                                        .filter(one -> !one.hasLeader())
                                                                        .count(),
                                                                "partition")),
                                        "For a single outage prefer kafka-leader-election.sh --election-type unclean, which acts once.")),
                        ifAny(
                                one -> configAfter(one).number("max.message.bytes", 0)
                                        < facts.settings(one).number("max.message.bytes", 0),
                                affected -> Finding.warning(
                                        "may-refuse-batches",
                                        ("Batches above %s for %s would be rejected with"
                                                        + " MESSAGE_TOO_LARGE. Stored batches stay readable.")
                                                .formatted(
                                                        FindingFormat.bytes(configAfter(affected.getFirst())
                                                                .number("max.message.bytes", 0)),
                                                        FindingFormat.partitions(affected)),
                                        "First lower the producers' batch.size and max.request.size to that value.")))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Finding> ifAny(Predicate<PartitionView> test, Function<List<PartitionView>, Finding> finding) {
        return Optional.of(facts.where(one -> facts.topics().containsKey(one.topic()) && test.test(one)))
                .filter(affected -> !affected.isEmpty())
                .map(finding);
    }

    private ConfigView configAfter(PartitionView partition) {
        return change.applyTo(facts.settings(partition));
    }

    private boolean adds(PartitionView partition, String key, String word) {
        return configAfter(partition).list(key).contains(word)
                && !facts.settings(partition).list(key).contains(word);
    }

    private Optional<Finding> blockedByRacks() {
        if (change.requested().keySet().stream().noneMatch(key -> key.startsWith("min.insync.racks"))) {
            return Optional.empty();
        }
        IntFunction<String> racks = facts.racks();
        Set<String> down = facts.racksDown();
        BiPredicate<PartitionView, ConfigView> hasRacks = (one, config) -> {
            RackSettings rules = facts.rackSettings(config);
            return rules.isr()
                    .hasRacks(one.isr(), facts.replicationFactor(one), racks, rules.fallback() ? down : Set.of());
        };
        return ifAny(
                one -> hasRacks.test(one, facts.settings(one)) && !hasRacks.test(one, configAfter(one)),
                affected -> Finding.problem(
                        "would-block-writes",
                        "Writes with acks=all to %s would fail at once, because the in-sync replicas are in too few racks."
                                .formatted(FindingFormat.partitions(affected)),
                        "First bring the replicas back in sync, and spread them over the racks. This prints a plan:",
                        commands.of("balance", "")));
    }

    private boolean raisesMinIsr(PartitionView partition) {
        return configAfter(partition).number(MIN_ISR, 1)
                > facts.settings(partition).number(MIN_ISR, 1);
    }

    private long minIsr(PartitionView partition) {
        return Math.min(configAfter(partition).number(MIN_ISR, 1), facts.replicationFactor(partition));
    }

    private long expired(PartitionView partition) {
        return facts.logs().recent().getOrDefault(partition.id(), 0L)
                - facts.logs().starts().getOrDefault(partition.id(), 0L);
    }

    private long excess(PartitionView partition) {
        return facts.logBytes(partition)
                - change.reducedLimit(facts.settings(partition), "retention.bytes")
                        .orElse(Long.MAX_VALUE);
    }

    private Finding byAge(List<PartitionView> affected) {
        Set<TopicPartition> ids = affected.stream().map(PartitionView::id).collect(Collectors.toSet());
        List<String> behind = facts.after().groups().values().stream()
                .filter(group -> group.committed().entrySet().stream()
                        .anyMatch(one -> ids.contains(one.getKey())
                                && one.getValue() < facts.logs().recent().getOrDefault(one.getKey(), 0L)))
                .map(GroupFacts::id)
                .sorted()
                .toList();
        String text = "Up to %s of %s would be deleted for being older than %s. %s"
                .formatted(
                        FindingFormat.count(
                                affected.stream().mapToLong(this::expired).sum(), "record"),
                        FindingFormat.partitions(affected),
                        FindingFormat.time(configAfter(affected.getFirst()).number("retention.ms", 0)),
                        deletionTiming(affected));
        return behind.isEmpty()
                ? Finding.warning("would-delete", text, BACKUP_ADVICE)
                : Finding.problem(
                        "would-delete-unread",
                        text + " Groups that have not read them all: " + FindingFormat.abbreviated(behind) + ".",
                        "Let these groups catch up first:",
                        commands.explain("--group ?", behind.getFirst()));
    }

    private Finding bySize(List<PartitionView> affected) {
        return Finding.warning(
                "would-delete",
                "Up to %s of the oldest records of %s would be deleted, on each replica, whether groups have read them or not. %s"
                        .formatted(
                                FindingFormat.bytes(affected.stream()
                                        .mapToLong(this::excess)
                                        .sum()),
                                FindingFormat.partitions(affected),
                                deletionTiming(affected)),
                BACKUP_ADVICE);
    }

    private String deletionTiming(List<PartitionView> affected) {
        if (affected.stream().anyMatch(one -> facts.tiering().isTiered(one.topic()))) {
            return facts.tiering().storeFailure().isPresent()
                    ? "That includes the records in the object store."
                    : "That includes the records in the object store: to free only the disks, lower local.retention.ms or local.retention.bytes instead.";
        }
        long intervalMs = facts.brokerSettings().number("log.retention.check.interval.ms", 0);
        return "Only whole segments are deleted, starting at the next retention check"
                + (intervalMs > 0 ? ", within " + FindingFormat.time(intervalMs) : "") + ".";
    }

    private Finding blocked(List<PartitionView> affected) {
        PartitionView first = affected.getFirst();
        return Finding.problem(
                "would-block-writes",
                "Writes with acks=all to %s would fail at once: %s has %s and would need %d."
                        .formatted(
                                FindingFormat.partitions(affected),
                                first,
                                FindingFormat.count(first.isr().size(), "in-sync replica"),
                                minIsr(first)),
                "First bring the replicas back in sync:",
                commands.explain("--topic ?", first.topic()));
    }

    private Finding noRedundancy(List<PartitionView> affected) {
        boolean capped = affected.stream()
                .anyMatch(one ->
                        configAfter(one).number(MIN_ISR, 1) > one.replicas().size());
        return Finding.warning(
                "no-redundancy",
                "Every in-sync replica of %s would be needed: the restart of one broker would stop writes with acks=all.%s"
                        .formatted(
                                FindingFormat.partitions(affected),
                                capped ? " A value above the replication factor is capped at it." : ""),
                "Keep min.insync.replicas below the replication factor.");
    }
}
