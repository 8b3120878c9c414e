package io.odradek.controller.state.topic;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import java.util.Collections;
import java.util.List;

/** Derives the original and the target replicas of a partition under reassignment (KIP-455). */
public final class Reassignments {
    private Reassignments() {}

    public static boolean isReassigning(PartitionImage partition) {
        return !partition.addingReplicas().isEmpty()
                || !partition.removingReplicas().isEmpty();
    }

    /** The target replicas, preferred leader first; the current ones if there is no reassignment. */
    public static List<Integer> target(PartitionImage partition) {
        return without(partition.replicas(), partition.removingReplicas());
    }

    /** The replicas before the reassignment. Those that stay come first, because the original order is not recorded. */
    public static List<Integer> original(PartitionImage partition) {
        return without(partition.replicas(), partition.addingReplicas());
    }

    private static List<Integer> without(List<Integer> replicas, List<Integer> excluded) {
        return replicas.stream().filter(id -> !excluded.contains(id)).toList();
    }

    /**
     * Rejects a change that may remove the last replica with every committed record, unless an unclean election is
     * both allowed and possible. One in-sync replica is enough. Without an ISR all eligible replicas must stay: only the
     * election shows which of them still has its log.
     */
    public static void checkKeepsCommittedData(
            CommandContext context, String name, PartitionImage current, List<Integer> replicas, boolean uncleanAllowed)
            throws ItemRejectedException {
        List<Integer> holders = current.isr();
        if (holders.isEmpty()) {
            holders = current.eligibleLeaderReplicas().isEmpty()
                    ? current.lastKnownElr()
                    : current.eligibleLeaderReplicas();
        }
        boolean uncleanPossible = uncleanAllowed && replicas.stream().anyMatch(context::isActive);
        boolean keeps =
                current.isr().isEmpty() ? replicas.containsAll(holders) : !Collections.disjoint(holders, replicas);
        if (!uncleanPossible && !keeps) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    ("%s cannot be reassigned to %s now: only replicas %s have all its records. %sWait until"
                                    + " %s, or allow unclean elections for the topic and accept"
                                    + " data loss.")
                            .formatted(
                                    name,
                                    replicas,
                                    holders,
                                    context.image().tiering().backupAdvice(),
                                    current.isr().isEmpty()
                                            ? "the partition has a leader"
                                            : "one of the others is in sync"));
        }
    }
}
