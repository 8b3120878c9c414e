package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.partition.FetchWatch;
import io.odradek.broker.replica.partition.PartitionRead;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class FollowerStreamTest {
    private static final long SECOND = 1_000_000_000;
    private static final long WATERMARK = 100;

    private final ReadyPartitions ready = new ReadyPartitions();
    private final FollowerStream stream = new FollowerStream(ready, 0);
    private final SessionPartition old = partition(0);
    private final SessionPartition live = partition(1);

    private static SessionPartition partition(int index) {
        return new SessionPartition("spool", new UUID(1, 1), index, null, 0, ErrorCode.NONE);
    }

    private List<SessionPartition> send(SessionPartition partition, long until, boolean more, long nowNanos) {
        partition.start(FetchWatch.Order.Kind.FOLLOWER_STREAM, until, 0, -1, -1, 1);
        var read = new PartitionRead(
                ErrorCode.NONE, WATERMARK, 0, null, null, until, more, false, 1, 0, -1, -1, List.of());
        stream.sent(partition, read, nowNanos);
        return ready.takeAll();
    }

    @Test
    void whileNoProducerWaitsPortionsFollowEachOther() {
        assertEquals(List.of(old), send(old, 10, true, 0));
        send(live, WATERMARK + 1, false, 0);
        assertEquals(List.of(old), send(old, 20, true, 2 * SECOND));
    }

    @Test
    void whileProducersWaitTheNextFollowsWhenAllOfTheLastIsThere() {
        send(live, WATERMARK + 1, false, 0);
        assertEquals(List.of(), send(old, 10, true, 1));
        stream.progress(old, 9);
        assertEquals(List.of(), ready.takeAll());
        stream.progress(old, 10);
        assertEquals(List.of(old), ready.takeAll());
    }

    @Test
    void aPartitionIsLookedAtAgainUntilAllItWasSentIsKnownToBeCommitted() {
        assertEquals(10 * SECOND, stream.patience(10 * SECOND));
        live.learn(1, WATERMARK, 0);
        send(live, WATERMARK + 1, false, 0);
        assertEquals(SECOND / 2, stream.patience(10 * SECOND));
        assertFalse(stream.isLookBackDue(SECOND / 2));
        assertTrue(stream.isLookBackDue(SECOND));

        stream.lookBack(SECOND);
        assertEquals(List.of(live), ready.takeAll());
        assertFalse(stream.isLookBackDue(SECOND + 1));
        stream.looked(live);
        stream.lookBack(2 * SECOND);
        assertEquals(List.of(live), ready.takeAll());

        stream.looked(live);
        live.learn(1, WATERMARK + 1, 0);
        stream.lookBack(3 * SECOND);
        assertEquals(List.of(), ready.takeAll());
        assertEquals(10 * SECOND, stream.patience(10 * SECOND));
    }

    @Test
    void aLaggardWhoseProgressIsNeverToldIsLookedAtAllTheSame() {
        old.learn(1, WATERMARK, 0);
        send(live, WATERMARK + 1, false, 0);
        live.learn(1, WATERMARK + 1, 0);
        assertEquals(List.of(), send(old, 10, true, 1));
        stream.lookBack(SECOND);
        assertEquals(List.of(old), ready.takeAll());
    }

    @Test
    void aReplicaThatMayBeInSyncNeverWaits() {
        send(live, WATERMARK + 1, false, 0);
        assertEquals(List.of(live), send(live, WATERMARK + 2, true, 1));
        assertEquals(List.of(old), send(old, WATERMARK, true, 1));
    }
}
