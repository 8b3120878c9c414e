package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class FollowerFetchPacerTest {
    private static final long SECOND = 1_000_000_000;
    private static final long WATERMARK = 100;

    private final ReadyPartitionQueue ready = new ReadyPartitionQueue();
    private final FollowerFetchPacer stream = new FollowerFetchPacer(ready, 0);
    private final FetchSessionPartition old = partition(0);
    private final FetchSessionPartition live = partition(1);

    private static FetchSessionPartition partition(int index) {
        return new FetchSessionPartition(
                new FetchSessionPartitions.ClientKey("spool", new UUID(1, 1), index), null, 0, ErrorCode.NONE);
    }

    private List<FetchSessionPartition> send(FetchSessionPartition partition, long until, boolean more, long nowNanos) {
        partition.start(FetchWatch.ReadRequest.Kind.FOLLOWER_STREAM, until, 0, -1, -1, 1);
        var read = new PartitionReadResult(
                ErrorCode.NONE,
                WATERMARK,
                0,
                null,
                null,
                until,
                more,
                false,
                1,
                0,
                PartitionReadResult.ForFollower.UNKNOWN,
                0);
        stream.onSent(partition, read, nowNanos);
        return ready.takeAll();
    }

    @Test
    void chunksAreSentBackToBackWhileNoProducerWaits() {
        assertEquals(List.of(old), send(old, 10, true, 0));
        send(live, WATERMARK + 1, false, 0);
        assertEquals(List.of(old), send(old, 20, true, 2 * SECOND));
    }

    @Test
    void whileProducersWaitTheNextChunkFollowsReceiptOfThePrevious() {
        send(live, WATERMARK + 1, false, 0);
        assertEquals(List.of(), send(old, 10, true, 1));
        stream.onProgress(old, 9, 2);
        assertEquals(List.of(), ready.takeAll());
        stream.onProgress(old, 10, 3);
        assertEquals(List.of(old), ready.takeAll());
    }

    @Test
    void onALongLinkMoreChunksAreInTransitUntilTheyQueue() {
        long roundTrip = SECOND / 25;
        send(live, WATERMARK + 1, false, 0);
        assertEquals(List.of(), send(old, 10, true, 0));
        stream.onProgress(old, 10, roundTrip);
        assertEquals(List.of(old), ready.takeAll());
        assertEquals(List.of(old), send(old, 20, true, roundTrip));
        assertEquals(List.of(), send(old, 30, true, roundTrip));

        stream.onProgress(old, 20, 3 * roundTrip);
        assertEquals(List.of(), ready.takeAll());
        stream.onProgress(old, 30, 3 * roundTrip);
        assertEquals(List.of(old), ready.takeAll());
        assertEquals(List.of(), send(old, 40, true, 3 * roundTrip));
    }

    @Test
    void partitionIsRecheckedUntilTheHighWatermarkCoversAllSentRecords() {
        assertEquals(10 * SECOND, stream.maxWaitNanos(10 * SECOND));
        live.updateOffsets(1, WATERMARK, 0);
        send(live, WATERMARK + 1, false, 0);
        assertEquals(SECOND / 2, stream.maxWaitNanos(10 * SECOND));
        assertFalse(stream.isRecheckDue(SECOND / 2));
        assertTrue(stream.isRecheckDue(SECOND));

        stream.recheck(SECOND);
        assertEquals(List.of(live), ready.takeAll());
        assertFalse(stream.isRecheckDue(SECOND + 1));
        stream.onOffsetsRead(live);
        stream.recheck(2 * SECOND);
        assertEquals(List.of(live), ready.takeAll());

        stream.onOffsetsRead(live);
        live.updateOffsets(1, WATERMARK + 1, 0);
        stream.recheck(3 * SECOND);
        assertEquals(List.of(), ready.takeAll());
        assertEquals(10 * SECOND, stream.maxWaitNanos(10 * SECOND));
    }

    @Test
    void laggingPartitionIsRecheckedEvenWithoutAProgressReport() {
        old.updateOffsets(1, WATERMARK, 0);
        send(live, WATERMARK + 1, false, 0);
        live.updateOffsets(1, WATERMARK + 1, 0);
        assertEquals(List.of(), send(old, 10, true, 1));
        stream.recheck(SECOND);
        assertEquals(List.of(old), ready.takeAll());
    }

    @Test
    void aReplicaThatMayBeInSyncNeverWaits() {
        send(live, WATERMARK + 1, false, 0);
        assertEquals(List.of(live), send(live, WATERMARK + 2, true, 1));
        assertEquals(List.of(old), send(old, WATERMARK, true, 1));
    }
}
