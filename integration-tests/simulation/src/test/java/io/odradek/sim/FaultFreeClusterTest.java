package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.VirtualTime;
import org.junit.jupiter.api.Test;

/** An idle broker's message rate barely grows with the size of the cluster. */
@VirtualTime
final class FaultFreeClusterTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void anIdleBrokersMessageRateBarelyGrowsWithMorePeers() {
        double few = messagesOfABroker(3);
        double many = messagesOfABroker(12);
        assertTrue(
                many < 2 * few, () -> "%.1f messages/s per broker with 3 brokers, %.1f with 12".formatted(few, many));
    }

    private static double messagesOfABroker(int brokers) {
        var cluster = new FaultFreeCluster(brokers);
        cluster.createTopic("idle", 20 * brokers, 3);
        cluster.run(30 * SECOND);
        long before = cluster.messages();
        cluster.run(30 * SECOND);
        return (cluster.messages() - before) / 30.0 / brokers;
    }
}
