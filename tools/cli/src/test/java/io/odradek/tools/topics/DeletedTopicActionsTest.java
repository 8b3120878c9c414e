package io.odradek.tools.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

final class DeletedTopicActionsTest {
    @Test
    void aPurgeNamesTheBrokersThatAreDown() {
        List<Node> brokers = List.of(
                new Node(3, "c", 1, null, true), new Node(1, "a", 1, null, false), new Node(2, "b", 1, null, true));
        assertEquals(
                List.of(
                        "Broker 2 is down, and keeps its copies until it returns.",
                        "Broker 3 is down, and keeps its copies until it returns."),
                DeletedTopicActions.pendingErasures(brokers).stream()
                        .filter(line -> line.startsWith("Broker"))
                        .toList());
    }
}
