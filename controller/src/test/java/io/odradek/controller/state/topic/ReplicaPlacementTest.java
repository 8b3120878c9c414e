package io.odradek.controller.state.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.testing.Seeds;
import io.odradek.wire.api.ErrorCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ReplicaPlacementTest {

    @Test
    void everyPartitionSpreadsOverRacksAndEveryBrokerGetsItsShare() throws ItemRejectedException {
        long seed = Seeds.first();
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 100; round++) {
            int racks = random.nextInt(1, 5);
            int perRack = random.nextInt(1, 4);
            int factor = random.nextInt(1, racks * perRack + 1);
            int partitions = random.nextInt(1, 60);
            String description = "seed %d round %d: %d racks of %d, factor %d, %d partitions"
                    .formatted(seed, round, racks, perRack, factor, partitions);
            check(racks, perRack, factor, partitions, random.split(), description);
        }
    }

    private static void check(
            int racks, int perRack, int factor, int partitions, SplittableRandom random, String description)
            throws ItemRejectedException {
        ControllerHarness harness = new ControllerHarness(Map.of(), random);
        Map<Integer, String> rackOf = new HashMap<>();
        for (int id = 0; id < racks * perRack; id++) {
            rackOf.put(id, "rack" + id % racks);
            harness.join(id, "rack" + id % racks);
        }
        List<List<Integer>> placed = place(harness, partitions, factor);
        Map<Integer, Integer> leaders = new HashMap<>();
        Map<Integer, Integer> replicas = new HashMap<>();
        for (List<Integer> partition : placed) {
            assertEquals(factor, new HashSet<>(partition).size(), description);
            Map<String, Integer> used = new HashMap<>();
            partition.forEach(id -> used.merge(rackOf.getOrDefault(id, ""), 1, Integer::sum));
            assertEquals(Math.min(factor, racks), used.size(), description);
            assertTrue(spread(used.values()) <= 1, description);
            leaders.merge(partition.getFirst(), 1, Integer::sum);
            partition.forEach(id -> replicas.merge(id, 1, Integer::sum));
        }
        for (int id : rackOf.keySet()) {
            leaders.putIfAbsent(id, 0);
            replicas.putIfAbsent(id, 0);
        }
        assertTrue(spread(leaders.values()) <= 1, () -> description + " leaders " + leaders);
        int share = partitions * factor / rackOf.size();
        assertTrue(
                spread(replicas.values()) <= Math.max(factor, share / 3 + 2),
                () -> description + " replicas " + replicas);
    }

    private static int spread(Collection<Integer> counts) {
        return counts.stream().max(Integer::compare).orElse(0)
                - counts.stream().min(Integer::compare).orElse(0);
    }

    @Test
    void theFollowersOfOneLeaderDifferFromRoundToRound() throws ItemRejectedException {
        ControllerHarness harness = new ControllerHarness(Map.of(), new SplittableRandom(3));
        for (int id = 0; id < 4; id++) {
            harness.join(id, "");
        }
        Set<List<Integer>> ofZero = new HashSet<>();
        place(harness, 2).stream().filter(r -> r.getFirst() == 0).forEach(ofZero::add);
        assertEquals(Set.of(List.of(0, 1), List.of(0, 2), List.of(0, 3)), ofZero);
    }

    @Test
    void inactiveBrokersFillUpTheReplicationFactorButDoNotLead() throws ItemRejectedException {
        ControllerHarness harness = new ControllerHarness(Map.of(), new SplittableRandom(3));
        for (int id = 0; id < 4; id++) {
            harness.join(id, "");
        }
        harness.die(1);
        for (List<Integer> partition : place(harness, 3)) {
            assertEquals(Set.of(0, 2, 3), new HashSet<>(partition));
        }
        for (List<Integer> partition : place(harness, 4)) {
            assertEquals(Set.of(0, 1, 2, 3), new HashSet<>(partition));
            assertEquals(1, partition.getLast());
        }
        ItemRejectedException tooMany = assertThrows(ItemRejectedException.class, () -> place(harness, 5));
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, tooMany.error().code());
    }

    @Test
    void cordonedBrokersGetNothing() throws ItemRejectedException {
        ControllerHarness harness = new ControllerHarness(Map.of(), new SplittableRandom(3));
        for (int id = 0; id < 4; id++) {
            harness.join(id, List.of(new UUID(7, id)));
        }
        harness.cordon(2, new UUID(7, 2));
        for (List<Integer> partition : place(harness, 3)) {
            assertEquals(Set.of(0, 1, 3), new HashSet<>(partition));
        }
        ItemRejectedException tooMany = assertThrows(ItemRejectedException.class, () -> place(harness, 4));
        assertEquals(
                "Unable to replicate the partition 4 time(s): only 3 broker(s) accept new partitions; all"
                        + " directories of 1 more are in cordoned.log.dirs.",
                tooMany.error().message());
    }

    private static List<List<Integer>> place(ControllerHarness harness, int factor) throws ItemRejectedException {
        return place(harness, 12, factor);
    }

    private static List<List<Integer>> place(ControllerHarness harness, int partitions, int factor)
            throws ItemRejectedException {
        var topic = new CreateTopics.NewTopic("t" + factor, partitions, factor, List.of(), Map.of());
        ApiError error = harness.run(ControllerState.createTopics(new CreateTopics(List.of(topic), false)))
                .getFirst()
                .error();
        if (error.isError()) {
            throw new ItemRejectedException(error.code(), error.message());
        }
        return harness.topic(topic.name()).partitions().stream()
                .map(PartitionImage::replicas)
                .toList();
    }
}
