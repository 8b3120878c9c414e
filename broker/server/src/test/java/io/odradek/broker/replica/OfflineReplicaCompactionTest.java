package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.Durability;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A replica that was offline for longer than {@code delete.retention.ms} brings no deleted key back. */
@Timeout(90)
final class OfflineReplicaCompactionTest {
    @TempDir
    private Path directory;

    private DataPathCluster cluster() throws Exception {
        return new DataPathCluster(
                directory,
                3,
                Durability.SYNC,
                Map.of("log.cleaner.backoff.ms", "10", "replica.high.watermark.checkpoint.interval.ms", "50"));
    }

    /** Broker 3 has the value at offset 0, and misses the tombstone at offset 1. */
    private static TestTopic deleteWhileOffline(DataPathCluster cluster) throws Exception {
        var topic = TestTopic.create(
                cluster,
                "state",
                List.of(1, 2, 3),
                Map.of("cleanup.policy", "compact", "delete.retention.ms", "0", "max.compaction.lag.ms", "1"));
        topic.put("key", "value");
        cluster.stop(3);
        topic.put("key", null);
        compactTo(topic, 3);
        compactTo(topic, 4);
        return topic;
    }

    private static void compactTo(TestTopic topic, long end) throws Exception {
        topic.put("filler", "x");
        for (int broker : List.of(1, 2)) {
            topic.await(broker, "is compacted to " + end, log -> log.cleanedTo() == end);
        }
    }

    private static void awaitKeyGone(TestTopic topic, int... brokers) throws Exception {
        for (int broker : brokers) {
            topic.await(
                    broker,
                    "has no trace of the key",
                    log -> log.logEndOffset() >= 4
                            && TestTopic.offsets(log, "key").isEmpty());
        }
    }

    @Test
    void theTombstoneOutlastsRestartsAndLeaderChangesUntilTheReplicaReturns() throws Exception {
        try (var cluster = cluster()) {
            var topic = deleteWhileOffline(cluster);
            cluster.stop(1);
            var _ = cluster.start(1);
            compactTo(topic, 5);
            for (int broker : List.of(1, 2)) {
                assertTrue(
                        topic.holds(broker, log -> TestTopic.offsets(log, "key").equals(List.of(1L))));
            }
            var _ = cluster.start(3);
            awaitKeyGone(topic, 1, 2, 3);
        }
    }

    @Test
    void aReplicaThatWasRemovedAndAddedWhileOfflineCopiesTheLogAgain() throws Exception {
        try (var cluster = cluster()) {
            var topic = deleteWhileOffline(cluster);
            cluster.reassign(topic.id(), 0, List.of(1, 2));
            awaitKeyGone(topic, 1, 2);
            cluster.reassign(topic.id(), 0, List.of(1, 2, 3));
            var _ = cluster.start(3);
            awaitKeyGone(topic, 3);
        }
    }

    @Test
    void anOutdatedLogIsAlsoCopiedAgainAfterTheOtherReplicasHaveRestarted() throws Exception {
        try (var cluster = cluster()) {
            var topic = deleteWhileOffline(cluster);
            cluster.reassign(topic.id(), 0, List.of(1, 2));
            awaitKeyGone(topic, 1, 2);
            cluster.reassign(topic.id(), 0, List.of(1, 2, 3));
            cluster.stop(2);
            cluster.stop(1);
            var _ = cluster.start(1);
            cluster.setLeader(topic.id(), 0, 1);
            var _ = cluster.start(3);
            awaitKeyGone(topic, 3);
        }
    }
}
