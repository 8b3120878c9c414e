package io.odradek.broker.coordinator.group.consumer.assignor;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The input of an assignor.
 *
 * @param members in a fixed order
 * @param partitionCounts for every existing topic that some member subscribes to
 * @param racks where each partition can be read
 */
public record GroupSpec(
        List<MemberSpec> members, Map<UUID, Integer> partitionCounts, BiFunction<UUID, Integer, Set<String>> racks) {
    /** For a cluster without racks. */
    public GroupSpec(List<MemberSpec> members, Map<UUID, Integer> partitionCounts) {
        this(members, partitionCounts, (_, _) -> Set.of());
    }

    /**
     * @param topics existing topics; members with the same subscription should share the instance, for speed
     * @param current its previous target assignment; may contain partitions that no longer exist
     */
    public record MemberSpec(
            String memberId,
            @Nullable String instanceId,
            Set<UUID> topics,
            PartitionSet current,
            @Nullable String rack) {
        public MemberSpec(String memberId, @Nullable String instanceId, Set<UUID> topics, PartitionSet current) {
            this(memberId, instanceId, topics, current, null);
        }
    }

    boolean exists(UUID topic, int partition) {
        @Nullable Integer count = partitionCounts.get(topic);
        return count != null && partition < count;
    }

    /** Whether all subscribe to the same topics. */
    @SuppressWarnings("ReferenceEquality") // The identity check only avoids comparing a set with itself.
    boolean isHomogeneous() {
        Set<UUID> first = members.isEmpty() ? Set.of() : members.getFirst().topics();
        for (MemberSpec member : members) {
            if (member.topics() != first && !member.topics().equals(first)) {
                return false;
            }
        }
        return true;
    }
}
