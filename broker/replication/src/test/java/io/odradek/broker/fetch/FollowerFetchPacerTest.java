package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FollowerFetchPacerTest {
    private static final long SECOND = 1_000_000_000;
    private static final long WATERMARK = 100;

    private final ReadyPartitionQueue ready = new ReadyPartitionQueue();
    private final TransitWindow window = new TransitWindow();
    private final FollowerFetchPacer pacer = new FollowerFetchPacer(ready, window, 0);
    private final FetchSessionPartition quiet = partition(0, WATERMARK, false);
    private final FetchSessionPartition busy = partition(0, WATERMARK, true);
    private final FetchSessionPartition old = partition(0, 10, true);

    private static FetchSessionPartition partition(int loop, long position, boolean hasBacklog) {
        var partition = new FetchSessionPartition(
                new FetchSessionPartitions.ClientKey("spool", new UUID(1, 1), 0), null, loop, ErrorCode.NONE);
        partition.start(FetchWatch.ReadRequest.Kind.FOLLOWER_STREAM, position, 0, -1, -1, 1);
        partition.updateOffsets(1, WATERMARK, 0);
        partition.hasBacklog = hasBacklog;
        return partition;
    }

    private List<FetchSessionPartition> round(FetchSessionPartition... withRecords) {
        List.of(withRecords).forEach(ready::add);
        return pacer.takeRound(window.responseBytes());
    }

    @Test
    void theThreeKindsOfPartitionsTakeTurns() {
        List<FetchSessionPartition> served = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            served.addAll(round(old, busy, quiet));
        }
        assertEquals(List.of(quiet, busy, quiet, old, quiet, busy, quiet, old), served);
    }

    @Test
    void onlyABacklogWaitsForTheWindow() {
        window.onReceived(0, 0);
        for (int i = 0; i < TransitWindow.MIN_RESPONSES; i++) {
            assertTrue(window.onSent(TransitWindow.MIN_BYTES, true, 0));
        }

        assertEquals(List.of(quiet), round(old, quiet));
        assertEquals(List.of(quiet), round(quiet));
        assertFalse(pacer.maySendBacklog());
        assertEquals(List.of(), round());

        window.onReceived(1, 1);
        assertTrue(pacer.maySendBacklog());
        assertEquals(List.of(old), round());
    }

    @Test
    void aTurnHasABoundedNumberOfPartitionsOfOneEventLoop() {
        List<FetchSessionPartition> many = IntStream.rangeClosed(0, BacklogQueue.MAX_TURN_PARTITIONS)
                .mapToObj(_ -> partition(1, 10, true))
                .toList();
        many.forEach(ready::add);

        assertEquals(many.subList(0, BacklogQueue.MAX_TURN_PARTITIONS), round(old));
        assertEquals(List.of(old), round());
        assertEquals(List.of(many.getLast()), round());
        assertFalse(pacer.hasBacklog());
    }

    @Test
    void partitionIsRecheckedUntilTheHighWatermarkCoversAllSentRecords() {
        assertEquals(10 * SECOND, pacer.maxWaitNanos(10 * SECOND));
        FetchSessionPartition live = partition(0, WATERMARK + 1, false);
        pacer.onOffsetsRead(live);
        assertEquals(SECOND / 2, pacer.maxWaitNanos(10 * SECOND));
        assertFalse(pacer.isRecheckDue(SECOND / 2));
        assertTrue(pacer.isRecheckDue(SECOND));

        pacer.recheck(SECOND);
        assertEquals(List.of(live), ready.takeAll());
        assertFalse(pacer.isRecheckDue(SECOND + 1));
        pacer.onOffsetsRead(live);
        pacer.recheck(2 * SECOND);
        assertEquals(List.of(live), ready.takeAll());

        pacer.onOffsetsRead(live);
        live.updateOffsets(1, WATERMARK + 1, 0);
        pacer.recheck(3 * SECOND);
        assertEquals(List.of(), ready.takeAll());
        assertEquals(10 * SECOND, pacer.maxWaitNanos(10 * SECOND));
    }
}
