package io.odradek.common.history;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * One node's response to a query.
 *
 * @param controller whether the node has the controller role, and so reads the metadata log itself
 * @param problem why events of any time may be missing, as a lower-case phrase; empty if there is no such reason
 * @param events oldest first
 * @param truncatedAtMs matching events up to this time were omitted; {@link #COMPLETE} if none was
 * @param spans the complete ranges of each stream that was read, oldest first
 */
public record NodeHistory(
        int nodeId,
        boolean controller,
        String problem,
        List<HistoryEvent> events,
        long truncatedAtMs,
        Map<HistoryStream, List<HistorySpan>> spans) {
    public static final long COMPLETE = Long.MIN_VALUE;

    /** By time. Within a millisecond, metadata changes come first, because they cause the other events. */
    public static final Comparator<HistoryEvent> ORDER = Comparator.comparingLong(HistoryEvent::timeMs)
            .thenComparingLong(event -> event.isMetadata() ? event.metadataOffset() : Long.MAX_VALUE);

    public static NodeHistory unavailable(int nodeId, boolean controller, String problem) {
        return new NodeHistory(nodeId, controller, problem, List.of(), COMPLETE, Map.of());
    }

    public NodeHistory mapEvents(UnaryOperator<HistoryEvent> mapper) {
        return new NodeHistory(
                nodeId, controller, problem, events.stream().map(mapper).toList(), truncatedAtMs, spans);
    }

    /** Keeps the newest {@code limit} of the events that are {@code visible}. */
    public NodeHistory restrict(Predicate<HistoryEvent> visible, int limit) {
        List<HistoryEvent> kept = events.stream().filter(visible).toList();
        int excess = Math.max(0, kept.size() - limit);
        return new NodeHistory(
                nodeId,
                controller,
                problem,
                kept.subList(excess, kept.size()),
                excess == 0
                        ? truncatedAtMs
                        : Math.max(truncatedAtMs, kept.get(excess - 1).timeMs()),
                spans);
    }
}
