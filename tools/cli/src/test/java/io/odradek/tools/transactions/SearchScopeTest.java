package io.odradek.tools.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

/** Tests which partitions can be queried while brokers are down. */
final class SearchScopeTest {

    private static final Node ONE = new Node(1, "one", 9092);
    private static final Node TWO = new Node(2, "two", 9092);

    /** How the client library represents a broker that is down. */
    private static final Node OFFLINE = new Node(3, "", -1);

    private static final TopicDescription WOOL = new TopicDescription(
            "wool",
            false,
            List.of(
                    new TopicPartitionInfo(0, ONE, List.of(ONE, OFFLINE), List.of(ONE)),
                    new TopicPartitionInfo(1, OFFLINE, List.of(OFFLINE), List.of()),
                    new TopicPartitionInfo(2, TWO, List.of(TWO, ONE), List.of(TWO))));

    private static TopicPartition wool(int partition) {
        return new TopicPartition("wool", partition);
    }

    @Test
    void leadersAreQueriedAndLeaderlessPartitionsAreListed() {
        assertEquals(new SearchScope(List.of(wool(0), wool(2)), List.of(wool(1))), SearchScope.of(List.of(WOOL), null));
    }

    @Test
    void aBrokerIsQueriedOnlyForItsReplicas() {
        assertEquals(new SearchScope(List.of(wool(2)), List.of()), SearchScope.of(List.of(WOOL), 2));
    }

    @Test
    void aReplicaThatCannotBeQueriedIsReported() {
        assertEquals(Optional.empty(), SearchScope.validationError(WOOL, 0, null));
        assertEquals(Optional.empty(), SearchScope.validationError(WOOL, 2, 1));
        assertEquals(
                Optional.of("Topic wool has no partition 3; its last one is 2"),
                SearchScope.validationError(WOOL, 3, null));
        assertEquals(
                Optional.of("Partition wool-1 has no leader; start one of its brokers: 3"),
                SearchScope.validationError(WOOL, 1, null));
        assertEquals(
                Optional.of("Broker 2 has no replica of partition wool-0; its replicas are on brokers 1, 3"),
                SearchScope.validationError(WOOL, 0, 2));
        assertEquals(
                Optional.of("Broker 3, which has a replica of partition wool-0, is not running"),
                SearchScope.validationError(WOOL, 0, 3));
    }
}
