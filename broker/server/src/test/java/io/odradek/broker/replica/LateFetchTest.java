package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.testing.Eventually;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A request that a follower sent on an abandoned connection can arrive after those on its new connection, because its
 * kernel keeps retransmitting after a network outage. Broker 1 leads, broker 2 follows, and the test acts as the old
 * connection.
 */
@Timeout(60)
final class LateFetchTest {
    @TempDir
    private Path directory;

    @Test
    void aSessionThatIsOpenedLateDoesNotEndReplication() throws Exception {
        try (DataPathCluster cluster = new DataPathCluster(directory, 2, Durability.SYNC)) {
            FakeFollower follower = new FakeFollower(cluster, createTopic(cluster));
            writeUntilCommitted(follower, 1);
            try (RawKafkaClient old = new RawKafkaClient(cluster.broker(1).port())) {
                follower.fetch(old, 0, 0, 0, follower.fetchPartition(0, 0, 1 << 20));
            }
            writeUntilCommitted(follower, 2);
            writeUntilCommitted(follower, 3);
        }
    }

    @Test
    void sessionOfAPreviousIncarnationDoesNotReplaceTheCurrentOne() throws Exception {
        try (DataPathCluster cluster = new DataPathCluster(directory, 2, Durability.SYNC)) {
            FakeFollower follower = new FakeFollower(cluster, createTopic(cluster));
            writeUntilCommitted(follower, 1);
            try (RawKafkaClient old = new RawKafkaClient(cluster.broker(1).port())) {
                FetchResponse response =
                        follower.fetchAs(follower.epoch() - 1, old, 0, 0, 0, follower.fetchPartition(0, 0, 1 << 20));
                assertRejected(response);
            }
            writeUntilCommitted(follower, 2);
        }
    }

    /** Without new records, nothing else would make the leader revisit that session. */
    @Test
    void replacedSessionReceivesAnError() throws Exception {
        try (DataPathCluster cluster = new DataPathCluster(directory, 2, Durability.SYNC)) {
            cluster.killUnnoticed(2);
            FakeFollower follower = new FakeFollower(cluster, createTopic(cluster));
            try (RawKafkaClient current = new RawKafkaClient(cluster.broker(1).port());
                    RawKafkaClient old = new RawKafkaClient(cluster.broker(1).port())) {
                int session = follower.fetch(current, 0, 0, 0, follower.fetchPartition(0, 0, 1 << 20))
                        .sessionId();
                follower.fetch(old, 0, 0, 0, follower.fetchPartition(0, 0, 1 << 20));
                assertRejected(follower.fetch(current, session, 1, 5000));
            }
        }
    }

    private static void assertRejected(FetchResponse response) {
        assertEquals(
                List.of(ErrorCode.REPLICA_NOT_AVAILABLE.code()),
                response.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(FetchResponse.PartitionData::errorCode)
                        .toList());
    }

    private static UUID createTopic(DataPathCluster cluster) throws Exception {
        UUID topic = cluster.createTopic("spool", 1, List.of(1, 2), Map.of());
        Eventually.holds(
                () -> cluster.broker(1)
                        .query(new PartitionKey(topic, 0), a -> a.replica().isLeader())
                        .orElse(false),
                () -> "the partition has no leader");
        return topic;
    }

    private static void writeUntilCommitted(FakeFollower follower, long end) throws Exception {
        follower.write(0);
        Eventually.holds(
                () -> follower.cluster()
                        .broker(1)
                        .query(
                                new PartitionKey(follower.topic(), 0),
                                a -> a.replica().highWatermark() == end)
                        .orElseThrow(),
                () -> "offset " + (end - 1) + " is not committed");
        assertEquals(
                List.of(1, 2), follower.cluster().partition(follower.topic(), 0).isr());
    }
}
