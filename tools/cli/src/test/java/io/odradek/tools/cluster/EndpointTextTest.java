package io.odradek.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

final class EndpointTextTest {

    @Test
    void brokersAreSortedById() {
        List<Node> nodes = List.of(new Node(2, "two.long.example", 9092, "r2", true), new Node(1, "one.example", 9092));
        assertEquals(
                """
                ID         HOST             PORT       RACK       STATE      ENDPOINT_TYPE
                1          one.example      9092       null       unfenced   broker
                2          two.long.example 9092       r2         fenced     broker
                """,
                EndpointText.lines(nodes).stream()
                        .map(line -> line.stripTrailing() + "\n")
                        .collect(Collectors.joining()));
    }
}
