package io.odradek.tools.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

final class TopicPurgerTest {
    @Test
    void aPurgeNamesTheBrokersAndDirectoriesThatAreDown() {
        List<Node> brokers = List.of(
                new Node(3, "c", 1, null, true), new Node(1, "a", 1, null, false), new Node(2, "b", 1, null, true));
        var logDirs = Map.of(1, List.of(directory("/good", false), directory("/bad", true)));
        assertEquals(
                List.of(
                        "Broker 2 is down, and keeps its copies until it returns.",
                        "Broker 3 is down, and keeps its copies until it returns.",
                        "Broker 1 keeps its copies in /bad until that directory is online again."),
                TopicPurger.unreachable(brokers, logDirs));
    }

    private static LogDirView directory(String path, boolean failed) {
        return new LogDirView(path, failed, false, -1, -1, Map.of(), Map.of());
    }
}
