package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.TieredReplica;
import io.odradek.tools.explain.facts.TieringProblem;
import io.odradek.tools.explain.facts.TieringStatus;
import io.odradek.tools.explain.facts.TransactionFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Diagnoses why records of tiered partitions stay on the local disks although the store works. Pure. */
record UploadRules(ClusterFacts facts, SuggestedCommands commands) {
    private static final String COPY_RATE = "remote.log.manager.copy.max.bytes.per.second";

    /** A quota that clears its backlog sooner than this merely smooths a burst. */
    private static final long MAX_BACKLOG_SECONDS = 60;

    /** @param wanted the tiered partitions in question */
    List<Finding> findings(Predicate<TopicPartition> wanted) {
        List<Finding> findings = new ArrayList<>();
        List<TransactionFacts> open = facts.logs().transactions().stream()
                .filter(one -> wanted.test(one.partition()) && holdsUploads(facts, one))
                .toList();
        if (!open.isEmpty()) {
            findings.add(transaction(open));
        }
        for (TieringStatus broker : facts.tiering().brokers().values()) {
            List<TieredReplica> backlog = throttled(broker);
            if (backlog.stream().anyMatch(one -> wanted.test(one.partition()))) {
                findings.add(quota(broker, backlog));
            }
        }
        return findings;
    }

    static boolean isHeldByTransaction(ClusterFacts facts, TopicPartition partition) {
        return facts.logs().transactions().stream()
                .anyMatch(one -> one.partition().equals(partition) && holdsUploads(facts, one));
    }

    /** A young transaction counts only if the leader itself reports that its uploads are blocked. */
    private static boolean holdsUploads(ClusterFacts facts, TransactionFacts open) {
        boolean isOld = open.id() == null || open.ageMs() >= LogFacts.OVERDUE_MS;
        return facts.tiering()
                        .problemsOf(open.partition())
                        .anyMatch(one -> one.kind() == TieringProblem.Kind.UPLOAD_BLOCKED
                                && one.message().contains("transaction"))
                || (isOld
                        && facts.tiering()
                                .leader(open.partition())
                                .filter(one -> hasBacklog(facts, one))
                                .isPresent());
    }

    /** Whether at least one full object could be uploaded, as far as the topic's configs are concerned. */
    private static boolean hasBacklog(ClusterFacts facts, TieredReplica leader) {
        TieringStatus broker = facts.tiering().brokers().get(leader.broker());
        return broker != null
                && leader.mode() == TieredReplica.Mode.TIERED
                && !leader.copyLag()
                && leader.pendingBytes() >= broker.objectBytes();
    }

    private Finding transaction(List<TransactionFacts> open) {
        TransactionFacts first = open.getFirst();
        List<TopicPartition> partitions =
                open.stream().map(TransactionFacts::partition).distinct().toList();
        return Finding.warning(
                "upload-blocked",
                "Open transactions hold back the uploads of %s, because only decided records are uploaded. In %s, that of %s begins at offset %d. Local disks keep the %s that are not uploaded."
                        .formatted(
                                FindingFormat.partitions(partitions),
                                first.partition(),
                                first.id() == null ? "producer " + first.producerId() : first.id(),
                                first.startOffset(),
                                FindingFormat.bytes(pendingBytes(partitions.stream()
                                        .flatMap(one -> facts.tiering().leader(one).stream())
                                        .toList()))),
                "Uploads resume when the transaction ends. This shows it:",
                commands.of(
                        "transactions",
                        "describe-producers --topic ? --partition ?",
                        first.partition().topic(),
                        first.partition().partition()));
    }

    private static long pendingBytes(Collection<TieredReplica> leaders) {
        return leaders.stream().mapToLong(TieredReplica::pendingBytes).sum();
    }

    /** The broker's partitions with a backlog, if its quota needs long to clear that; otherwise none. */
    private List<TieredReplica> throttled(TieringStatus broker) {
        if (broker.copyRate() == Long.MAX_VALUE || broker.storeFailure().isPresent()) {
            return List.of();
        }
        List<TieredReplica> backlog = facts.tiering().leaders().values().stream()
                .filter(one -> one.broker() == broker.broker()
                        && hasBacklog(facts, one)
                        && !isHeldByTransaction(facts, one.partition()))
                .sorted(Comparator.comparingLong(one -> -one.pendingBytes()))
                .toList();
        return pendingBytes(backlog) / Math.max(1, broker.copyRate()) > MAX_BACKLOG_SECONDS ? backlog : List.of();
    }

    private Finding quota(TieringStatus broker, List<TieredReplica> backlog) {
        long bytes = pendingBytes(backlog);
        return Finding.warning(
                "upload-throttled",
                "Broker %d has %s of %s to upload, which takes %s at the %s/s of %s. Local disks keep what is not uploaded."
                        .formatted(
                                broker.broker(),
                                FindingFormat.bytes(bytes),
                                FindingFormat.partitions(backlog.stream()
                                        .map(TieredReplica::partition)
                                        .toList()),
                                FindingFormat.time((long) (bytes * 1000.0 / broker.copyRate())),
                                FindingFormat.bytes(broker.copyRate()),
                                COPY_RATE),
                "The quota must be above the rate at which producers write. If the network has spare capacity, raise it:",
                commands.of(
                        "configs",
                        "--alter --broker ? --add-config ?",
                        broker.broker(),
                        COPY_RATE + "=" + Math.max(2 * broker.copyRate(), bytes / (10 * MAX_BACKLOG_SECONDS))));
    }

    /** Why local retention cannot free the disks of these partitions, as a clause; empty if nothing is known to stop it. */
    Optional<String> obstacle(Collection<TopicPartition> partitions) {
        List<TieredReplica> leaders = partitions.stream()
                .flatMap(one -> facts.tiering().leader(one).stream())
                .toList();
        return leaders.stream()
                .flatMap(one -> facts.tiering().problemsOf(one.partition()))
                .filter(TieringProblem::holdsLocalRecords)
                .findFirst()
                .or(facts.tiering()::storeFailure)
                .map(one -> one.summary().substring(0, 1).toLowerCase(Locale.ROOT)
                        + one.summary().substring(1) + " on broker " + one.broker())
                .or(() -> ifAny(
                        leaders.stream().anyMatch(one -> isHeldByTransaction(facts, one.partition())),
                        "an open transaction holds back uploads"))
                .or(() -> ifAny(
                        facts.tiering().brokers().values().stream()
                                .flatMap(broker -> throttled(broker).stream())
                                .anyMatch(one -> partitions.contains(one.partition())),
                        COPY_RATE + " holds back uploads"))
                .or(() -> ifAny(hasMode(leaders, TieredReplica.Mode.RECALLING), "tiering is being switched off"))
                .or(() -> ifAny(hasMode(leaders, TieredReplica.Mode.COPY_DISABLED), "remote.log.copy.disable is true"));
    }

    private static boolean hasMode(List<TieredReplica> leaders, TieredReplica.Mode mode) {
        return leaders.stream().anyMatch(one -> one.mode() == mode);
    }

    private static Optional<String> ifAny(boolean applies, String clause) {
        return applies ? Optional.of(clause) : Optional.empty();
    }
}
