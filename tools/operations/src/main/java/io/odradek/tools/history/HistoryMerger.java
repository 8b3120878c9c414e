package io.odradek.tools.history;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryProtocol;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.NodeHistory;
import io.odradek.tools.history.HistoryResult.Gap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Merges the nodes' responses to one query. Pure. */
final class HistoryMerger {
    private final HistoryQuery query;
    private final Map<Integer, NodeHistory> nodes = new TreeMap<>();
    private final Map<Integer, Gap> missingNodes = new TreeMap<>();
    private final List<String> unreachableControllers = new ArrayList<>();

    HistoryMerger(HistoryQuery query) {
        this.query = query;
    }

    void add(HistoryProtocol.Response response) {
        for (NodeHistory node : response.nodes()) {
            nodes.putIfAbsent(node.nodeId(), node);
            // A combined node's controller may respond when its broker does not.
            missingNodes.remove(node.nodeId());
        }
        unreachableControllers.addAll(response.unreachable());
    }

    /** @param why a lower-case phrase */
    void addMissing(int node, String reason, String why) {
        missingNodes.put(node, GapFinder.wholeNode(node, reason, why));
    }

    Collection<NodeHistory> nodes() {
        return nodes.values();
    }

    String describeMissingNodes() {
        return missingNodes.values().stream().map(Gap::message).collect(Collectors.joining(" "));
    }

    HistoryResult result() {
        // Before a node's truncation, the other nodes' events would give an incomplete picture.
        long truncatedAtMs =
                nodes().stream().mapToLong(NodeHistory::truncatedAtMs).max().orElse(NodeHistory.COMPLETE);
        Set<HistoryEvent> seen = new HashSet<>();
        List<HistoryEvent> all = nodes().stream()
                .flatMap(node -> node.events().stream())
                .filter(event -> !event.isMetadata() || seen.add(event))
                .sorted(NodeHistory.ORDER)
                .toList();
        NodeHistory merged = new NodeHistory(HistoryEvent.NONE, false, "", all, truncatedAtMs, Map.of())
                .restrict(event -> event.timeMs() >= truncatedAtMs, query.limit());
        List<Gap> gaps = new GapFinder(nodes(), unreachableControllers)
                .find(missingNodes.values(), Math.max(query.fromMs(), merged.truncatedAtMs()), query.toMs());
        return new HistoryResult(
                List.copyOf(merged.events()),
                merged.truncatedAtMs() != NodeHistory.COMPLETE,
                gaps,
                List.copyOf(nodes.keySet()));
    }
}
