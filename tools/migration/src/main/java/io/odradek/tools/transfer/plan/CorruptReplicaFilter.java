package io.odradek.tools.transfer.plan;

import io.odradek.log.partition.LogCondition;
import io.odradek.wire.control.inventory.StoredReplica;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides which replicas an export includes when some fail the broker's startup integrity checks. Stateless. */
final class CorruptReplicaFilter {
    private CorruptReplicaFilter() {}

    /**
     * Reports each such replica as a possible loss, and returns the replicas to export if the loss is accepted. A
     * replica that only lacks its tail is compared like any other. Apache Kafka would never repair a corrupt replica,
     * so it is omitted unless there is no better one.
     */
    static SortedMap<Integer, StoredReplica> usable(
            String partition, SortedMap<Integer, StoredReplica> replicas, TransferFindings findings) {
        boolean allCorrupt =
                replicas.values().stream().allMatch(one -> condition(one).isAtLeast(LogCondition.CORRUPT));
        SortedMap<Integer, StoredReplica> usable = new TreeMap<>(replicas);
        usable.values()
                .removeIf(one -> condition(one).isAtLeast(allCorrupt ? LogCondition.UNREADABLE : LogCondition.CORRUPT));
        replicas.forEach((node, replica) -> {
            if (replica.hasDamage()) {
                findings.losses()
                        .add(
                                "%s: the replica on node %d is %s (%s). A running cluster repairs it from an intact replica; --accept-loss %s"
                                        .formatted(
                                                partition,
                                                node,
                                                condition(replica).name().toLowerCase(Locale.ROOT),
                                                String.join(
                                                        "; ",
                                                        replica.getDamage().getFindingsList()),
                                                usable.containsKey(node)
                                                        ? "exports what is left of it"
                                                        : "leaves it out"));
            }
        });
        return usable;
    }

    private static LogCondition condition(StoredReplica replica) {
        return replica.hasDamage() ? LogCondition.valueOf(replica.getDamage().getCondition()) : LogCondition.COMPLETE;
    }
}
