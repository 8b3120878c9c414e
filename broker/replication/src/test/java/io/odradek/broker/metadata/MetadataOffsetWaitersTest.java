package io.odradek.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MetadataOffsetWaitersTest {
    private final ManualShard shard = new ManualShard();
    private final MetadataView view = new MetadataView();
    private final MetadataOffsetWaiters waits = new MetadataOffsetWaiters(shard, view);
    private final List<String> done = new ArrayList<>();

    private void reach(long offset) {
        ClusterImage before = view.current();
        view.publish(ImageDelta.between(before, before.apply(offset, 1, List.of())));
        shard.run();
    }

    private void until(long offset, String name) {
        waits.awaitOffset(offset, 1000, () -> done.add(name));
        shard.run();
    }

    @Test
    void runsOnceWhenTheImageReachesTheOffset() {
        until(5, "five");
        until(3, "three");
        reach(2);
        assertEquals(List.of(), done);
        reach(4);
        assertEquals(List.of("three"), done);
        reach(9);
        assertEquals(List.of("three", "five"), done);
        shard.advanceMs(5000);
        assertEquals(List.of("three", "five"), done);
    }

    @Test
    void runsImmediatelyIfTheOffsetIsAlreadyReached() {
        reach(7);
        until(7, "now");
        assertEquals(List.of("now"), done);
    }

    @Test
    void runsAfterTheTimeout() {
        until(5, "late");
        shard.advanceMs(999);
        assertEquals(List.of(), done);
        shard.advanceMs(1);
        assertEquals(List.of("late"), done);
        reach(5);
        assertEquals(List.of("late"), done);
    }

    @Test
    void waitersBeyondTheLimitRunAtOnce() {
        for (int i = 0; i < 100_000; i++) {
            waits.awaitOffset(5, 1000, () -> done.add("many"));
        }
        shard.run();
        assertEquals(90_000, done.size());
        reach(5);
        until(6, "waits again");
        assertEquals(100_000, done.size());
    }
}
