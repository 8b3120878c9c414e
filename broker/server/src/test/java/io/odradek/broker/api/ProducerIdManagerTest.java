package io.odradek.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.metadata.ControllerUnavailableException;
import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.support.ManualShard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.AllocateProducerIdsResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ProducerIdManagerTest {
    private final ManualShard shard = new ManualShard();
    private final FakeTransport transport = new FakeTransport();
    private final ProducerIdManager blocks =
            new ProducerIdManager(shard, transport, new RequestIdGenerator(new UUID(7, 7)), 1, () -> 1L);
    private final List<Long> allocated = new ArrayList<>();

    private void take(int count) {
        for (int i = 0; i < count; i++) {
            blocks.next(allocated::add);
        }
        shard.run();
    }

    private void block(long first, int count) {
        transport
                .idResponses
                .removeFirst()
                .complete(AllocateProducerIdsResponse.newBuilder()
                        .setFirstProducerId(first)
                        .setCount(count)
                        .build());
        shard.run();
    }

    @Test
    void idsComeFromBlocksInOrderAndTheNextBlockIsFetchedAhead() {
        take(2);
        assertTrue(allocated.isEmpty());
        assertEquals(1, transport.idResponses.size(), "all waiters share one request");
        block(1000, 1000);
        assertEquals(List.of(1000L, 1001L), allocated);
        take(798);
        assertEquals(0, transport.idResponses.size());
        take(1);
        assertEquals(1, transport.idResponses.size());
        block(5000, 1000);
        take(300);
        assertEquals(1101, new HashSet<>(allocated).size());
        assertEquals(1999L, allocated.get(999));
        assertEquals(5000L, allocated.get(1000));
    }

    @Test
    void waitersFailWhenControllerIsUnavailable() {
        take(2);
        transport.idResponses.removeFirst().completeExceptionally(new ControllerUnavailableException("nobody"));
        shard.run();
        assertEquals(List.of(ProducerIdManager.NONE, ProducerIdManager.NONE), allocated);
        take(1);
        block(7, 10);
        assertEquals(7L, allocated.getLast());
    }

    @Test
    void rejectedAllocationIsRetriedByTheNextProducer() {
        take(1);
        transport
                .idResponses
                .removeFirst()
                .complete(AllocateProducerIdsResponse.newBuilder()
                        .setErrorCode(ErrorCode.STALE_BROKER_EPOCH.code())
                        .build());
        shard.run();
        assertEquals(List.of(ProducerIdManager.NONE), allocated);
        take(1);
        assertEquals(1, transport.idResponses.size());
    }

    @Test
    void waitersBeyondTheLimitFailAtOnceAndTheOthersGetDistinctIds() {
        take(100_000);
        assertEquals(90_000, Collections.frequency(allocated, ProducerIdManager.NONE));
        allocated.clear();
        for (long first = 0; first <= 10_000; first += 1_000) {
            block(first, 1_000);
        }
        take(1);
        assertEquals(LongStream.rangeClosed(0, 10_000).boxed().toList(), allocated);
    }
}
