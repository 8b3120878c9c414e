package io.odradek.tools.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MissingLeadersTest {
    private static final Node ONE = new Node(1, "one", 9092);
    private static final Node TWO = new Node(2, "two", 9092);

    private final MissingLeaders missing = new MissingLeaders();

    private static TopicPartitionInfo partition(int id, @Nullable Node leader, Node... eligible) {
        return new TopicPartitionInfo(id, leader, List.of(ONE, TWO), List.of(), List.of(eligible), List.of());
    }

    @Test
    void aPartitionWithALeaderIsIgnored() {
        missing.add("t", partition(0, ONE));
        assertTrue(missing.isEmpty());
    }

    @Test
    void aStoppedEligibleReplicaMustBeStarted() {
        for (int i = 0; i < 5; i++) {
            missing.add("t", partition(i, null, ONE));
        }
        assertEquals(
                List.of("t-0, t-1, t-2 and 2 more have no leader: broker 1 had all records and is not"
                        + " running. Start it, or accept data loss with an unclean election:"
                        + " kafka-leader-election.sh --election-type unclean"),
                missing.messages(Set.of(2)));
    }

    @Test
    void aRunningEligibleReplicaPointsToItsDisk() {
        missing.add("t", partition(0, null, ONE));
        String sentence = missing.messages(Set.of(1, 2)).getFirst();
        assertTrue(sentence.startsWith("t-0 has no leader: the log directory in which broker 1 "));
    }

    @Test
    void eachReasonGetsItsOwnMessage() {
        missing.add("t", partition(0, null, ONE));
        missing.add("t", partition(1, null));
        assertEquals(2, missing.messages(Set.of()).size());
    }

    @Test
    void aTieredTopicPointsToTheBackupFirst() {
        missing.add("t", partition(0, null, ONE));
        missing.addConfig(new Config(List.of(new ConfigEntry("remote.storage.enable", "false"))));
        assertEquals(1, missing.messages(Set.of()).size());
        missing.addConfig(new Config(List.of(new ConfigEntry("remote.storage.enable", "true"))));
        assertTrue(missing.messages(Set.of()).getFirst().contains("restore --list"));
    }
}
