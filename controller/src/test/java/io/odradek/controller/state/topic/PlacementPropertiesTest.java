package io.odradek.controller.state.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Creates topics on random clusters of up to 100 brokers in unequal racks. */
final class PlacementPropertiesTest {
    private final long seed = Seeds.first();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final List<List<Integer>> racks = new ArrayList<>();
    private ControllerHarness harness = new ControllerHarness(Map.of());
    private int topics;

    private void cluster(int... rackSizes) {
        harness = new ControllerHarness(Map.of(), random.split());
        racks.clear();
        for (int size : rackSizes) {
            List<Integer> rack = IntStream.range(brokers().size(), brokers().size() + size)
                    .boxed()
                    .toList();
            rack.forEach(id -> harness.join(id, "rack" + racks.size()));
            racks.add(rack);
        }
    }

    private void randomCluster() {
        cluster(random.ints(random.nextInt(1, 6), 1, random.nextBoolean() ? 5 : 21)
                .toArray());
    }

    private List<Integer> brokers() {
        return racks.stream().flatMap(List::stream).toList();
    }

    /** Creates topics in one request, and returns all their partitions. */
    private List<PartitionImage> create(int count, int partitions, int factor, int minIsr) {
        List<CreateTopics.NewTopic> request = IntStream.range(0, count)
                .mapToObj(_ -> new CreateTopics.NewTopic(
                        "t" + topics++, partitions, factor, List.of(), Map.of("min.insync.replicas", "" + minIsr)))
                .toList();
        return harness.run(ControllerState.createTopics(new CreateTopics(request, false))).stream()
                .flatMap(result -> harness.topic(result.name()).partitions().stream())
                .toList();
    }

    private void assertEven(String what, List<Integer> among, Stream<Integer> chosen, int tolerance) {
        List<Integer> all = chosen.toList();
        List<Integer> counts =
                among.stream().map(id -> Collections.frequency(all, id)).toList();
        assertTrue(
                Collections.max(counts) - Collections.min(counts) <= tolerance,
                () -> "seed %d, racks %s: %s %s"
                        .formatted(seed, racks.stream().map(List::size).toList(), what, counts));
    }

    private void assertBalanced(List<PartitionImage> partitions) {
        assertEven("leaders", brokers(), partitions.stream().map(PartitionImage::leader), 1);
        for (List<Integer> rack : racks) {
            assertEven("replicas", rack, partitions.stream().flatMap(one -> one.replicas().stream()), 4);
        }
    }

    /** No rack has two replicas more than one that has a spare broker. */
    private void assertSpreadOverRacks(PartitionImage partition) {
        List<Long> used = racks.stream()
                .map(rack -> rack.stream().filter(partition::isReplica).count())
                .toList();
        for (int i = 0; i < racks.size(); i++) {
            assertTrue(
                    used.get(i) >= Math.min(racks.get(i).size(), Collections.max(used) - 1),
                    () -> "seed " + seed + ": " + partition + racks);
        }
    }

    @Test
    void topicsOfAnySizeSpreadOverRacksAndThenOverBrokers() {
        for (int round = 0; round < 30; round++) {
            if (round == 0) {
                cluster(40, 30, 30);
            } else {
                randomCluster();
            }
            int factor = random.nextInt(1, Math.min(5, brokers().size()) + 1);
            int size = List.of(1, 3, 50, 300).get(random.nextInt(4));
            List<PartitionImage> all = new ArrayList<>();
            while (all.size() < 300) {
                all.addAll(create(random.nextInt(1, 4), size, factor, 1));
            }
            all.forEach(this::assertSpreadOverRacks);
            assertBalanced(all);
            assertBalanced(harness.topic("t" + (topics - 1)).partitions());
        }
    }

    @Test
    void aTopicThatDividesAmongEqualBrokersGivesEachTheSameNumberOfReplicas() {
        for (int brokers = 2; brokers < 10; brokers++) {
            cluster(brokers);
            for (int round = 0; round < 10; round++) {
                List<PartitionImage> topic =
                        create(1, brokers * random.nextInt(1, 5), random.nextInt(1, Math.min(4, brokers) + 1), 1);
                assertEven("replicas", brokers(), topic.stream().flatMap(one -> one.replicas().stream()), 0);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "1, 3", "3, 3", "8, 2", "240, 2", "240, 3"})
    void aDeadBrokersLeadershipsGoToAllBrokersOfTheOtherRacks(int size, int factor) {
        cluster(4, 2, 2);
        List<PartitionImage> all = new ArrayList<>();
        while (all.size() < 240) {
            all.addAll(create(1, size, factor, 1));
        }
        assertBalanced(all);
        List<Integer> others = brokers().subList(4, 8);
        harness.die(0);
        List<Integer> successors = harness.image().topics().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(one -> one.replicas().getFirst() == 0)
                .map(PartitionImage::leader)
                .toList();
        assertEquals(Set.copyOf(others), Set.copyOf(successors));
        assertEven("successors", others, successors.stream(), 4);
    }

    @Test
    void aRackThatIsDownGetsItsReplicasUnlessWritesWouldFail() {
        for (int round = 0; round < 30; round++) {
            cluster(random.ints(random.nextInt(2, 5), 1, 5).toArray());
            racks.getFirst().forEach(harness::die);
            int factor = random.nextInt(1, brokers().size() + 1);
            create(1, 20, factor, 1).forEach(this::assertSpreadOverRacks);
            int minIsr = random.nextInt(
                    1, Math.min(factor, brokers().size() - racks.getFirst().size()) + 1);
            for (PartitionImage partition : create(1, 20, factor, minIsr)) {
                assertTrue(partition.isr().size() >= minIsr, () -> "seed " + seed + ": " + partition);
                assertEquals(partition.replicas().getFirst(), partition.leader());
            }
        }
    }

    @Test
    void aNewBrokerIsPreferredButGetsOnlyItsShareOfOneTopic() {
        cluster(3);
        create(1, 30, 2, 1);
        harness.join(3, "rack0");
        racks.set(0, List.of(0, 1, 2, 3));
        assertEquals(
                List.of(3, 3, 3),
                create(3, 1, 2, 1).stream().map(PartitionImage::leader).toList());
        assertBalanced(create(1, 20, 2, 1));

        harness.run(ControllerState.createPartitions(
                new CreatePartitions(List.of(new CreatePartitions.Item("t0", 40, List.of())), false)));
        assertEven(
                "leaders", brokers(), harness.topic("t0").partitions().stream().map(PartitionImage::leader), 0);
    }
}
