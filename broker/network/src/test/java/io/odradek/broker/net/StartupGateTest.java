package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class StartupGateTest {
    private final StartupGate gate = new StartupGate();
    private final List<String> events = new ArrayList<>();

    StartupGateTest() {
        gate.close();
    }

    private EmbeddedChannel connect() {
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        gate.enter(channel, () -> events.add("served"), () -> events.add("rejected"));
        return channel;
    }

    private static void passHoldTime(EmbeddedChannel channel) {
        channel.advanceTimeBy(StartupGate.HOLD_MS, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    @Test
    void aConnectionIsReadOnlyOnceTheGateOpens() {
        var channel = connect();
        assertFalse(channel.config().isAutoRead());
        assertEquals(List.of(), events);
        gate.open();
        passHoldTime(channel);
        assertTrue(channel.config().isAutoRead());
        assertEquals(List.of("served"), events);
    }

    @Test
    void aConnectionThatWaitsTooLongIsRejected() {
        var channel = connect();
        passHoldTime(channel);
        gate.open();
        channel.runPendingTasks();
        assertEquals(List.of("rejected"), events);
    }

    @Test
    void theNumberOfHeldConnectionsIsBounded() {
        for (int i = 0; i <= StartupGate.HELD_MAX; i++) {
            var _ = connect();
        }
        assertEquals(List.of("rejected"), events);
    }
}
