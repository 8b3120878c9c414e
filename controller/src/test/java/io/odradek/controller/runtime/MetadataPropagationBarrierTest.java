package io.odradek.controller.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MetadataPropagationBarrierTest {
    private final ManualShard shard = new ManualShard();
    private final List<String> responses = new ArrayList<>();
    private long propagatedOffset = 4;
    private final MetadataPropagationBarrier barrier =
            new MetadataPropagationBarrier(shard, offset -> propagatedOffset >= offset);

    private void change(long offset) {
        barrier.awaitOffset(offset);
        barrier.whenPropagated(() -> responses.add("change " + offset));
    }

    private void propagateUpTo(long offset) {
        propagatedOffset = offset;
        barrier.checkAndRelease();
    }

    @Test
    void responsesAreReleasedOnceTheLastBrokerHasTheChange() {
        change(5);
        change(6);
        assertEquals(List.of(), responses);
        propagateUpTo(5);
        assertEquals(List.of("change 5"), responses);
        propagateUpTo(7);
        assertEquals(List.of("change 5", "change 6"), responses);
        barrier.whenPropagated(() -> responses.add("nothing new"));
        assertEquals("nothing new", responses.getLast());
    }

    @Test
    void aBrokerThatNeverConfirmsDelaysResponsesByOneSecond() {
        change(5);
        shard.advanceMs(600);
        change(6);
        shard.advanceMs(399);
        assertEquals(List.of(), responses);
        shard.advanceMs(1);
        assertEquals(List.of("change 5"), responses);
        shard.advanceMs(600);
        assertEquals(List.of("change 5", "change 6"), responses);
        propagateUpTo(6);
        assertEquals(2, responses.size());
    }

    @Test
    void responsesBeyondTheLimitAreNotDelayed() {
        for (int i = 0; i < 100_000; i++) {
            change(5);
        }
        assertEquals(90_000, responses.size());
        propagateUpTo(5);
        change(6);
        assertEquals(100_000, responses.size(), "the last is delayed again");
    }
}
