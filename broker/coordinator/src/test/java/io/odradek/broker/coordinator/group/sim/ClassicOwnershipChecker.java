package io.odradek.broker.coordinator.group.sim;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no partition is assigned to two members in one generation. A static member's next incarnation keeps its
 * partitions, and no request of the previous incarnation may be accepted again.
 */
final class ClassicOwnershipChecker {
    private final Map<Integer, Map<Integer, String>> ownerByGeneration = new HashMap<>();
    private final Map<String, String> incarnations = new HashMap<>();
    private final Set<String> replacedMembers = new HashSet<>();
    private int latest = -1;

    void assigned(int generation, String memberId, @Nullable String instanceId, Collection<Integer> partitions) {
        latest = Math.max(latest, generation);
        checkNotReplaced(memberId, instanceId);
        String owner = instanceId == null ? memberId : instanceId;
        Map<Integer, String> owners = ownerByGeneration.computeIfAbsent(generation, _ -> new HashMap<>());
        for (int partition : partitions) {
            String former = owners.put(partition, owner);
            Violation.unless(
                    former == null || former.equals(owner),
                    "partition "
                            + partition
                            + " in generation "
                            + generation
                            + " was given to "
                            + former
                            + " and to "
                            + owner);
        }
    }

    private void checkNotReplaced(String memberId, @Nullable String instanceId) {
        if (instanceId == null) {
            return;
        }
        Violation.unless(!replacedMembers.contains(memberId), memberId + " was replaced, but its request was accepted");
        String former = incarnations.put(instanceId, memberId);
        if (former != null && !former.equals(memberId)) {
            replacedMembers.add(former);
        }
    }

    /** A commit of the partition was accepted. */
    void committed(int generation, String memberId, @Nullable String instanceId, int partition) {
        checkNotReplaced(memberId, instanceId);
        String owner = instanceId == null ? memberId : instanceId;
        Violation.unless(
                generation == latest
                        && owner.equals(ownerByGeneration
                                .getOrDefault(generation, Map.of())
                                .get(partition)),
                owner + " committed partition " + partition + " in generation " + generation
                        + ", which it does not own");
    }
}
