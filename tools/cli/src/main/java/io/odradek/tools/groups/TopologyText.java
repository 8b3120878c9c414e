package io.odradek.tools.groups;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Node;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Processor;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Sink;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Source;

/** A topology as an application's own {@code Topology.describe()} prints it (KIP-1331). Pure. */
final class TopologyText {
    private TopologyText() {}

    static String of(StreamsGroupTopologyDescription topology) {
        var text = new StringBuilder("Topologies:\n");
        for (var part : topology.subtopologies()) {
            text.append(part("Sub-topology: " + part.id(), part.nodes()));
        }
        int id = topology.subtopologies().size();
        for (var store : topology.globalStores()) {
            String title = "Sub-topology: %d for global store (will not generate tasks)".formatted(id++);
            text.append(part(title, List.of(store.source(), store.processor())));
        }
        return text.toString();
    }

    private static String part(String title, Collection<Node> nodes) {
        return "   " + title + "\n"
                + nodes.stream().map(node -> "    " + node(node) + "\n").collect(Collectors.joining()) + "\n";
    }

    private static String node(Node node) {
        String to = "\n      --> " + names(node.successors());
        String from = "\n      <-- " + names(node.predecessors());
        return switch (node) {
            case Source source ->
                "Source: %s (topics: %s)%s".formatted(node.name(), new TreeSet<>(source.topics()), to);
            case Processor processor ->
                "Processor: %s (stores: %s)%s%s".formatted(node.name(), new TreeSet<>(processor.stores()), to, from);
            case Sink sink ->
                "Sink: %s (topic: %s)%s".formatted(node.name(), sink.topic().orElse(null), from);
            default -> node.name();
        };
    }

    private static String names(Set<String> nodes) {
        return nodes.isEmpty() ? "none" : String.join(", ", new TreeSet<>(nodes));
    }
}
