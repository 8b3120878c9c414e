package io.odradek.controller.state.context;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.LogCondition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the leader of a partition with an empty ISR from its replicas' reports (KIP-966's recovery by longest log).
 * Pure.
 *
 * <p>A candidate is a replica that once held every committed record. One that proves that it still does is elected
 * immediately. After a crash none can prove that, so the longest log wins: a single intact candidate then suffices to
 * lose nothing.
 *
 * @param candidates the eligible leader replicas, or else the last known leader
 * @param reports from the replicas that could lead now, in their order of preference
 * @param withoutDisk replicas whose broker runs without their log directory, or without access to their files
 * @param waited whether {@link #WAIT_MS} have passed since the first report, and no further report is expected
 */
public record LogComparison(
        List<Integer> replicas,
        List<Integer> candidates,
        Map<Integer, ReplicaReport> reports,
        Set<Integer> withoutDisk,
        boolean waited) {
    /** How long an election waits for replicas that are down, when no report shows damage. */
    public static final long WAIT_MS = 5_000;

    /** How long it waits for a running broker that is still opening its logs, if an eligible replica could lead. */
    public static final long RECOVERY_WAIT_MS = 60_000;

    /**
     * What is known about the replicas apart from their reports.
     *
     * @param active the replicas that could lead now, in their order of preference
     */
    public record Brokers(List<Integer> active, List<Integer> adding, IntPredicate isOpeningLogs) {
        int first(IntPredicate among) {
            return active.stream().filter(among::test).findFirst().orElse(NO_LEADER);
        }
    }

    /**
     * @param isr any of them may lead; empty if none can be elected
     * @param clean whether they have every record that a candidate had
     * @param unverified a replica that has not reported may have acknowledged records that they lack
     */
    public record Outcome(List<Integer> isr, boolean clean, boolean unverified) {}

    /**
     * The election.
     *
     * @param alone whether the leader must start as the only member of the ISR
     */
    public Outcome elect(Brokers brokers, boolean uncleanAllowed, boolean alone, @Nullable RemoteLogHead head) {
        int leader = cleanLeader();
        if (leader != NO_LEADER) {
            boolean unverified = report(leader).condition() != LogCondition.COMPLETE && !allReported();
            return new Outcome(alone ? List.of(leader) : inSyncWith(leader), true, unverified);
        }
        leader = bestRemainingLeader();
        if (leader == NO_LEADER && uncleanAllowed && !awaitsReports(brokers)) {
            leader = uncleanLeader(brokers, head);
        }
        return new Outcome(leader == NO_LEADER ? List.of() : List.of(leader), false, false);
    }

    /** A replica that has every committed record, as far as the reports can show; or {@code NO_LEADER}. */
    int cleanLeader() {
        int complete = best(id -> candidates.contains(id) && report(id).condition() == LogCondition.COMPLETE);
        if (complete != NO_LEADER) {
            return complete;
        }
        int longest = best(this::mayBeIntact);
        if (longest == NO_LEADER || !(allReported() || (waited && hasEnoughEvidence()))) {
            return NO_LEADER;
        }
        int leader = extensionOf(longest);
        return report(leader).logEndOffset() >= committedOffset() ? leader : NO_LEADER;
    }

    /** The ISR with which {@code leader} starts after a clean election: every undamaged replica that has the same log. */
    List<Integer> inSyncWith(int leader) {
        return reports.keySet().stream()
                .filter(id -> id == leader
                        || (!report(id).condition().isAtLeast(LogCondition.SUSPECT)
                                && report(id).isSameLog(report(leader))))
                .toList();
    }

    /**
     * What other replicas have deleted and {@code leader} has not. The metadata lacks what retention or a leader of an earlier release has
     * deleted. A damaged log proves nothing, because it may have lost its first segments; nor does one from before an unclean election,
     * whose offsets may have been used again, nor a new one that starts at the partition's first offset.
     */
    public List<DeletedPrefix> deletionsMissedBy(int leader, PartitionImage partition) {
        long start = reports.containsKey(leader) ? report(leader).logStartOffset() : 0;
        int unclean = partition.uncleanLeaderEpoch();
        return reports.keySet().stream()
                .filter(id ->
                        unclean == 0 || candidates.contains(id) || report(id).lastEpoch() >= unclean)
                .map(this::report)
                .filter(report -> report.logStartOffset() > start
                        && report.logStartOffset() != partition.firstOffset()
                        && !report.condition().isAtLeast(LogCondition.SUSPECT))
                .map(report -> new DeletedPrefix(
                        report.logStartOffset(), report.lastEpoch() < 0 ? partition.leaderEpoch() : report.lastEpoch()))
                .toList();
    }

    private boolean awaitsReports(Brokers brokers) {
        return !waited
                && ((!allReported() && best(this::mayBeIntact) != NO_LEADER)
                        || brokers.first(id -> !reports.containsKey(id)) != NO_LEADER);
    }

    /**
     * When every candidate is damaged: a replica that has all records that survive on any replica, so that electing it
     * loses nothing more. {@code NO_LEADER} if a replica has not reported, or if the logs would have to be merged.
     */
    int bestRemainingLeader() {
        if (candidates.isEmpty() || !allReported()) {
            return NO_LEADER;
        }
        int candidate = best(id -> candidates.contains(id) && isPrefix(id));
        int prefix = candidate == NO_LEADER ? best(this::isPrefix) : extensionOf(candidate);
        long needed = ofCandidates()
                .filter(report -> report.condition().isAtLeast(LogCondition.CORRUPT))
                .mapToLong(report -> Math.max(report.logEndOffset(), report.committedOffset()))
                .max()
                .orElse(0);
        if (prefix != NO_LEADER && report(prefix).logEndOffset() >= needed) {
            return prefix;
        }
        int corrupt = best(id -> candidates.contains(id) && report(id).condition() == LogCondition.CORRUPT);
        if (corrupt == NO_LEADER) {
            return NO_LEADER;
        }
        long missing = report(corrupt).missingOffsets();
        return missing == 0 || reports.values().stream().allMatch(other -> other.missingOffsets() == missing)
                ? corrupt
                : NO_LEADER;
    }

    /** A replica whose log may not be open yet counts as down: it could not serve, and may turn out to be damaged. */
    private int uncleanLeader(Brokers brokers, @Nullable RemoteLogHead head) {
        IntPredicate opened = id -> reports.containsKey(id) || !brokers.isOpeningLogs.test(id);
        IntPredicate readable = id -> report(id).condition() != LogCondition.UNREADABLE;
        return IntStream.of(
                        brokers.first(opened.and(id -> candidates.contains(id) && !reports.containsKey(id))),
                        // A log that does not continue the remote log would have to be emptied.
                        best(readable.and(id -> head != null && report(id).reaches(head))),
                        best(readable),
                        // A replica that is still being added has the least data.
                        brokers.first(opened.and(id -> !brokers.adding.contains(id))),
                        brokers.first(opened))
                .filter(id -> id != NO_LEADER)
                .findFirst()
                .orElse(NO_LEADER);
    }

    private boolean allReported() {
        return reports.keySet().containsAll(replicas);
    }

    /**
     * Whether to proceed without the replicas that are down. Any power loss causes torn writes, so two torn logs
     * corroborate each other.
     */
    private boolean hasEnoughEvidence() {
        long torn = ofCandidates()
                .filter(report -> report.condition() == LogCondition.TORN)
                .count();
        boolean noneIsDown = candidates.stream().allMatch(id -> reports.containsKey(id) || withoutDisk.contains(id));
        return reports.keySet().containsAll(candidates)
                || ofCandidates().anyMatch(report -> report.condition() == LogCondition.UNVERIFIED)
                || torn >= (noneIsDown ? 1 : 2);
    }

    private boolean mayBeIntact(int id) {
        return candidates.contains(id) && !report(id).condition().isAtLeast(LogCondition.INCOMPLETE);
    }

    private boolean isPrefix(int id) {
        return !report(id).condition().isAtLeast(LogCondition.CORRUPT);
    }

    /**
     * The longest log that contains that of {@code candidate}. A later epoch alone does not qualify a replica that is no
     * candidate: leaders commit records of earlier epochs without writing one of their own.
     */
    private int extensionOf(int candidate) {
        int longer = best(id -> isPrefix(id) && continues(id, report(candidate)));
        return longer == NO_LEADER ? candidate : longer;
    }

    /**
     * A log whose records have all been deleted has no epoch to compare, so a longer log of a replica that is no
     * candidate may be a deposed leader's. It counts only if records beyond the emptied log are known to be committed.
     */
    private boolean continues(int id, ReplicaReport shorter) {
        long end = shorter.logEndOffset();
        boolean emptied = shorter.lastEpoch() < 0 && end > 0;
        return report(id).extendsLog(shorter)
                && (!emptied
                        || candidates.contains(id)
                        || report(id).committedOffset() > end
                        || committedOffset() > end);
    }

    /** The highest offset that a candidate knows to be committed. */
    private long committedOffset() {
        return ofCandidates().mapToLong(ReplicaReport::committedOffset).max().orElse(0);
    }

    private int best(IntPredicate among) {
        int best = NO_LEADER;
        for (int id : reports.keySet()) {
            if (among.test(id) && (best == NO_LEADER || isBetter(report(id), report(best)))) {
                best = id;
            }
        }
        return best;
    }

    private static boolean isBetter(ReplicaReport a, ReplicaReport b) {
        // Compare the condition before the epoch, which no checksum covers.
        if (a.logEndOffset() == b.logEndOffset() && a.condition() != b.condition()) {
            return b.condition().isAtLeast(a.condition());
        }
        if (a.lastEpoch() >= 0 && b.lastEpoch() >= 0 && a.lastEpoch() != b.lastEpoch()) {
            return a.lastEpoch() > b.lastEpoch();
        }
        return a.logEndOffset() > b.logEndOffset();
    }

    private Stream<ReplicaReport> ofCandidates() {
        return candidates.stream().filter(reports::containsKey).map(this::report);
    }

    private ReplicaReport report(int id) {
        return Objects.requireNonNull(reports.get(id));
    }
}
