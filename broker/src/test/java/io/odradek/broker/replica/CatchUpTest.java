package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower that copies an old partition must not keep the producers of another waiting. */
@Timeout(60)
final class CatchUpTest {
    private static final int OLD = 0;
    private static final int LIVE = 1;
    private static final int OLD_RECORDS = 10;

    @TempDir
    private Path directory;

    private interface Script {
        void run(PlayedFollower played, Session session) throws Exception;
    }

    /** Broker 2's; each answer has one record of the old partition at most. */
    private static final class Session {
        private final PlayedFollower played;
        private final WireClient client;
        private int id;
        private int epoch;

        Session(PlayedFollower played, WireClient client) {
            this.played = played;
            this.client = client;
        }

        /** The partitions of which records come. */
        List<Integer> fetch(int waitMs, FetchPartition... mentioned) throws Exception {
            FetchResponse answer = played.fetch(client, id, epoch++, waitMs, mentioned);
            id = answer.sessionId();
            return answer.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(data -> data.records() != null && data.records().sizeInBytes() > 0)
                    .map(FetchResponse.PartitionData::partitionIndex)
                    .toList();
        }
    }

    private void play(Script script) throws Exception {
        try (var cluster = new TestCluster(directory, 2, Durability.PAGE_CACHE);
                var client = new WireClient(cluster.broker(1).port())) {
            UUID topic = cluster.createTopic("spool", 2, List.of(1, 2), Map.of("min.insync.replicas", "1"));
            cluster.lead(topic, LIVE, 1);
            cluster.lead(topic, OLD, 1);
            cluster.killUnnoticed(2);
            cluster.place(topic, OLD, List.of(1));
            awaitAtLeader(cluster, new PartitionKey(topic, OLD), List.of(1));
            var played = new PlayedFollower(cluster, topic);
            for (int i = 0; i < OLD_RECORDS; i++) {
                played.write(OLD);
            }
            cluster.place(topic, OLD, List.of(1, 2));
            UUID later = cluster.createTopic("later", 1, List.of(1), Map.of());
            awaitAtLeader(cluster, new PartitionKey(later, 0), List.of(1));
            script.run(played, new Session(played, client));
        }
    }

    private static void awaitAtLeader(TestCluster cluster, PartitionKey key, List<Integer> isr) throws Exception {
        Eventually.holds(
                () -> cluster.broker(1)
                        .ask(
                                key,
                                a -> a.replica().isLeader() && a.replica().isr().equals(isr))
                        .orElse(false),
                () -> key + " is not led with " + isr);
    }

    @Test
    void whileProducersWaitTheNextPortionFollowsWhenTheLastIsThere() throws Exception {
        play((played, session) -> {
            assertEquals(List.of(), session.fetch(0, played.mention(LIVE, 0, 1 << 20)));
            int withoutPortion = 0;
            // Twice a second a portion is sent anyway.
            for (int i = 0; i < 6; i++) {
                played.write(LIVE);
                List<Integer> came = i == 0 ? session.fetch(5000, played.mention(OLD, 0, 100)) : session.fetch(5000);
                withoutPortion += came.equals(List.of(LIVE)) ? 1 : 0;
            }
            assertTrue(withoutPortion >= 2, withoutPortion + " of six answers had only what producers wait for");
        });
    }

    @Test
    void whoNeverTellsHowFarItIsGetsAllTheSame() throws Exception {
        play((played, session) -> {
            session.fetch(0, played.mention(LIVE, 0, 1 << 20));
            played.write(LIVE);
            assertEquals(List.of(LIVE), session.fetch(5000));
            assertEquals(List.of(OLD), session.fetch(5000, played.mention(OLD, 0, 100)));
            int portions = 1;
            while (portions < OLD_RECORDS) {
                portions += session.fetch(100_000).size();
            }
        });
    }
}
