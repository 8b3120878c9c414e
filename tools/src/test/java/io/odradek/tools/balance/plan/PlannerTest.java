package io.odradek.tools.balance.plan;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** {@code ./test tools PlannerTest -Dseed=N} replays one cluster. */
final class PlannerTest {
    private static final long MIB = 1 << 20;
    private static final long PLENTY = Long.MAX_VALUE / 4;

    private static void forSeeds(int count, Consumer<Random> property) {
        Long only = Long.getLong("seed");
        (only == null ? LongStream.range(0, count) : LongStream.of(only)).forEach(seed -> {
            try {
                property.accept(new Random(seed * 0x9E3779B97F4A7C15L));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("./test tools PlannerTest -Dseed=" + seed + ": " + e, e);
            }
        });
    }

    private static Broker broker(int id, String rack, long room) {
        return new Broker(id, rack, List.of(new Broker.Directory("/a", room, false, Set.of())));
    }

    private static List<Broker> brokers(int count) {
        return IntStream.range(0, count).mapToObj(id -> broker(id, "", PLENTY)).toList();
    }

    private static Broker.Directory cordoned(int broker, List<Partition> partitions) {
        return new Broker.Directory(
                "/old",
                PLENTY,
                true,
                partitions.stream()
                        .filter(p -> p.replicas().contains(broker))
                        .map(Partition::id)
                        .collect(Collectors.toSet()));
    }

    private static Partition partition(int index, long bytes, double rate, List<Integer> replicas) {
        return new Partition(new TopicPartition("t", index), replicas, replicas.getFirst(), bytes, rate, false);
    }

    /** Log-normal sizes and rates; with a bias above 1, low ids get more. */
    private static List<Partition> skewed(Random random, int count, int brokers, int factor, double bias) {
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

    private static Plan plan(List<Broker> brokers, List<Partition> partitions) {
        return Planner.plan(brokers, partitions, 10, Planner.MOVES_MAX);
    }

    private static List<Partition> after(List<Partition> before, Plan plan) {
        List<Partition> after = new ArrayList<>(before);
        for (Move move : plan.moves()) {
            int i = move.partition().partition();
            after.set(i, partition(i, before.get(i).bytes(), before.get(i).bytesPerSecond(), move.to()));
        }
        return after;
    }

    private static void assertEven(int brokers, List<Partition> partitions) {
        double[][] loads = new double[3][brokers];
        for (Partition p : partitions) {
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
    void skewedClustersBecomeEvenForLittleMoreThanMustBeCopied() {
        forSeeds(100, random -> {
            int count = 4 + random.nextInt(7);
            var before = skewed(random, 1000, count - random.nextInt(2), 1 + random.nextInt(3), 2);
            Plan plan = plan(brokers(count), before);
            assertEven(count, after(before, plan));
            double mean = plan.effects().stream()
                    .mapToLong(e -> e.before().bytes())
                    .average()
                    .orElseThrow();
            double surplus = plan.effects().stream()
                    .mapToDouble(e -> Math.max(0, e.before().bytes() - mean))
                    .sum();
            long copied = plan.moves().stream().mapToLong(Move::bytesToCopy).sum();
            assertTrue(copied < 1.3 * surplus, copied / surplus + " times the surplus");
        });
    }

    @Test
    void whatWasBalancedStaysThoughRatesWaver() {
        forSeeds(50, random -> {
            // Racks of unequal size, so that the mean is out of reach.
            var brokers = IntStream.range(0, 5 + random.nextInt(4))
                    .mapToObj(id -> broker(id, "r" + id % 3, PLENTY))
                    .toList();
            var before = skewed(random, 600, brokers.size(), 3, 2);
            var wavering = after(before, plan(brokers, before)).stream()
                    .map(p -> partition(
                            p.id().partition(),
                            p.bytes(),
                            p.bytesPerSecond() * random.nextDouble(0.95, 1.05),
                            p.replicas()))
                    .toList();
            assertEquals(List.of(), plan(brokers, wavering).moves());
        });
    }

    @Test
    void noPlanBreaksARule() {
        forSeeds(500, random -> {
            int count = 3 + random.nextInt(8);
            int racks = 1 + random.nextInt(4);
            var partitions = skewed(random, random.nextInt(200), count, 1 + random.nextInt(3), 2).stream()
                    .map(p -> new Partition(
                            p.id(),
                            p.replicas(),
                            p.replicas().get(random.nextInt(p.replicas().size())),
                            p.bytes(),
                            p.bytesPerSecond(),
                            random.nextInt(10) == 0))
                    .toList();
            Map<Integer, Broker> alive = new TreeMap<>();
            for (int id = 0; id < count; id++) {
                String rack = "r" + id % racks;
                switch (random.nextInt(8)) {
                    case 0 -> {} // Fenced.
                    case 1 -> alive.put(id, new Broker(id, rack, List.of(cordoned(id, partitions))));
                    case 2, 3 -> alive.put(id, broker(id, rack, random.nextLong(1000 * MIB)));
                    default -> alive.put(id, broker(id, rack, PLENTY));
                }
            }
            int limit = 1 + random.nextInt(200);
            Plan plan = Planner.plan(List.copyOf(alive.values()), partitions, 1 + random.nextInt(20), limit);
            assertTrue(plan.moves().size() <= limit);
            ToLongFunction<List<Integer>> spread =
                    ids -> ids.stream().map(id -> id % racks).distinct().count();
            Map<Integer, Long> received = new HashMap<>();
            for (Move move : plan.moves()) {
                assertFalse(partitions.get(move.partition().partition()).pinned(), "pinned");
                assertEquals(move.from().size(), Set.copyOf(move.to()).size());
                assertTrue(
                        alive.keySet().containsAll(move.from())
                                && alive.keySet().containsAll(move.to()),
                        "fenced");
                assertTrue(spread.applyAsLong(move.to()) >= spread.applyAsLong(move.from()), "racks");
                move.newcomers().forEach(id -> received.merge(id, move.bytes(), Long::sum));
            }
            received.forEach((id, bytes) -> {
                var directory = requireNonNull(alive.get(id)).directories().getFirst();
                assertTrue(!directory.cordoned() && bytes <= directory.roomBytes(), "room");
            });
        });
    }

    @Test
    void aCordonedBrokerIsEmptiedOrTheReasonIsTold() {
        var before = skewed(new Random(1), 300, 4, 3, 1);
        var brokers = new ArrayList<>(brokers(3));
        brokers.add(new Broker(3, "", List.of(cordoned(3, before))));
        assertEven(3, after(before, plan(brokers, before)));

        brokers.set(2, broker(2, "", 0));
        assertTrue(plan(brokers, before).notes().getFirst().contains("stay in cordoned directories of broker 3"));
    }

    @Test
    void aCordonedDirectoryIsEmptiedIntoItsNeighbourWhileThatHasRoom() {
        var partitions = List.of(partition(0, 60, 0, List.of(0)), partition(1, 50, 0, List.of(0)));
        var two =
                new Broker(0, "", List.of(cordoned(0, partitions), new Broker.Directory("/new", 100, false, Set.of())));
        Plan plan = plan(List.of(two, broker(1, "", PLENTY)), partitions);
        assertEquals(List.of(new Shift(partitions.get(0).id(), 0, "/old", "/new", 60)), plan.shifts());
        assertEquals(List.of(new Move(partitions.get(1).id(), List.of(0), List.of(1), 50)), plan.moves());
    }

    @Test
    void leadersAloneAreEvenedWithoutCopyingAlsoBetweenBrokersThatShareNothing() {
        var ring = List.of(List.of(0, 1), List.of(1, 2), List.of(0, 3), List.of(3, 2));
        var before = IntStream.range(0, 400)
                .mapToObj(i -> partition(i, MIB, 0, ring.get(i % 4)))
                .toList();
        Plan plan = plan(brokers(4), before);
        assertTrue(plan.moves().stream().noneMatch(Move::copies));
        assertEven(4, after(before, plan));
    }

    @Test
    void hotPartitionsAreSpreadThoughSizesAreEven() {
        var before = IntStream.range(0, 90)
                .mapToObj(i -> partition(i, 100 * MIB, i % 3 == 0 ? 1e6 : 0, List.of(i % 3)))
                .toList();
        assertEven(3, after(before, plan(brokers(3), before)));
    }

    @Test
    void aNewBrokerBesideAHundredThousandPartitionsGetsItsShare() {
        var before = skewed(new Random(1), 100_000, 79, 3, 1);
        long begun = System.nanoTime();
        Plan plan = plan(brokers(80), before);
        System.out.printf(
                "PlannerTest: %d moves in %d ms%n", plan.moves().size(), (System.nanoTime() - begun) / 1_000_000);
        assertEven(80, after(before, plan));
    }

    @Test
    void whatIsDrainedDoesNotComeBackToEvenOut() {
        var before = IntStream.range(0, 20)
                .mapToObj(i -> partition(i, 100 * MIB, 0, List.of(i % 2)))
                .toList();
        var tight = new Broker(0, "", List.of(cordoned(0, before), new Broker.Directory("/new", MIB, false, Set.of())));
        Plan plan = plan(List.of(tight, broker(1, "", PLENTY)), before);
        assertEquals(0, plan.effects().getFirst().after().replicas());
    }

    @Test
    void aPinnedReplicaInACordonedDirectoryIsToldOf() {
        var pinned = List.of(new Partition(new TopicPartition("t", 0), List.of(0), 0, MIB, 0, true));
        Plan plan = plan(List.of(new Broker(0, "", List.of(cordoned(0, pinned))), broker(1, "", PLENTY)), pinned);
        assertTrue(plan.isEmpty());
        assertTrue(plan.notes().toString().contains("stay in cordoned directories of broker 0"));
    }
}
