package io.odradek.tools.balance.plan;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.rack.LeaderPreference;
import io.odradek.testing.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** {@code ./test tools BalancePlannerTest -Dodradek.seed=N} replays one generated cluster. */
final class BalancePlannerTest {
    private static final long MIB = 1 << 20;
    private static final long PLENTY = Long.MAX_VALUE / 4;

    private static void forSeeds(int count, Consumer<Random> property) {
        Seeds.stream(count).forEach(seed -> {
            try {
                property.accept(new Random(seed * 0x9E3779B97F4A7C15L));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("./test tools BalancePlannerTest -Dodradek.seed=" + seed + ": " + e, e);
            }
        });
    }

    private static BrokerModel broker(int id, String rack, long freeBytes) {
        return new BrokerModel(id, rack, List.of(new BrokerModel.Directory("/a", freeBytes, false, Set.of())));
    }

    private static List<BrokerModel> brokers(int count) {
        return IntStream.range(0, count).mapToObj(id -> broker(id, "", PLENTY)).toList();
    }

    private static BrokerModel.Directory cordoned(int broker, List<PartitionModel> partitions) {
        return new BrokerModel.Directory(
                "/old",
                PLENTY,
                true,
                partitions.stream()
                        .filter(p -> p.replicas().contains(broker))
                        .map(PartitionModel::id)
                        .collect(Collectors.toSet()));
    }

    private static PartitionModel partition(int index, long bytes, double rate, List<Integer> replicas) {
        return new PartitionModel(new TopicPartition("t", index), replicas, replicas.getFirst(), bytes, rate, false);
    }

    @Test
    void leadersStayInTheirPreferredRack() {
        List<BrokerModel> brokers = IntStream.range(0, 6)
                .mapToObj(id -> broker(id, "abc".substring(id / 2, id / 2 + 1), PLENTY))
                .toList();
        List<PartitionModel> partitions = IntStream.range(0, 12)
                .mapToObj(i -> new PartitionModel(
                        new TopicPartition("t", i), List.of(0, 2), 0, MIB, 0, false, LeaderPreference.parse("racks:a")))
                .toList();
        List<PartitionMove> moves =
                BalancePlanner.plan(brokers, partitions, 10, 100).moves();
        assertTrue(moves.stream().allMatch(move -> move.to().getFirst() <= 1), moves::toString);
        assertEquals(6, moves.stream().filter(move -> move.to().getFirst() == 1).count());
    }

    /** Log-normal sizes and rates; with a bias above 1, brokers with low ids get more replicas. */
    private static List<PartitionModel> skewed(Random random, int count, int brokers, int factor, double bias) {
        return IntStream.range(0, count)
                .mapToObj(i -> partition(
                        i,
                        (long) (100 * MIB * Math.exp(random.nextGaussian())),
                        1e5 * Math.exp(random.nextGaussian()),
                        Stream.generate(() -> (int) (brokers * Math.pow(random.nextDouble(), bias)))
                                .distinct()
                                .limit(factor)
                                .toList()))
                .toList();
    }

    private static BalancePlan plan(List<BrokerModel> brokers, List<PartitionModel> partitions) {
        return BalancePlanner.plan(brokers, partitions, 10, BalancePlanner.MAX_MOVES);
    }

    private static List<PartitionModel> after(List<PartitionModel> before, BalancePlan plan) {
        List<PartitionModel> after = new ArrayList<>(before);
        for (PartitionMove move : plan.moves()) {
            int i = move.partition().partition();
            after.set(i, partition(i, before.get(i).bytes(), before.get(i).bytesPerSecond(), move.to()));
        }
        return after;
    }

    private static void assertBalanced(int brokers, List<PartitionModel> partitions) {
        double[][] loads = new double[3][brokers];
        for (PartitionModel p : partitions) {
            p.replicas().forEach(id -> loads[0][id] += (double) p.bytes());
            p.replicas().forEach(id -> loads[1][id] += p.bytesPerSecond());
            loads[2][p.leader()]++;
        }
        for (double[] measure : loads) {
            double mean = Arrays.stream(measure).average().orElseThrow();
            Arrays.stream(measure).forEach(load -> assertEquals(mean, load, mean * 0.1001, Arrays.toString(measure)));
        }
    }

    @Test
    void skewedClustersAreBalancedWithLittleExtraCopying() {
        forSeeds(100, random -> {
            int count = 4 + random.nextInt(7);
            var before = skewed(random, 1000, count - random.nextInt(2), 1 + random.nextInt(3), 2);
            BalancePlan plan = plan(brokers(count), before);
            assertBalanced(count, after(before, plan));
            double mean = plan.effects().stream()
                    .mapToLong(e -> e.before().bytes())
                    .average()
                    .orElseThrow();
            double surplus = plan.effects().stream()
                    .mapToDouble(e -> Math.max(0, e.before().bytes() - mean))
                    .sum();
            long copied =
                    plan.moves().stream().mapToLong(PartitionMove::bytesToCopy).sum();
            assertTrue(copied < 1.3 * surplus, copied / surplus + " times the surplus");
        });
    }

    @Test
    void balancedClusterStaysPutWhenRatesFluctuate() {
        forSeeds(50, random -> {
            // Racks of unequal size, so that the mean is out of reach.
            var brokers = IntStream.range(0, 5 + random.nextInt(4))
                    .mapToObj(id -> broker(id, "r" + id % 3, PLENTY))
                    .toList();
            var before = skewed(random, 600, brokers.size(), 3, 2);
            var fluctuating = after(before, plan(brokers, before)).stream()
                    .map(p -> partition(
                            p.id().partition(),
                            p.bytes(),
                            p.bytesPerSecond() * random.nextDouble(0.95, 1.05),
                            p.replicas()))
                    .toList();
            assertEquals(List.of(), plan(brokers, fluctuating).moves());
        });
    }

    @Test
    void noPlanViolatesAConstraint() {
        forSeeds(500, random -> {
            int count = 3 + random.nextInt(8);
            int racks = 1 + random.nextInt(4);
            var partitions = skewed(random, random.nextInt(200), count, 1 + random.nextInt(3), 2).stream()
                    .map(p -> new PartitionModel(
                            p.id(),
                            p.replicas(),
                            p.replicas().get(random.nextInt(p.replicas().size())),
                            p.bytes(),
                            p.bytesPerSecond(),
                            random.nextInt(10) == 0))
                    .toList();
            Map<Integer, BrokerModel> alive = new TreeMap<>();
            for (int id = 0; id < count; id++) {
                String rack = "r" + id % racks;
                switch (random.nextInt(8)) {
                    case 0 -> {} // Fenced.
                    case 1 -> alive.put(id, new BrokerModel(id, rack, List.of(cordoned(id, partitions))));
                    case 2, 3 -> alive.put(id, broker(id, rack, random.nextLong(1000 * MIB)));
                    default -> alive.put(id, broker(id, rack, PLENTY));
                }
            }
            int limit = 1 + random.nextInt(200);
            BalancePlan plan =
                    BalancePlanner.plan(List.copyOf(alive.values()), partitions, 1 + random.nextInt(20), limit);
            assertTrue(plan.moves().size() <= limit);
            ToLongFunction<List<Integer>> spread =
                    ids -> ids.stream().map(id -> id % racks).distinct().count();
            Map<Integer, Long> received = new HashMap<>();
            for (PartitionMove move : plan.moves()) {
                assertFalse(partitions.get(move.partition().partition()).pinned(), "pinned");
                assertEquals(move.from().size(), Set.copyOf(move.to()).size());
                assertTrue(
                        alive.keySet().containsAll(move.from())
                                && alive.keySet().containsAll(move.to()),
                        "fenced");
                assertTrue(spread.applyAsLong(move.to()) >= spread.applyAsLong(move.from()), "racks");
                move.addedReplicas().forEach(id -> received.merge(id, move.bytes(), Long::sum));
            }
            received.forEach((id, bytes) -> {
                var directory = requireNonNull(alive.get(id)).directories().getFirst();
                assertTrue(!directory.cordoned() && bytes <= directory.freeBytes(), "room");
            });
        });
    }

    @Test
    void replicasEndUpOnAsManyRacksAsPossible() {
        forSeeds(200, random -> {
            int racks = 2 + random.nextInt(3);
            int count = racks * (2 + random.nextInt(2));
            var brokers = IntStream.range(0, count)
                    .mapToObj(id -> broker(id, "r" + id % racks, PLENTY))
                    .toList();
            var before = skewed(random, 100, count, 1 + random.nextInt(4), 1);
            Predicate<PartitionModel> crowded = p -> {
                long[] perRack = new long[racks];
                p.replicas().forEach(id -> perRack[id % racks]++);
                var summary = Arrays.stream(perRack).summaryStatistics();
                return summary.getMax() - summary.getMin() > 1;
            };
            BalancePlan plan = plan(brokers, before);
            assertEquals(
                    before.stream().filter(crowded).map(PartitionModel::id).toList(),
                    plan.rackSpread().crowdedBefore());
            assertEquals(List.of(), after(before, plan).stream().filter(crowded).toList());
            assertEquals(List.of(), plan.rackSpread().crowdedAfter());
        });
    }

    @Test
    void aBalancedClusterIsRepairedWithoutMovingLeadersOrCopyingMore() {
        var brokers = IntStream.range(0, 4)
                .mapToObj(id -> broker(id, id < 2 ? "a" : "b", PLENTY))
                .toList();
        var before = IntStream.range(0, 40)
                .mapToObj(i -> partition(i, 100 * MIB, 0, List.of(i % 4, i % 4 ^ 1)))
                .toList();
        BalancePlan plan = plan(brokers, before);
        assertEquals(40, plan.moves().size());
        for (PartitionMove move : plan.moves()) {
            assertEquals(1, move.addedReplicas().size());
            assertEquals(move.from().getFirst(), move.to().getFirst());
        }
        assertBalanced(4, after(before, plan));
    }

    @Test
    void theLastReplicaInARackDoesNotMoveToABrokerWithoutOne() {
        var before = IntStream.range(0, 12)
                .mapToObj(i -> partition(i, 10 * MIB, 0, List.of(i % 2, 1 - i % 2)))
                .toList();
        var brokers = List.of(broker(0, "a", PLENTY), broker(1, "b", PLENTY), broker(2, "", PLENTY));
        assertEquals(List.of(), plan(brokers, before).moves());
    }

    @Test
    void aSharedRackThatCannotBeRepairedIsReported() {
        var pinned = new PartitionModel(new TopicPartition("t", 1), List.of(0, 1), 0, 0, 0, true);
        var before = List.of(partition(0, 2 * MIB, 0, List.of(0, 1)), pinned);
        BalancePlan plan = plan(
                List.of(broker(0, "a", PLENTY), broker(1, "a", PLENTY), broker(2, "b", MIB), broker(3, "", PLENTY)),
                before);
        assertEquals(List.of(before.get(0).id(), pinned.id()), plan.rackSpread().crowdedAfter());
        assertTrue(plan.notes().getFirst().startsWith("Brokers [3] have no broker.rack"), plan.notes()::toString);
    }

    @Test
    void cordonedBrokerIsDrainedOrTheReasonIsReported() {
        var before = skewed(new Random(1), 300, 4, 3, 1);
        var brokers = new ArrayList<>(brokers(3));
        brokers.add(new BrokerModel(3, "", List.of(cordoned(3, before))));
        assertBalanced(3, after(before, plan(brokers, before)));

        brokers.set(2, broker(2, "", 0));
        assertTrue(plan(brokers, before).notes().getFirst().contains("stay in cordoned directories of broker 3"));
    }

    @Test
    void cordonedDirectoryDrainsIntoASiblingWhileThatHasSpace() {
        var partitions = List.of(partition(0, 60, 0, List.of(0)), partition(1, 50, 0, List.of(0)));
        var two = new BrokerModel(
                0, "", List.of(cordoned(0, partitions), new BrokerModel.Directory("/new", 100, false, Set.of())));
        BalancePlan plan = plan(List.of(two, broker(1, "", PLENTY)), partitions);
        assertEquals(List.of(new PlannedLogDirMove(partitions.get(0).id(), 0, "/old", "/new", 60)), plan.logDirMoves());
        assertEquals(List.of(new PartitionMove(partitions.get(1).id(), List.of(0), List.of(1), 50)), plan.moves());
    }

    @Test
    void leadersAreBalancedWithoutCopyingEvenBetweenBrokersThatShareNoPartition() {
        var ring = List.of(List.of(0, 1), List.of(1, 2), List.of(0, 3), List.of(3, 2));
        var before = IntStream.range(0, 400)
                .mapToObj(i -> partition(i, MIB, 0, ring.get(i % 4)))
                .toList();
        BalancePlan plan = plan(brokers(4), before);
        assertTrue(plan.moves().stream().noneMatch(PartitionMove::copies));
        assertBalanced(4, after(before, plan));
    }

    @Test
    void hotPartitionsAreSpreadThoughSizesAreEven() {
        var before = IntStream.range(0, 90)
                .mapToObj(i -> partition(i, 100 * MIB, i % 3 == 0 ? 1e6 : 0, List.of(i % 3)))
                .toList();
        assertBalanced(3, after(before, plan(brokers(3), before)));
    }

    @Test
    void newBrokerInAClusterOf100000PartitionsGetsItsShare() {
        var before = skewed(new Random(1), 100_000, 79, 3, 1);
        long begun = System.nanoTime();
        BalancePlan plan = plan(brokers(80), before);
        System.out.printf(
                "BalancePlannerTest: %d moves in %d ms%n",
                plan.moves().size(), (System.nanoTime() - begun) / 1_000_000);
        assertBalanced(80, after(before, plan));
    }

    @Test
    void drainedReplicasAreNotMovedBackForBalance() {
        var before = IntStream.range(0, 20)
                .mapToObj(i -> partition(i, 100 * MIB, 0, List.of(i % 2)))
                .toList();
        var tight = new BrokerModel(
                0, "", List.of(cordoned(0, before), new BrokerModel.Directory("/new", MIB, false, Set.of())));
        BalancePlan plan = plan(List.of(tight, broker(1, "", PLENTY)), before);
        assertEquals(0, plan.effects().getFirst().after().replicas());
    }

    @Test
    void pinnedReplicaInACordonedDirectoryIsReported() {
        var pinned = List.of(new PartitionModel(new TopicPartition("t", 0), List.of(0), 0, MIB, 0, true));
        BalancePlan plan =
                plan(List.of(new BrokerModel(0, "", List.of(cordoned(0, pinned))), broker(1, "", PLENTY)), pinned);
        assertTrue(plan.isEmpty());
        assertTrue(plan.notes().toString().contains("stay in cordoned directories of broker 0"));
    }
}
