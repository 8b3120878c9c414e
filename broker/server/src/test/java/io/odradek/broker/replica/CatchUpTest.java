package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.testing.Eventually;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower that is catching up on one partition must not delay the producers of another. */
@Timeout(60)
final class CatchUpTest {
    private static final int OLD = 0;
    private static final int LIVE = 1;
    private static final int OLD_RECORDS = 10;

    @TempDir
    private Path directory;

    private interface Script {
        void run(FakeFollower follower, Session session) throws Exception;
    }

    /** Broker 2's fetch session; each response has at most one record of the old partition. */
    private static final class Session {
        private final FakeFollower follower;
        private final RawKafkaClient client;
        private int id;
        private int epoch;

        Session(FakeFollower follower, RawKafkaClient client) {
            this.follower = follower;
            this.client = client;
        }

        /** Returns the partitions for which records were received. */
        List<Integer> fetch(int waitMs, FetchPartition... partitions) throws Exception {
            FetchResponse response = follower.fetch(client, id, epoch++, waitMs, partitions);
            id = response.sessionId();
            return response.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(data -> data.records() != null && data.records().sizeInBytes() > 0)
                    .map(FetchResponse.PartitionData::partitionIndex)
                    .toList();
        }
    }

    private void run(Script script) throws Exception {
        try (var cluster = new DataPathCluster(directory, 2, Durability.PAGE_CACHE);
                var client = new RawKafkaClient(cluster.broker(1).port())) {
            UUID topic = cluster.createTopic("spool", 2, List.of(1, 2), Map.of("min.insync.replicas", "1"));
            cluster.setLeader(topic, LIVE, 1);
            cluster.setLeader(topic, OLD, 1);
            cluster.killUnnoticed(2);
            cluster.reassign(topic, OLD, List.of(1));
            awaitAtLeader(cluster, new PartitionKey(topic, OLD), List.of(1));
            var follower = new FakeFollower(cluster, topic);
            for (int i = 0; i < OLD_RECORDS; i++) {
                follower.write(OLD);
            }
            cluster.reassign(topic, OLD, List.of(1, 2));
            UUID later = cluster.createTopic("later", 1, List.of(1), Map.of());
            awaitAtLeader(cluster, new PartitionKey(later, 0), List.of(1));
            script.run(follower, new Session(follower, client));
        }
    }

    private static void awaitAtLeader(DataPathCluster cluster, PartitionKey key, List<Integer> isr) throws Exception {
        Eventually.holds(
                () -> cluster.broker(1)
                        .query(
                                key,
                                a -> a.replica().isLeader() && a.replica().isr().equals(isr))
                        .orElse(false),
                () -> key + " is not led with " + isr);
    }

    @Test
    void whileProducersWaitTheNextChunkFollowsReceiptOfThePrevious() throws Exception {
        run((follower, session) -> {
            assertEquals(List.of(), session.fetch(0, follower.fetchPartition(LIVE, 0, 1 << 20)));
            int withoutChunk = 0;
            // A chunk is sent every 500 ms regardless.
            for (int i = 0; i < 6; i++) {
                follower.write(LIVE);
                List<Integer> received =
                        i == 0 ? session.fetch(5000, follower.fetchPartition(OLD, 0, 100)) : session.fetch(5000);
                withoutChunk += received.equals(List.of(LIVE)) ? 1 : 0;
            }
            assertTrue(
                    withoutChunk >= 2, withoutChunk + " of six responses had only the records that producers wait for");
        });
    }

    @Test
    void followerThatNeverReportsProgressStillReceivesEverything() throws Exception {
        run((follower, session) -> {
            session.fetch(0, follower.fetchPartition(LIVE, 0, 1 << 20));
            follower.write(LIVE);
            assertEquals(List.of(LIVE), session.fetch(5000));
            assertEquals(List.of(OLD), session.fetch(5000, follower.fetchPartition(OLD, 0, 100)));
            int chunks = 1;
            while (chunks < OLD_RECORDS) {
                chunks += session.fetch(100_000).size();
            }
        });
    }
}
