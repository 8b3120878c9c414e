package io.odradek.broker.replica.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.limit.HeapBudget;
import io.odradek.broker.support.ManualShard;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProducerLimitTest {
    private static final long NOW_MS = 10 * LogConfig.DEFAULT.producerIdExpirationMs();
    private final HeapBudget budget = new HeapBudget("limit", 200 * ProducerEvictor.PRODUCER_BYTES);

    private final ManualShard control = new ManualShard();
    private final List<ProducerEvictor.Producers> limits = new ArrayList<>();
    private final ProducerEvictor evictor = new ProducerEvictor(budget, control, this::gather);
    private long highWatermark;
    private int queriesBeforeFailure = -1;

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
    void ifNoneCanBeEvictedOnlyNewProducerIdsInCrowdedPartitionsAreRejected() throws LogException {
        PartitionLog log = log();
        var limit = limit(log);
        for (int id = 0; id < 300 && limit.admits(batch(id, NOW_MS)); id++) {
            var _ = log.appendAsLeader(batch(id, NOW_MS), 0, NOW_MS);
            limit.update();
            control.run();
        }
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
        limit.update();
        control.run();
        assertFalse(limit.admits(batch(999, NOW_MS)));

        control.advanceMs(1_000);

        assertEquals(131, log.producerCount());
        assertTrue(limit.admits(batch(999, NOW_MS)));
    }

    @Test
    void aReplicaThatCopiesALongHistoryKeepsTheRecentProducers() throws LogException {
        PartitionLog log = log();
        var limit = limit(log);
        for (int id = 0; id < 1_000; id++) {
            var _ = log.appendAsLeader(batch(id, id == 0 ? NOW_MS : 1), 0, NOW_MS);
            limit.catchingUp(NOW_MS);
        }
        assertTrue(log.producerCount() <= 150);
        assertNotNull(log.producer(0));
    }
}
