package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.FetchResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a follower sent on a connection that it has given up may arrive after what it sent on the next: the network was
 * cut, and its kernel goes on sending. Broker 1 leads, broker 2 follows, and the test is that old connection.
 */
@Timeout(60)
final class LateFetchTest {
    @TempDir
    private Path directory;

    @Test
    void aSessionThatIsOpenedLateDoesNotEndReplication() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 2, Durability.SYNC)) {
            PlayedFollower played = new PlayedFollower(cluster, spool(cluster));
            writeUntilCommitted(played, 1);
            try (WireClient old = new WireClient(cluster.broker(1).port())) {
                played.fetch(old, 0, 0, 0, played.mention(0, 0, 1 << 20));
            }
            writeUntilCommitted(played, 2);
            writeUntilCommitted(played, 3);
        }
    }

    @Test
    void aSessionOfAFormerProcessTakesNothingFromThePresentOne() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 2, Durability.SYNC)) {
            PlayedFollower played = new PlayedFollower(cluster, spool(cluster));
            writeUntilCommitted(played, 1);
            try (WireClient old = new WireClient(cluster.broker(1).port())) {
                FetchResponse answer = played.fetchAs(played.epoch() - 1, old, 0, 0, 0, played.mention(0, 0, 1 << 20));
                assertRefused(answer);
            }
            writeUntilCommitted(played, 2);
        }
    }

    /** Where nothing was written, nothing else would make the leader look at that session again. */
    @Test
    void aSessionThatWasReplacedIsToldSo() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 2, Durability.SYNC)) {
            cluster.killUnnoticed(2);
            PlayedFollower played = new PlayedFollower(cluster, spool(cluster));
            try (WireClient living = new WireClient(cluster.broker(1).port());
                    WireClient old = new WireClient(cluster.broker(1).port())) {
                int session = played.fetch(living, 0, 0, 0, played.mention(0, 0, 1 << 20))
                        .sessionId();
                played.fetch(old, 0, 0, 0, played.mention(0, 0, 1 << 20));
                assertRefused(played.fetch(living, session, 1, 5000));
            }
        }
    }

    private static void assertRefused(FetchResponse answer) {
        assertEquals(
                List.of(ErrorCode.REPLICA_NOT_AVAILABLE.code()),
                answer.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(FetchResponse.PartitionData::errorCode)
                        .toList());
    }

    private static UUID spool(TestCluster cluster) throws Exception {
        UUID topic = cluster.createTopic("spool", 1, List.of(1, 2), Map.of());
        Eventually.holds(
                () -> cluster.broker(1)
                        .ask(new PartitionKey(topic, 0), a -> a.replica().isLeader())
                        .orElse(false),
                () -> "nobody leads");
        return topic;
    }

    private static void writeUntilCommitted(PlayedFollower played, long end) throws Exception {
        played.write(0);
        Eventually.holds(
                () -> played.cluster()
                        .broker(1)
                        .ask(
                                new PartitionKey(played.topic(), 0),
                                a -> a.replica().highWatermark() == end)
                        .orElseThrow(),
                () -> "offset " + (end - 1) + " is not committed");
        assertEquals(
                List.of(1, 2), played.cluster().partition(played.topic(), 0).isr());
    }
}
