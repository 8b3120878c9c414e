package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.BrokerStatus;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.facts.FutureTimestamp;
import io.odradek.tools.explain.facts.NextRecord;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.PartitionView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Diagnoses the stored records: corruption, damaged replicas, recent repairs and losses, and future timestamps. Pure. */
record DataRules(ClusterFacts facts, SuggestedCommands commands) {
    private static final long RECENT_MS = 3_600_000;
    private static final long DAY_MS = 86_400_000;

    static boolean isRecent(BrokerStatus.Incident incident) {
        return incident.ageMs() < RECENT_MS;
    }

    /** @param clusterWide whether to include partitions other than those in question */
    List<Finding> findings(boolean clusterWide) {
        Map<TopicPartition, PartitionView> partitions =
                facts.partitions().stream().collect(Collectors.toMap(PartitionView::id, one -> one));
        Predicate<TopicPartition> wanted = one -> clusterWide || partitions.containsKey(one);
        List<DamagedReplica> damaged = facts.after()
                .reports()
                .damaged()
                .filter(one -> wanted.test(one.partition()))
                .toList();
        List<Finding> findings = new ArrayList<>();
        damaged.stream()
                .filter(DamagedReplica::isCorruptBatch)
                .forEach(one -> findings.add(corruptBatch(one, partitions.get(one.partition()))));
        findings.addAll(unreadable(damaged));
        damaged.stream()
                .filter(one -> !one.isCorruptBatch())
                .collect(Collectors.groupingBy(
                        one -> one.broker() + " " + one.state(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(replicas -> findings.add(damagedReplicas(replicas)));
        findings.addAll(incidents(wanted));
        findings.addAll(futureTimestamps());
        return findings;
    }

    private Finding corruptBatch(DamagedReplica replica, @Nullable PartitionView partition) {
        boolean leads = partition == null || partition.leader() == replica.broker();
        String text = replica.describe()
                + (leads
                        ? " Reads there fail with KAFKA_STORAGE_ERROR." + blockedGroups(replica.partition())
                        : " Consumers of the leader are not affected.");
        String disk = "Check the disk of broker %d.".formatted(replica.broker());
        if (replica.state() == DamagedReplica.State.REPAIRING) {
            return Finding.problem(
                    "corrupt-batch",
                    text,
                    disk + " To see whether the repair has succeeded:",
                    again(replica.partition()));
        }
        if (partition != null && partition.replicas().size() == 1) {
            return Finding.problem(
                    "corrupt-batch",
                    text + " There is no other replica to repair it from.",
                    disk
                            + " Stop the broker, and restore that segment from a backup. If there is none, the records of that batch cannot be recovered; see \"Damaged replicas\" in docs/operate/repair.md.");
        }
        return Finding.problem(
                "corrupt-batch",
                text,
                disk
                        + " Start every broker that has a replica of this partition: the next read of that offset retries the repair. Then:",
                again(replica.partition()));
    }

    /** Reports what only the tool's own fetch found. */
    private List<Finding> unreadable(List<DamagedReplica> reported) {
        Set<TopicPartition> covered = reported.stream()
                .filter(DamagedReplica::isCorruptBatch)
                .map(DamagedReplica::partition)
                .collect(Collectors.toSet());
        Map<String, Finding> findings = new TreeMap<>();
        facts.logs().probes().forEach((position, next) -> {
            TopicPartition partition = position.partition();
            if (next instanceof NextRecord.Unreadable(long offset, String reason)
                    && !covered.contains(partition)
                    && !facts.tiering().isRemote(partition, offset)) {
                findings.put(
                        partition.toString(),
                        Finding.problem(
                                "corrupt-batch",
                                "Offset %d of %s could not be read: %s%s"
                                        .formatted(
                                                offset,
                                                partition,
                                                FindingFormat.withFullStop(reason),
                                                blockedGroups(partition)),
                                "Read the leader's server.log, and check its disk. A broker repairs a corrupt batch from another replica as soon as it notices, so run this again:",
                                again(partition)));
            }
        });
        return List.copyOf(findings.values());
    }

    private String blockedGroups(TopicPartition partition) {
        List<String> groups = facts.after().groups().values().stream()
                .filter(group -> group.committed().containsKey(partition))
                .map(group -> new GroupProgress(facts, facts.before().groups().getOrDefault(group.id(), group), group))
                .filter(group -> group.read(partition) == 0
                        && group.offset(partition) < facts.deliverable(partition)
                        && (group.hasDamage(partition)
                                || group.next(partition).orElse(null) instanceof NextRecord.Unreadable))
                .map(GroupProgress::id)
                .sorted()
                .toList();
        return groups.isEmpty()
                ? ""
                : " Groups that cannot get past it, through no fault of their consumers: "
                        + FindingFormat.abbreviated(groups) + ".";
    }

    private Finding damagedReplicas(List<DamagedReplica> replicas) {
        DamagedReplica first = replicas.getFirst();
        String text = first.describe()
                + (replicas.size() == 1
                        ? ""
                        : " That broker reports the same for %s."
                                .formatted(FindingFormat.partitions(replicas.stream()
                                        .skip(1)
                                        .map(DamagedReplica::partition)
                                        .toList())));
        return first.state() == DamagedReplica.State.DIVERGED
                ? Finding.problem(
                        "replica-diverged",
                        text + " The leader has lost acknowledged records, and this replica may hold their only copy.",
                        "Copy the partition's directory on broker %d before anything else. Then see \"Refusing to truncate\" in docs/reference/warnings.md."
                                .formatted(first.broker()))
                : Finding.problem(
                        "replica-damaged",
                        text,
                        "Check the disk of broker %d, and start every broker that has another replica: this one is then copied again automatically. To watch it:"
                                .formatted(first.broker()),
                        again(first.partition()));
    }

    private List<Finding> incidents(Predicate<TopicPartition> wanted) {
        Set<BrokerStatus.Incident.Kind> losses = EnumSet.of(
                BrokerStatus.Incident.Kind.LOST,
                BrokerStatus.Incident.Kind.QUARANTINED,
                BrokerStatus.Incident.Kind.POSSIBLY_LOST);
        return facts
                .after()
                .reports()
                .incidents()
                .filter(one -> isRecent(one)
                        && wanted.test(one.partition())
                        && one.kind() != BrokerStatus.Incident.Kind.UNRECOGNIZED)
                .sorted(Comparator.comparingLong(BrokerStatus.Incident::ageMs))
                .collect(Collectors.groupingBy(
                        one -> one.broker() + " " + one.kind(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> losses.contains(same.getFirst().kind()) ? lost(same) : repaired(same))
                .toList();
    }

    private static String describe(List<BrokerStatus.Incident> same) {
        BrokerStatus.Incident latest = same.getFirst();
        return "%s on broker %d. The latest was %s ago, in %s: %s"
                .formatted(
                        FindingFormat.partitions(same.stream()
                                .map(BrokerStatus.Incident::partition)
                                .distinct()
                                .toList()),
                        latest.broker(),
                        FindingFormat.time(latest.ageMs()),
                        latest.partition(),
                        FindingFormat.withFullStop(latest.detail()));
    }

    private static Finding lost(List<BrokerStatus.Incident> same) {
        if (same.getFirst().kind() == BrokerStatus.Incident.Kind.POSSIBLY_LOST) {
            return Finding.warning(
                    "records-lost",
                    "A leader that was elected after a crash lacks records that may have been acknowledged, from "
                            + describe(same),
                    "Read them there with kafka-dump-log.sh before log.quarantine.retention.ms expires, and produce again those that the partition lacks.");
        }
        return same.getFirst().kind() == BrokerStatus.Incident.Kind.QUARANTINED
                ? Finding.warning(
                        "records-lost",
                        "An unclean election removed records from " + describe(same),
                        "Read them there with kafka-dump-log.sh before log.quarantine.retention.ms expires, and produce them again.")
                : Finding.warning(
                        "records-lost",
                        "Acknowledged records are missing, because no replica had them, from " + describe(same),
                        "Produce these records again, or restore the partition from a backup. Check that disk.");
    }

    private static Finding repaired(List<BrokerStatus.Incident> same) {
        return Finding.warning(
                "data-repaired",
                "Corrupt data was replaced with another replica's in " + describe(same),
                "Check the disk of broker %d. Restart any consumer that has failed with a corrupt batch; it need not skip anything."
                        .formatted(same.getFirst().broker()));
    }

    private List<Finding> futureTimestamps() {
        Map<String, List<PartitionView>> byTopic = facts.where(this::isPinned).stream()
                .collect(Collectors.groupingBy(PartitionView::topic, TreeMap::new, Collectors.toList()));
        return byTopic.values().stream().map(this::futureTimestamp).toList();
    }

    /** Whether a timestamp prolongs the retention by more than a tenth, or by more than a day. */
    private boolean isPinned(PartitionView partition) {
        FutureTimestamp future = facts.logs().future().get(partition.id());
        ConfigView settings = facts.settings(partition);
        long retentionMs = settings.number("retention.ms", -1);
        return future != null
                && retentionMs >= 0
                && settings.list("cleanup.policy").contains("delete")
                && future.aheadMs() > Math.min(retentionMs / 10, DAY_MS);
    }

    private Finding futureTimestamp(List<PartitionView> partitions) {
        PartitionView first = partitions.getFirst();
        FutureTimestamp future = Objects.requireNonNull(facts.logs().future().get(first.id()));
        return Finding.warning(
                "future-timestamp",
                ("Retention is pinned in %s by timestamps in the future. In %s they begin at offset %d, and reach %s ahead of"
                                + " this machine's clock. retention.ms (%s) counts from a segment's largest timestamp, so that segment"
                                + " and all later ones are kept until then. The log has %s, and only retention.bytes limits it.")
                        .formatted(
                                FindingFormat.partitions(partitions),
                                first,
                                future.firstOffset(),
                                FindingFormat.time(future.aheadMs()),
                                FindingFormat.time(facts.settings(first).number("retention.ms", 0)),
                                FindingFormat.bytes(facts.logBytes(first))),
                "Find the producer whose clock or timestamp unit is wrong. This prints the record:",
                commands.consume(first.id(), future.firstOffset()),
                "To reject such records from now on, check this change:",
                commands.explain("--topic ? --set ?", first.topic(), "message.timestamp.after.max.ms=60000"));
    }

    private String again(TopicPartition partition) {
        return commands.explain("--topic ? --partition ?", partition.topic(), partition.partition());
    }
}
