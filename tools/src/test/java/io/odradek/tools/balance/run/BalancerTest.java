package io.odradek.tools.balance.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Shift;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.partitions.Placement;
import io.odradek.tools.partitions.Throttles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InterruptException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BalancerTest implements Progress.Listener {
    private static final OptionalLong SAME_RATE = OptionalLong.empty();
    private static final List<Integer> FROM = List.of(1, 2);
    private static final List<Move> MOVES =
            List.of(move("a", 0, 3, 2), move("a", 1, 1, 3), move("b", 0, 3, 2), move("b", 1, 2, 1), move("c", 0, 2, 3));
    private static final Shift SHIFT = new Shift(new TopicPartition("b", 1), 1, "/old", "/new", 10);
    private static final Run RUN = new Run(MOVES, List.of(SHIFT), 1000, false, false, Run.State.RUNNING);
    private static final Map<ConfigResource, Map<String, String>> OPERATORS = Map.of(
            Throttles.broker(2),
            Map.of(Throttles.RATES.getFirst(), "77"),
            new ConfigResource(ConfigResource.Type.TOPIC, "a"),
            Map.of(Throttles.LEADERS, "0:1,9:9", Throttles.FOLLOWERS, "*"));

    /** Nothing catches it: kill -9. */
    private static final class Killed extends Error {}

    private final List<String> said = new ArrayList<>();
    private SimCluster cluster = fresh();

    private static Move move(String topic, int partition, Integer... to) {
        return new Move(new TopicPartition(topic, partition), FROM, List.of(to), 100);
    }

    private static SimCluster fresh() {
        var cluster = new SimCluster();
        MOVES.forEach(m -> cluster.place(m.partition(), FROM));
        cluster.shift(Map.of(SHIFT.replica(), SHIFT.from()));
        cluster.configs.putAll(OPERATORS);
        return cluster;
    }

    @Override
    public void progress(Progress progress) {
        assertTrue(progress.bytesDone() <= progress.bytes() && progress.movesDone() <= progress.moves());
    }

    @Override
    public void say(String sentence) {
        said.add(sentence);
    }

    private Journal journal() {
        return new Journal(cluster.log(), cluster, UUID.randomUUID().toString());
    }

    private Balancer balancer() {
        return new Balancer(cluster, journal(), cluster, this, 2);
    }

    /** False if it ended before that operation. */
    private boolean killedAt(int operation, Runnable work) {
        var count = new AtomicInteger();
        cluster.beforeEach = () -> {
            if (count.getAndIncrement() == operation) {
                throw new Killed();
            }
        };
        try {
            work.run();
            return false;
        } catch (Killed _) {
            return true;
        } finally {
            cluster.beforeEach = () -> {};
        }
    }

    private void onceMoving(Runnable event) {
        cluster.beforeEach = () -> {
            if (cluster.isMoving()) {
                cluster.beforeEach = () -> {};
                event.run();
            }
        };
    }

    private void assertClean() {
        assertEquals(OPERATORS, cluster.configs);
        assertFalse(cluster.isMoving());
        assertFalse(journal().isUnsettled());
        MOVES.forEach(m -> assertTrue(List.of(m.from(), m.to()).contains(replicas(m)), m + " is at " + replicas(m)));
    }

    private List<Integer> replicas(Move move) {
        return requireNonNull(cluster.placements.get(move.partition())).replicas();
    }

    private void assertArrived(Run run) {
        assertClean();
        run.moves()
                .forEach(m -> assertEquals(
                        new Placement(m.to(), m.to(), m.to().getFirst()), cluster.placements.get(m.partition())));
        assertEquals(
                run.shifts().getFirst().to(),
                requireNonNull(cluster.disks.get(SHIFT.replica())).directory());
    }

    private void assertFails(String cause, Run run) {
        String message = String.valueOf(
                assertThrows(Failure.class, () -> balancer().execute(run)).getMessage());
        assertTrue(message.contains(cause), message);
    }

    @Test
    void smallMovesOfAWaveDoNotComeAtOnce() {
        balancer().execute(RUN);
        assertArrived(RUN);
        assertEquals(1, cluster.mostAtOnce);
    }

    @Test
    void aRunGoesInWavesAndRollingBackTwiceIsRollingBackOnce() {
        cluster.copyMs = 5_000;
        balancer().execute(RUN);
        assertArrived(RUN);
        assertEquals(2, cluster.mostAtOnce);
        assertTrue(said.contains("Broker 2 keeps its own leader.replication.throttled.rate=77."));
        balancer().rollBack(SAME_RATE);
        balancer().rollBack(SAME_RATE);
        assertArrived(RUN.back());
    }

    @ParameterizedTest
    @ValueSource(longs = {150, 15_000})
    void killedAtEveryStepItCanGoOnOrBackOrBeCleanedUp(long copyMs) {
        // The first two operations take the lease and note the run.
        for (int step = 2; ; step++) {
            for (int next = 0; next < 3; next++) {
                cluster = fresh();
                cluster.copyMs = copyMs;
                if (!killedAt(step, () -> balancer().execute(RUN))) {
                    assertTrue(step > 30);
                    return;
                }
                if (next == 0) {
                    balancer().resume(SAME_RATE);
                    assertArrived(RUN);
                } else if (next == 1) {
                    balancer().rollBack(SAME_RATE);
                    assertArrived(RUN.back());
                } else {
                    balancer().recover();
                    assertClean();
                }
            }
        }
    }

    @Test
    void whoCleansUpMayBeKilledToo() {
        boolean killed = true;
        for (int step = 0; killed; step++) {
            cluster = fresh();
            cluster.copyMs = Long.MAX_VALUE;
            assertTrue(killedAt(15, () -> balancer().execute(RUN)) && cluster.isMoving());
            killed = killedAt(step, () -> balancer().recover());
            balancer().recover();
            assertClean();
        }
    }

    @Test
    void anInterruptStopsInOrderAndStaysSet() {
        onceMoving(() -> {
            throw new InterruptException("Ctrl-C");
        });
        assertThrows(InterruptException.class, () -> balancer().execute(RUN.automatic(true)));
        assertTrue(Thread.interrupted());
        assertClean();
        assertFalse(journal().run().orElseThrow().pausesContinuous());
    }

    @Test
    void theRatesOfABrokerThatDiedAreRemovedWhenItIsBack() {
        onceMoving(() -> cluster.alive.remove(3));
        assertFails("Broker 3 is fenced or down", RUN);
        assertFalse(cluster.isMoving());
        cluster.alive.add(3);
        balancer().recover();
        assertClean();
    }

    @Test
    void copiesThatNeverCatchUpAreGivenUp() {
        cluster.copyMs = Long.MAX_VALUE;
        assertFails("--throttle", RUN);
        assertClean();
    }

    @Test
    void whatAnOperatorChangesMeanwhileStays() {
        var raised = Map.of(Throttles.RATES.get(0), "5000", Throttles.RATES.get(1), "5000");
        onceMoving(() -> {
            cluster.configs.put(Throttles.broker(3), raised);
            cluster.place(MOVES.getLast().partition(), List.of(1));
        });
        balancer().execute(RUN);
        assertEquals(raised, cluster.configs.get(Throttles.broker(3)));
        assertEquals(List.of(1), replicas(MOVES.getLast()));
    }

    @Test
    void anotherReassignmentIsNeitherJoinedNorCancelled() {
        cluster.begin(MOVES.getFirst().partition(), List.of(3));
        assertFails("Somebody else is reassigning a-0", RUN);
        assertTrue(cluster.isMoving());
    }

    @Test
    void aLivingBalancerKeepsTheLeaseAndOneThatWasFrozenGivesWay() {
        Journal living = journal();
        living.acquire(false);
        var inside = new AtomicBoolean();
        cluster.beforeEach = () -> {
            if (!inside.getAndSet(true)) {
                var _ = living.renew();
                inside.set(false);
            }
        };
        assertFails("Another balancer is at work", RUN);

        onceMoving(() -> balancer().rollBack(SAME_RATE));
        assertFails("has taken over", RUN);
        assertArrived(RUN.back());
    }

    @Test
    void ofTwoThatClaimAtOnceTheFirstWins() {
        Journal first = journal();
        cluster.beforeEach = () -> {
            cluster.beforeEach = () -> {};
            first.acquire(false);
        };
        assertFails("has taken over", RUN);
        first.confirm();
    }

    @Test
    void continuousBalancingDoesNotUndoARollbackUntilItIsResumed() {
        cluster.entries.add(new JournalLog.Entry("run", "somebody's test message"));
        balancer().execute(RUN.automatic(true));
        balancer().rollBack(SAME_RATE);
        balancer().execute(RUN.automatic(true));
        assertArrived(RUN.back());
        balancer().resume(SAME_RATE);
        balancer().execute(RUN.automatic(true));
        assertArrived(RUN);
    }
}
