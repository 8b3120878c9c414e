package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.testing.Eventually;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Followers learn the high watermark from fetch responses that carry records. After the last records it must be sent
 * without any: a consumer that has not learned of a new leader keeps reading from a follower, up to that follower's
 * high watermark.
 */
@Timeout(60)
final class TrailingWatermarkTest {
    private static final int PARTITIONS = 6;

    @TempDir
    private Path directory;

    private @Nullable DataPathCluster started;
    private UUID topic = new UUID(0, 0);

    /** Broker 1 leads; the test acts as broker 2, and broker 3 is down. */
    @BeforeEach
    void start() throws Exception {
        started = new DataPathCluster(directory, 3, Durability.SYNC);
        topic = cluster().createTopic("spool", PARTITIONS, List.of(1, 2, 3), Map.of());
        for (int i = 0; i < PARTITIONS; i++) {
            PartitionKey key = new PartitionKey(topic, i);
            cluster().setLeader(topic, i, 1);
            Eventually.holds(
                    () -> cluster()
                            .broker(1)
                            .query(key, a -> a.replica().isLeader())
                            .orElse(false),
                    () -> key + " has no leader");
        }
        cluster().killUnnoticed(2);
        cluster().killUnnoticed(3);
    }

    @AfterEach
    void stop() {
        cluster().close();
    }

    private DataPathCluster cluster() {
        return Objects.requireNonNull(started);
    }

    @Test
    void watermarkThatAdvancedWhileRecordsWaitedIsSentAfterThem() throws Exception {
        List<RawKafkaClient> followers = new ArrayList<>();
        int[] sessions = new int[PARTITIONS];
        for (int i = 0; i < PARTITIONS; i++) {
            RawKafkaClient follower = new RawKafkaClient(cluster().broker(1).port());
            followers.add(follower);
            sessions[i] = follower()
                    .fetch(follower, 0, 0, 0, follower().fetchPartition(i, 0, 1 << 20))
                    .sessionId();
            follower().write(i);
            assertEquals(0, watermark(follower().fetch(follower, sessions[i], 1, 5000)));
            follower().fetch(follower, sessions[i], 2, 0, follower().fetchPartition(i, 1, 0));
            follower().write(i);
        }
        // The second records are waiting for broker 2's next requests when the first ones are committed.
        cluster().fence(3);
        for (int i = 0; i < PARTITIONS; i++) {
            PartitionKey key = new PartitionKey(topic, i);
            Eventually.holds(
                    () -> cluster()
                            .broker(1)
                            .query(key, a -> a.replica().highWatermark() == 1)
                            .orElseThrow(),
                    () -> key + " commits nothing");
        }
        for (int i = 0; i < PARTITIONS; i++) {
            RawKafkaClient follower = followers.get(i);
            long highWatermark = watermark(follower().fetch(follower, sessions[i], 3, 5000));
            if (highWatermark < 1) {
                highWatermark = watermark(follower().fetch(follower, sessions[i], 4, 300));
            }
            assertEquals(1, highWatermark, "partition " + i);
            follower.close();
        }
    }

    /** Followers use a long maximum wait after a long idle period. */
    @Test
    void fetchWithALongMaxWaitReceivesTheWatermarkSoon() throws Exception {
        try (RawKafkaClient follower = new RawKafkaClient(cluster().broker(1).port())) {
            int session = follower()
                    .fetch(follower, 0, 0, 0, follower().fetchPartition(0, 0, 1 << 20))
                    .sessionId();
            follower().write(0);
            assertEquals(0, watermark(follower().fetch(follower, session, 1, 5000)));
            follower().fetch(follower, session, 2, 0, follower().fetchPartition(0, 1, 0));
            cluster().fence(3);
            // The client times out if a fetch waits for its maximum.
            long highWatermark = -1;
            for (int epoch = 3; highWatermark < 1; epoch++) {
                highWatermark = watermark(follower().fetch(follower, session, epoch, 100_000));
            }
        }
    }

    private FakeFollower follower() {
        return new FakeFollower(cluster(), topic);
    }

    /** The response's high watermark; -1 if it lists no partition. */
    private static long watermark(FetchResponse response) {
        return response.responses().isEmpty()
                ? -1
                : response.responses().getFirst().partitions().getFirst().highWatermark();
    }
}
