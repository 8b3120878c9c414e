package io.odradek.broker.replica.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.limit.HeapBudget;
import io.odradek.broker.support.ManualShard;
import io.odradek.config.LimitKeys;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProducerLimitTest {
    private static final long NOW_MS = 10 * LogConfig.DEFAULT.producerIdExpirationMs();
    private static final long PROTECTED_MS = Duration.ofMinutes(15).toMillis();

    private final ManualShard control = new ManualShard();
    private final List<ProducerEvictor.Producers> limits = new ArrayList<>();
    private HeapBudget budget = new HeapBudget("limit", 200 * ProducerEvictor.PRODUCER_BYTES);
    private ProducerEvictor evictor = new ProducerEvictor(budget, control, this::gather);
    private long highWatermark;
    private int queriesBeforeFailure = -1;

    @BeforeEach
    void setClock() {
        control.advanceMs(NOW_MS);
    }

    private void use(HeapBudget other) {
        budget = other;
        evictor = new ProducerEvictor(budget, control, this::gather);
    }

    /** Lets new producers write until one is refused, or {@code countMax} have written. */
    private void fill(PartitionLog log, ProducerLimit limit, int countMax) throws LogException {
        for (int id = 0; id < countMax && limit.admits(batch(id, 1)); id++) {
            assertInstanceOf(AppendOutcome.Appended.class, log.appendAsLeader(batch(id, 1), 0, control.wallClockMs()));
            limit.update();
            control.run();
        }
    }

    private <T> CompletableFuture<List<T>> gather(Function<List<ProducerEvictor.Producers>, T> query) {
        return queriesBeforeFailure-- == 0
                ? CompletableFuture.failedFuture(new IllegalStateException("a query failed"))
                : CompletableFuture.completedFuture(List.of(query.apply(limits)));
    }

    private ProducerLimit limit(PartitionLog log) {
        var limit = new ProducerLimit(evictor, log, () -> highWatermark);
        limits.add(limit);
        return limit;
    }

    private static PartitionLog log() throws LogException {
        return PartitionLog.open(
                new SimDisk(new SplittableRandom(1)), Path.of("/logs/t-0"), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
    }

    private static ByteBuffer batch(long producerId, long timestamp) {
        return new BatchBuilder()
                .producer(producerId, (short) 0, 0)
                .add(timestamp, null, ByteBuffer.allocate(1))
                .build();
    }

    @Test
    void aHeapOfOneGibibyteRemembers350ProducersOnEachOf1000Partitions() throws LogException {
        use(HeapBudget.of(LimitKeys.PRODUCERS, Map.of(), 1L << 30));
        highWatermark = Long.MAX_VALUE;
        List<PartitionLog> logs = new ArrayList<>();
        for (int partition = 0; partition < 1_000; partition++) {
            PartitionLog log = log();
            logs.add(log);
            fill(log, limit(log), 350);
            control.advanceMs(20);
        }
        control.advanceMs(2 * PROTECTED_MS);

        for (PartitionLog log : logs) {
            assertEquals(350, log.producerCount());
            assertInstanceOf(AppendOutcome.Duplicate.class, log.appendAsLeader(batch(0, 1), 0, control.wallClockMs()));
        }
    }

    @Test
    void noProducerIsEvictedWithin15MinutesOfItsLastWrite() throws LogException {
        PartitionLog log = log();
        var limit = limit(log);
        highWatermark = Long.MAX_VALUE;
        fill(log, limit, 300);
        control.advanceMs(PROTECTED_MS - 1);
        assertEquals(151, log.producerCount());
        assertFalse(limit.admits(batch(999, NOW_MS)));

        control.advanceMs(2_000);
        assertEquals(0, log.producerCount());
        assertTrue(limit.admits(batch(999, NOW_MS)));
    }

    @Test
    void onePartitionCannotHaveMoreProducersThanItCanUnpack() throws LogException {
        use(new HeapBudget("limit", 12_000 * 640));
        PartitionLog log = log();
        var limit = limit(log);
        highWatermark = Long.MAX_VALUE;
        fill(log, limit, 13_000);
        assertEquals(12_000, log.producerCount());
        assertTrue(limit.admits(batch(0, NOW_MS)));

        control.advanceMs(PROTECTED_MS - 1_000);
        assertFalse(limit.admits(batch(99_999, NOW_MS)));
        control.advanceMs(1_000);
        assertTrue(limit.admits(batch(99_999, NOW_MS)));
    }

    @Test
    void ifNoneCanBeEvictedOnlyNewProducerIdsInCrowdedPartitionsAreRejected() throws LogException {
        PartitionLog log = log();
        var limit = limit(log);
        fill(log, limit, 300);
        control.advanceMs(2 * PROTECTED_MS);
        assertEquals(151, log.producerCount());
        assertTrue(limit.admits(batch(0, NOW_MS)));
        assertTrue(limit.admits(new BatchBuilder().add(NOW_MS, null, null).build()));
        assertTrue(limit(log()).admits(batch(999, NOW_MS)));
        limit.close();
        assertEquals(0, budget.usedBytes());
    }

    @Test
    void theLongestIdleProducersOfAllReplicasAreEvicted() throws LogException {
        PartitionLog quiet = log();
        PartitionLog busy = log();
        var quietLimit = limit(quiet);
        var busyLimit = limit(busy);
        highWatermark = Long.MAX_VALUE;
        for (int id = 0; id < 151; id++) {
            var _ = (id < 10 ? quiet : busy).appendAsLeader(batch(id, NOW_MS), 0, NOW_MS + id);
        }
        control.advanceMs(2 * PROTECTED_MS);
        quietLimit.update();
        busyLimit.update();
        control.run();

        // The excess of one, and an eighth.
        assertEquals(0, quiet.producerCount());
        assertEquals(131, busy.producerCount());
        assertNotNull(busy.producer(20));
        assertEquals(131 * ProducerEvictor.PRODUCER_BYTES, budget.usedBytes());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void afterAFailedRoundNewProducersAreRejectedUntilTheNextOneEvicts(int queries) throws LogException {
        PartitionLog log = log();
        var limit = limit(log);
        highWatermark = Long.MAX_VALUE;
        queriesBeforeFailure = queries;
        for (int id = 0; id < 151; id++) {
            var _ = log.appendAsLeader(batch(id, NOW_MS), 0, NOW_MS + id);
        }
        control.advanceMs(2 * PROTECTED_MS);
        limit.update();
        control.run();
        assertFalse(limit.admits(batch(999, NOW_MS)));

        control.advanceMs(2_000);

        assertEquals(131, log.producerCount());
        assertTrue(limit.admits(batch(999, NOW_MS)));
    }

    @Test
    void aMirrorThatCopiesALongHistoryKeepsTheRecentProducers() throws LogException {
        PartitionLog log = log();
        var limit = limit(log);
        highWatermark = Long.MAX_VALUE;
        for (int id = 0; id < 1_000; id++) {
            ByteBuffer copied = batch(id, id == 0 ? NOW_MS : 1)
                    .putLong(BatchFormat.BASE_OFFSET, id)
                    .putInt(BatchFormat.LEADER_EPOCH, 0);
            assertInstanceOf(
                    AppendOutcome.Appended.class,
                    log.appendAsFollower(copied, NOW_MS, ProducerHistory.writtenMs(-1, true, NOW_MS)));
            limit.update();
            control.run();
        }
        assertTrue(log.producerCount() <= 150);
        assertNotNull(log.producer(0));
    }
}
