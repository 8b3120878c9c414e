package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader that hands over tells each producer truly whether its batch is in the log, so that a retry writes no duplicate. */
@VirtualTime
final class PlannedHandoverTest {
    private static final int OLD_LEADER = 4;
    private static final int NEW_LEADER = 5;

    private final TieredScript script = new TieredScript(
            Map.of("auto.leader.rebalance.enable", "false", "min.insync.replicas", "1", "log.roll.ms", "3600000"),
            NEW_LEADER,
            1);
    private final ScriptedPartition events = script.createTopic(
                    "events",
                    List.of(List.of(OLD_LEADER, NEW_LEADER)),
                    Map.of("remote.storage.enable", "false", "segment.bytes", "1048576"))
            .getFirst();
    private final Set<String> acknowledged = new TreeSet<>();
    private int sent;

    @ParameterizedTest
    @CsvSource({"false, -1", "true, -1", "false, 1", "true, 1"})
    void everyBatchThatSurvivesIsAcknowledged(boolean shutsDown, short acks) {
        script.host(OLD_LEADER).delayIo(20_000_000);
        script.host(NEW_LEADER).delayIo(20_000_000);
        for (int producer = 0; producer < 20; producer++) {
            produceUntilRefused(acks);
            script.run(3);
        }

        script.run(100);

        if (shutsDown) {
            script.host(OLD_LEADER).stop();
        } else {
            events.moveLeaderTo(NEW_LEADER);
        }
        script.run(2_000);

        assertEquals(NEW_LEADER, events.leader());
        assertTrue(acknowledged.size() >= 20, acknowledged::toString);
        assertEquals(acknowledged, new TreeSet<>(events.values(false)));
    }

    @Test
    void aBatchThatTheNewLeaderHasNotReceivedIsRefusedAlthoughAnotherTakesItsOffset() {
        events.fill(1);
        events.reassign(List.of(NEW_LEADER, OLD_LEADER));
        script.cluster.world.streams().cut(OLD_LEADER, NEW_LEADER);
        var lost = events.startProduce(OLD_LEADER, (short) -1, "lost");
        script.run(20);

        events.elect(false);
        events.produceUncommitted("other");
        assertFalse(lost.isDone());
        script.cluster.world.streams().heal();

        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(), script.await(lost).errorCode());
    }

    private void produceUntilRefused(short acks) {
        String value = Integer.toString(sent++);
        var _ = events.startProduce(OLD_LEADER, acks, value).thenAccept(result -> {
            if (result.errorCode() == 0) {
                acknowledged.add(value);
                produceUntilRefused(acks);
            }
        });
    }
}
