package io.odradek.tools.transfer.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.partition.LogCondition;
import io.odradek.wire.control.inventory.ReplicaDamage;
import io.odradek.wire.control.inventory.StoredReplica;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CorruptReplicaFilterTest {
    private final TransferFindings findings = new TransferFindings();

    private static StoredReplica damaged(LogCondition condition) {
        return StoredReplica.newBuilder()
                .setDamage(ReplicaDamage.newBuilder().setCondition(condition.name()))
                .build();
    }

    private Set<Integer> usable(Map<Integer, StoredReplica> replicas) {
        return CorruptReplicaFilter.usable("t-0", new TreeMap<>(replicas), findings)
                .keySet();
    }

    @Test
    void corruptReplicaIsOmittedIfABetterOneExists() {
        assertEquals(
                Set.of(2, 3),
                usable(Map.of(
                        1,
                        damaged(LogCondition.CORRUPT),
                        2,
                        damaged(LogCondition.INCOMPLETE),
                        3,
                        StoredReplica.getDefaultInstance())));
        assertEquals(2, findings.losses().size());
    }

    @Test
    void theLastReadableReplicaIsKept() {
        assertEquals(Set.of(1), usable(Map.of(1, damaged(LogCondition.CORRUPT), 2, damaged(LogCondition.UNREADABLE))));
    }
}
