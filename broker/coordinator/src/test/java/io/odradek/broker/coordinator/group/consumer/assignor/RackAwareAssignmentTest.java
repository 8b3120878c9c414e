package io.odradek.broker.coordinator.group.consumer.assignor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.coordinator.group.consumer.assignor.GroupSpec.MemberSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RackAwareAssignmentTest {
    private static final UUID TOPIC = new UUID(1, 1);
    private static final List<String> RACKS = List.of("a", "b", "c", "d");

    @Test
    void noAssignmentWithTheSameCountsIsMoreLocalAndItIsStable() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new SplittableRandom(seed);
            List<Set<String>> racks = Stream.generate(() -> random.ints(1 + random.nextInt(2), 0, 3)
                            .mapToObj(RACKS::get)
                            .collect(Collectors.toSet()))
                    .limit(1 + random.nextInt(7))
                    .toList();
            List<MemberSpec> members = IntStream.range(0, 1 + random.nextInt(4))
                    .mapToObj(i -> new MemberSpec(
                            "m" + i,
                            null,
                            Set.of(TOPIC),
                            PartitionSet.EMPTY,
                            random.nextInt(6) == 0 ? null : RACKS.get(random.nextInt(4))))
                    .toList();
            Map<String, PartitionSet> result = assign(members, racks);

            List<String> slotRacks = new ArrayList<>();
            List<Integer> assigned = new ArrayList<>();
            for (MemberSpec member : members) {
                for (int partition : of(result, member).partitions(TOPIC)) {
                    slotRacks.add(String.valueOf(member.rack()));
                    assigned.add(partition);
                }
            }
            assertEquals(
                    IntStream.range(0, racks.size()).boxed().toList(),
                    assigned.stream().sorted().toList());
            long local = IntStream.range(0, assigned.size())
                    .filter(i -> racks.get(assigned.get(i)).contains(slotRacks.get(i)))
                    .count();
            assertEquals(mostLocal(slotRacks, racks, 0), local, "seed " + seed);
            List<MemberSpec> again = members.stream()
                    .map(one -> new MemberSpec(one.memberId(), null, one.topics(), of(result, one), one.rack()))
                    .toList();
            assertEquals(result, assign(again, racks), "seed " + seed);
        }
    }

    private static PartitionSet of(Map<String, PartitionSet> result, MemberSpec member) {
        return result.getOrDefault(member.memberId(), PartitionSet.EMPTY);
    }

    private static Map<String, PartitionSet> assign(List<MemberSpec> members, List<Set<String>> racks) {
        return new UniformAssignor()
                .assign(new GroupSpec(members, Map.of(TOPIC, racks.size()), (_, partition) -> racks.get(partition)));
    }

    /** Tries every permutation; {@code taken} has a bit for each partition that an earlier slot has. */
    private static int mostLocal(List<String> slotRacks, List<Set<String>> racks, int taken) {
        int best = 0;
        for (int partition = 0; partition < racks.size(); partition++) {
            if ((taken & (1 << partition)) == 0) {
                int here = racks.get(partition).contains(slotRacks.get(Integer.bitCount(taken))) ? 1 : 0;
                best = Math.max(best, here + mostLocal(slotRacks, racks, taken | (1 << partition)));
            }
        }
        return best;
    }
}
