package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ReadyPartitionQueueTest {
    private final ReadyPartitionQueue ready = new ReadyPartitionQueue();
    private final FetchSessionPartition a = partition(0);
    private final FetchSessionPartition b = partition(1);
    private final FetchSessionPartition c = partition(2);

    private static FetchSessionPartition partition(int number) {
        return new FetchSessionPartition(
                new FetchSessionPartitions.ClientKey("t", new UUID(1, 2), number), null, 0, ErrorCode.NONE);
    }

    @Test
    void skippedPartitionsGoFirstNextTime() {
        ready.add(a);
        ready.add(b);
        ready.add(c);
        assertEquals(List.of(a, b, c), ready.takeAll());
        ready.add(a);
        ready.requeueSkipped(List.of(b, c));
        assertTrue(ready.hasSkipped());
        assertEquals(List.of(b, c, a), ready.takeAll());
        assertFalse(ready.hasSkipped());
    }

    @Test
    void newDataDoesNotMoveASkippedPartitionBehindOthers() {
        ready.add(a);
        ready.add(b);
        ready.takeAll();
        ready.add(c);
        ready.add(b);
        ready.requeueSkipped(List.of(b));
        assertEquals(List.of(b, c), ready.takeAll());
    }

    @Test
    void partitionIsQueuedOnceAndNotAfterRemoval() {
        ready.add(a);
        ready.add(a);
        ready.add(b);
        b.remove();
        ready.add(c);
        c.remove();
        ready.requeueSkipped(List.of(c));
        assertEquals(List.of(a), ready.takeAll());
        assertTrue(ready.isEmpty());
    }
}
