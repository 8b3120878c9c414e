package io.odradek.broker.coordinator.group.consumer.assignor;

import io.odradek.broker.coordinator.group.consumer.assignor.GroupSpec.MemberSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Gives each member a contiguous range of every topic. Topics with the same partition count and subscribers are split
 * identically, so the member that gets partition 3 of one also gets partition 3 of the other (co-partitioning,
 * KIP-848).
 *
 * <p>The member order is stable across restarts: static members by instance id, then the others by member id.
 */
public final class RangeAssignor implements ConsumerGroupAssignor {
    private static final Comparator<MemberSpec> MEMBER_ORDER =
            Comparator.comparing((MemberSpec m) -> m.instanceId() == null).thenComparing(RangeAssignor::sortKey);

    private static String sortKey(MemberSpec member) {
        @Nullable String instanceId = member.instanceId();
        return instanceId == null ? member.memberId() : instanceId;
    }

    @Override
    public String name() {
        return "range";
    }

    @Override
    public Map<String, PartitionSet> assign(GroupSpec group) {
        List<MemberSpec> ordered = new ArrayList<>(group.members());
        ordered.sort(MEMBER_ORDER);
        Map<UUID, List<PartitionSet.Builder>> readers = new TreeMap<>();
        Map<String, PartitionSet.Builder> shares = new LinkedHashMap<>();
        for (MemberSpec member : ordered) {
            PartitionSet.Builder share = PartitionSet.builder();
            shares.put(member.memberId(), share);
            for (UUID topic : member.topics()) {
                readers.computeIfAbsent(topic, t -> new ArrayList<>()).add(share);
            }
        }
        readers.forEach(
                (topic, of) -> assignRanges(topic, group.partitionCounts().getOrDefault(topic, 0), of));
        Map<String, PartitionSet> result = new LinkedHashMap<>();
        shares.forEach((memberId, share) -> result.put(memberId, share.build()));
        return result;
    }

    /** If the partitions do not divide evenly, the first members get one more. */
    private static void assignRanges(UUID topic, int partitions, List<PartitionSet.Builder> readers) {
        int minCount = partitions / readers.size();
        int remainder = partitions % readers.size();
        int begin = 0;
        for (int i = 0; i < readers.size(); i++) {
            int end = begin + minCount + (i < remainder ? 1 : 0);
            readers.get(i).addRange(topic, begin, end);
            begin = end;
        }
    }
}
