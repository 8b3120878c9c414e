package io.odradek.tools.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.Node;

/** Formats the endpoints of brokers or controllers as a table. Pure. */
final class EndpointText {
    private static final int NARROW = 10;
    private static final int WIDE = 15;

    private EndpointText() {}

    /** Sorted by broker id. */
    static List<String> lines(Collection<Node> nodes) {
        int host = nodes.stream().mapToInt(n -> n.host().length()).max().orElse(0);
        String format = "%%-%1$ds %%-%2$ds %%-%1$ds %%-%1$ds %%-%1$ds %%-%3$ds"
                .formatted(NARROW, Math.max(host, "HOST".length()), WIDE);
        List<String> lines = new ArrayList<>();
        lines.add(format.formatted("ID", "HOST", "PORT", "RACK", "STATE", "ENDPOINT_TYPE"));
        nodes.stream()
                .sorted(Comparator.comparingInt(Node::id))
                .map(node -> format.formatted(
                        node.id(),
                        node.host(),
                        node.port(),
                        node.rack(),
                        node.isFenced() ? "fenced" : "unfenced",
                        "broker"))
                .forEach(lines::add);
        return lines;
    }

    /** Sorted by node id. Controllers are never fenced, so there is no STATE column. */
    static List<String> controllerLines(Collection<Node> nodes) {
        int host = nodes.stream().mapToInt(n -> n.host().length()).max().orElse(0);
        String format =
                "%%-%1$ds %%-%2$ds %%-%1$ds %%-%1$ds %%-%3$ds".formatted(NARROW, Math.max(host, "HOST".length()), WIDE);
        List<String> lines = new ArrayList<>();
        lines.add(format.formatted("ID", "HOST", "PORT", "RACK", "ENDPOINT_TYPE"));
        nodes.stream()
                .sorted(Comparator.comparingInt(Node::id))
                .map(node -> format.formatted(node.id(), node.host(), node.port(), node.rack(), "controller"))
                .forEach(lines::add);
        return lines;
    }
}
