package io.odradek.tools.balance.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.partitions.ReplicationThrottles;
import io.odradek.tools.state.PartitionView;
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

final class BalancerTest implements BalanceProgress.Listener {
    private static final OptionalLong SAME_RATE = OptionalLong.empty();
    private static final List<Integer> FROM = List.of(1, 2);
    private static final List<PartitionMove> MOVES =
            List.of(move("a", 0, 3, 2), move("a", 1, 1, 3), move("b", 0, 3, 2), move("b", 1, 2, 1), move("c", 0, 2, 3));
    private static final PlannedLogDirMove SHIFT =
            new PlannedLogDirMove(new TopicPartition("b", 1), 1, "/old", "/new", 10);
    private static final BalanceRun RUN =
            new BalanceRun(MOVES, List.of(SHIFT), 1000, false, false, BalanceRun.State.RUNNING);
    private static final Map<ConfigResource, Map<String, String>> OPERATORS = Map.of(
            ReplicationThrottles.broker(2),
            Map.of(ReplicationThrottles.RATES.getFirst(), "77"),
            new ConfigResource(ConfigResource.Type.TOPIC, "a"),
            Map.of(ReplicationThrottles.LEADERS, "0:1,9:9", ReplicationThrottles.FOLLOWERS, "*"));

    /** Simulates kill -9: nothing catches it. */
    private static final class Killed extends Error {}

    private final List<String> messages = new ArrayList<>();
    private SimulatedBalancerCluster cluster = fresh();

    private static PartitionMove move(String topic, int partition, Integer... to) {
        return new PartitionMove(new TopicPartition(topic, partition), FROM, List.of(to), 100);
    }

    private static SimulatedBalancerCluster fresh() {
        var cluster = new SimulatedBalancerCluster();
        MOVES.forEach(m -> cluster.place(m.partition(), FROM));
        cluster.moveLogDirs(Map.of(SHIFT.replica(), SHIFT.from()));
        cluster.configs.putAll(OPERATORS);
        return cluster;
    }

    @Override
    public void progress(BalanceProgress progress) {
        assertTrue(progress.bytesDone() <= progress.bytes() && progress.movesDone() <= progress.moves());
    }

    @Override
    public void message(String sentence) {
        messages.add(sentence);
    }

    private BalanceJournal journal() {
        return new BalanceJournal(cluster.log(), cluster, UUID.randomUUID().toString());
    }

    private Balancer balancer() {
        return new Balancer(cluster, journal(), cluster, this, 2);
    }

    /** Returns false if the work finished before that operation. */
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
        assertFalse(journal().needsCleanup());
        MOVES.forEach(m -> assertTrue(List.of(m.from(), m.to()).contains(replicas(m)), m + " is at " + replicas(m)));
    }

    private List<Integer> replicas(PartitionMove move) {
        return requireNonNull(cluster.placements.get(move.partition())).replicas();
    }

    private void assertArrived(BalanceRun run) {
        assertClean();
        run.moves()
                .forEach(m -> assertEquals(
                        new PartitionView(m.partition(), m.to().getFirst(), m.to(), m.to()),
                        cluster.placements.get(m.partition())));
        assertEquals(
                run.logDirMoves().getFirst().to(),
                requireNonNull(cluster.disks.get(SHIFT.replica())).directory());
    }

    private void assertFails(String cause, BalanceRun run) {
        String message = String.valueOf(
                assertThrows(CommandException.class, () -> balancer().execute(run))
                        .getMessage());
        assertTrue(message.contains(cause), message);
    }

    @Test
    void smallMovesOfAWaveAreStaggered() {
        balancer().execute(RUN);
        assertArrived(RUN);
        assertEquals(1, cluster.mostAtOnce);
    }

    @Test
    void runProceedsInWavesAndRollbackIsIdempotent() {
        cluster.copyMs = 5_000;
        balancer().execute(RUN);
        assertArrived(RUN);
        assertEquals(2, cluster.mostAtOnce);
        assertTrue(messages.contains("Broker 2 keeps its existing leader.replication.throttled.rate=77."));
        balancer().rollBack(SAME_RATE);
        balancer().rollBack(SAME_RATE);
        assertArrived(RUN.rolledBack());
    }

    @ParameterizedTest
    @ValueSource(longs = {150, 15_000})
    void runKilledAtAnyStepCanBeResumedRolledBackOrCleanedUp(long copyMs) {
        // The first two operations acquire the lease and record the run.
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
                    assertArrived(RUN.rolledBack());
                } else {
                    balancer().recover();
                    assertClean();
                }
            }
        }
    }

    @Test
    void cleanupCanBeKilledToo() {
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
    void interruptStopsCleanlyAndStaysSet() {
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
    void replicasThatNeverCatchUpFailTheRun() {
        cluster.copyMs = Long.MAX_VALUE;
        assertFails("--throttle", RUN);
        assertClean();
    }

    @Test
    void concurrentOperatorChangesAreKept() {
        var raised = Map.of(ReplicationThrottles.RATES.get(0), "5000", ReplicationThrottles.RATES.get(1), "5000");
        onceMoving(() -> {
            cluster.configs.put(ReplicationThrottles.broker(3), raised);
            cluster.place(MOVES.getLast().partition(), List.of(1));
        });
        balancer().execute(RUN);
        assertEquals(raised, cluster.configs.get(ReplicationThrottles.broker(3)));
        assertEquals(List.of(1), replicas(MOVES.getLast()));
    }

    @Test
    void anotherReassignmentIsNeitherJoinedNorCancelled() {
        cluster.begin(MOVES.getFirst().partition(), List.of(3));
        assertFails("Another client is reassigning a-0", RUN);
        assertTrue(cluster.isMoving());
    }

    @Test
    void liveBalancerKeepsTheLeaseAndFrozenOneLosesIt() {
        BalanceJournal living = journal();
        living.acquire(false);
        var inside = new AtomicBoolean();
        cluster.beforeEach = () -> {
            if (!inside.getAndSet(true)) {
                var _ = living.renew();
                inside.set(false);
            }
        };
        assertFails("Another balancer is running", RUN);

        onceMoving(() -> balancer().rollBack(SAME_RATE));
        assertFails("has taken over", RUN);
        assertArrived(RUN.rolledBack());
    }

    @Test
    void firstOfTwoConcurrentLeaseClaimsWins() {
        BalanceJournal first = journal();
        cluster.beforeEach = () -> {
            cluster.beforeEach = () -> {};
            first.acquire(false);
        };
        assertFails("has taken over", RUN);
        first.requireLease();
    }

    @Test
    void continuousBalancingDoesNotUndoARollbackUntilItIsResumed() {
        cluster.entries.add(new BalanceJournalLog.Entry("run", "somebody's test message"));
        balancer().execute(RUN.automatic(true));
        balancer().rollBack(SAME_RATE);
        balancer().execute(RUN.automatic(true));
        assertArrived(RUN.rolledBack());
        balancer().resume(SAME_RATE);
        balancer().execute(RUN.automatic(true));
        assertArrived(RUN);
    }
}
