package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.odradek.broker.net.limit.ConnectionRateQuota;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class AcceptThrottlerTest {
    @Test
    void acceptFailurePausesListenerForOneSecondAndIsNotPropagated() {
        var listener = new EmbeddedChannel(new AcceptThrottler(new ConnectionRateQuota(), "PLAINTEXT"));
        listener.freezeTime();
        listener.pipeline().fireExceptionCaught(new IOException("Too many open files"));
        listener.checkException();
        assertFalse(listener.config().isAutoRead());
        listener.advanceTimeBy(1, TimeUnit.SECONDS);
        listener.runPendingTasks();
        assertTrue(listener.config().isAutoRead());
    }
}
