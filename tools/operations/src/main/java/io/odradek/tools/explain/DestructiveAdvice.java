package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.NextRecord;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.explain.facts.TieringFacts;
import io.odradek.tools.explain.facts.TransactionFacts;
import io.odradek.tools.state.LogDirView;
import io.odradek.tools.state.PartitionView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * A suggested command that skips, discards or endangers records, with the evidence for it and what it would lose.
 * {@link SuggestedCommands} builds such a command for this class only, and each factory here returns one only if the
 * facts contain its evidence. That a broker is down or a consumer is silent is no evidence: both may come back. Pure.
 */
public final class DestructiveAdvice {
    private final String action;
    private final String evidence;
    private final String loss;
    private final String command;

    /** The proof that a caller of {@link SuggestedCommands#destructive} is this class. */
    static final class Permit {
        private static final Permit INSTANCE = new Permit();

        private Permit() {}
    }

    private DestructiveAdvice(String action, String evidence, String loss, String command) {
        this.action = action;
        this.evidence = evidence;
        this.loss = loss;
        this.command = command;
    }

    public String command() {
        return command;
    }

    /** What was observed that justifies the command. */
    public String evidence() {
        return evidence;
    }

    /** What the command would lose. */
    public String loss() {
        return loss;
    }

    /** The warning, and then the command. */
    List<String> steps() {
        return List.of("DESTRUCTIVE. Evidence: %s. It LOSES %s. %s".formatted(evidence, loss, action), command);
    }

    /** Evidence: the partition's consumer keeps fetching one record again, and this tool found that record intact. */
    static Optional<DestructiveAdvice> skipRecord(
            GroupProgress group, TopicPartition partition, SuggestedCommands commands) {
        ClusterFacts facts = group.facts();
        Optional<ConsumerActivity.Fetches> retries = group.retries(partition);
        if (retries.isEmpty()
                || group.now().type() != GroupFacts.Type.CONSUMER
                || group.hasDamage(partition)
                || facts.after()
                        .reports()
                        .incidents()
                        .anyMatch(one -> one.partition().equals(partition) && DataRules.isRecent(one))
                || !(facts.logs().probe(partition, retries.get().rereadOffset()).orElse(null)
                        instanceof NextRecord.Intact(long offset))) {
            return Optional.empty();
        }
        long committed = group.offset(partition);
        return Optional.of(new DestructiveAdvice(
                "Only if the consumer's log shows that it fails on this record: to SKIP it, stop the group's consumers and run:",
                "the consumer went back to offset %d of %s %d times, and that record is committed, due and intact"
                        .formatted(
                                retries.get().rereadOffset(),
                                partition,
                                retries.get().rereads()),
                "%s of %s for group %s"
                        .formatted(
                                offset == committed
                                        ? "the record at offset " + offset
                                        : "whatever is unprocessed of offsets %d to %d".formatted(committed, offset),
                                partition,
                                group.id()),
                commands.destructive(
                        Permit.INSTANCE,
                        "consumer-groups",
                        "--reset-offsets --group ? --topic ? --to-offset ? --execute",
                        group.id(),
                        partition.topic() + ":" + partition.partition(),
                        offset + 1)));
    }

    /** Evidence: no transaction coordinator has the transaction, so nothing else will ever end it. */
    static Optional<DestructiveAdvice> abortTransaction(TransactionFacts open, SuggestedCommands commands) {
        if (open.id() != null || !open.orphaned()) {
            return Optional.empty();
        }
        TopicPartition partition = open.partition();
        return Optional.of(new DestructiveAdvice(
                "To abort it:",
                "no transaction coordinator has a transaction of producer %d on %s"
                        .formatted(open.producerId(), partition),
                "that transaction's records from offset %d on, for read_committed consumers"
                        .formatted(open.startOffset()),
                commands.destructive(
                        Permit.INSTANCE,
                        "transactions",
                        "abort --topic ? --partition ? --start-offset ?",
                        partition.topic(),
                        partition.partition(),
                        open.startOffset())));
    }

    /**
     * Evidence: every broker that had all committed records is unregistered, or runs without an intact log. The diagnosis
     * must be complete, and the quorum available.
     *
     * @param electable the replicas that had all committed records; empty if none is known
     */
    static Optional<DestructiveAdvice> electUnclean(
            ClusterFacts facts, PartitionView partition, Set<Integer> electable, SuggestedCommands commands) {
        List<Integer> complete = electable.isEmpty() ? partition.replicas() : List.copyOf(electable);
        List<Integer> survivors = partition.replicas().stream()
                .filter(id -> facts.responds(id)
                        && facts.after().directoryOf(id, partition.id()).isPresent())
                .toList();
        if (partition.hasLeader()
                || !partition.isr().isEmpty()
                || survivors.isEmpty()
                || !facts.gaps().isEmpty()
                || !(facts.quorum() instanceof QuorumFacts.Available)
                || complete.stream()
                        .anyMatch(id -> howLost(facts, id, partition.id()).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(new DestructiveAdvice(
                "Only if no such disk can be mounted or restored, elect another replica:",
                complete.stream()
                        .map(id -> "broker " + id + " "
                                + howLost(facts, id, partition.id()).orElseThrow())
                        .collect(Collectors.joining(", and ")),
                "the acknowledged records of %s that the new leader (%s) lacks"
                        .formatted(
                                partition,
                                survivors.stream()
                                        .map(id -> "broker %d with %s"
                                                .formatted(
                                                        id,
                                                        FindingFormat.bytes(
                                                                facts.after().size(id, partition.id()))))
                                        .collect(Collectors.joining(", or "))),
                commands.destructive(
                        Permit.INSTANCE,
                        "leader-election",
                        "--election-type unclean --topic ? --partition ?",
                        partition.topic(),
                        partition.id().partition())));
    }

    private static Optional<String> howLost(ClusterFacts facts, int broker, TopicPartition partition) {
        if (facts.broker(broker).isEmpty()) {
            return Optional.of("is unregistered");
        }
        if (facts.isDamaged(broker, partition)) {
            return Optional.of("reports a damaged log");
        }
        List<LogDirView> before = facts.before().directoriesOf(broker);
        List<LogDirView> after = facts.after().directoriesOf(broker);
        // An empty local log is normal once everything is uploaded.
        boolean mayBeUploaded = facts.tiering().isTiered(partition.topic())
                && facts.after().directoryOf(broker, partition).isPresent();
        // A broker whose number of replicas changes may still be opening its logs.
        boolean runsWithout = !after.isEmpty()
                && !mayBeUploaded
                && after.stream().noneMatch(LogDirView::failed)
                && replicaCount(before) == replicaCount(after)
                && facts.after().size(broker, partition) == 0;
        return runsWithout ? Optional.of("runs without the partition's records") : Optional.empty();
    }

    private static int replicaCount(List<LogDirView> directories) {
        return directories.stream()
                .mapToInt(directory -> directory.sizes().size())
                .sum();
    }

    /** Evidence: too few of the partition's brokers are still registered to ever reach {@code min.insync.replicas}. */
    static Optional<DestructiveAdvice> lowerMinIsr(
            ClusterFacts facts, PartitionView partition, SuggestedCommands commands) {
        List<Integer> gone = partition.outOfSync().stream()
                .filter(id -> facts.broker(id).isEmpty())
                .toList();
        int left = partition.replicas().size() - gone.size();
        if (left >= facts.minIsr(partition) || partition.topic().startsWith("__")) {
            return Optional.empty();
        }
        return Optional.of(new DestructiveAdvice(
                "If writes cannot wait for a reassignment, this shows the effect of a lower min.insync.replicas:",
                "%s no longer registered, so %s cannot recover by itself"
                        .formatted(FindingFormat.ids("broker", gone) + (gone.size() == 1 ? " is" : " are"), partition),
                "redundancy: acknowledged records would be on only " + FindingFormat.count(left, "disk"),
                commands.destructive(
                        Permit.INSTANCE,
                        "explain",
                        "--topic ? --set ?",
                        partition.topic(),
                        "min.insync.replicas=" + left)));
    }

    /**
     * Evidence: the disk is full, and one topic takes at least a quarter of what is used on it. Never for a tiered topic,
     * whose retention also covers the object store.
     */
    static Optional<DestructiveAdvice> lowerRetention(
            LogDirView directory, TieringFacts tiering, SuggestedCommands commands) {
        Map<String, Long> byTopic = new TreeMap<>();
        directory.sizes().forEach((partition, size) -> byTopic.merge(partition.topic(), size, Long::sum));
        long usedBytes = directory.totalBytes() - directory.usableBytes();
        return byTopic.entrySet().stream()
                .filter(topic -> directory.isFull()
                        && usedBytes > 0
                        && !topic.getKey().startsWith("__")
                        && !tiering.isTiered(topic.getKey())
                        && topic.getValue() >= usedBytes / 4)
                .max(Map.Entry.comparingByValue())
                .map(largest -> {
                    long partitions = directory.sizes().keySet().stream()
                            .filter(one -> one.topic().equals(largest.getKey()))
                            .count();
                    return new DestructiveAdvice(
                            "If no space can be added, this shows the effect of halving that topic's retention:",
                            "the disk is full, and topic %s takes %s of its %s"
                                    .formatted(
                                            largest.getKey(),
                                            FindingFormat.bytes(largest.getValue()),
                                            FindingFormat.bytes(directory.totalBytes())),
                            "the older half of that topic's records, on every replica, whether they were consumed or not",
                            commands.destructive(
                                    Permit.INSTANCE,
                                    "explain",
                                    "--topic ? --set ?",
                                    largest.getKey(),
                                    "retention.bytes=" + largest.getValue() / partitions / 2));
                });
    }

    /**
     * Marks a config change that the user asked about, if it is predicted to lose something.
     *
     * @param impacts the findings about that change
     */
    static Optional<DestructiveAdvice> requestedChange(List<Finding> impacts, String command) {
        String loss = impacts.stream()
                .flatMap(impact -> switch (impact.cause()) {
                    case "would-delete", "would-delete-unread" -> Stream.of("the records beyond the new retention");
                    case "would-delete-remote" -> Stream.of("the records that are only in the object store");
                    case "may-delete-remote" -> Stream.of("the remote records once tiering is switched off");
                    case "would-compact" -> Stream.of("all but the last record of each key");
                    case "less-durable" -> Stream.of("redundancy of acknowledged records");
                    case "may-lose-records" -> Stream.of("acknowledged records whenever a stale replica is elected");
                    default -> Stream.<String>empty();
                })
                .distinct()
                .collect(Collectors.joining(", and "));
        return loss.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new DestructiveAdvice("To make the change:", "you asked about this change", loss, command));
    }
}
