package io.odradek.tools.history;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySpan;
import io.odradek.common.history.HistoryStream;
import io.odradek.common.history.NodeHistory;
import io.odradek.tools.history.HistoryResult.Gap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Derives a result's gaps from the nodes' spans. Metadata changes are missing only where no node has them; a node's own
 * events are missing wherever its spans do not join. Pure, and used once.
 */
final class GapFinder {
    private final Collection<NodeHistory> nodes;
    private final List<String> unreachableControllers;
    private final List<Gap> gaps = new ArrayList<>();

    GapFinder(Collection<NodeHistory> nodes, List<String> unreachableControllers) {
        this.nodes = nodes;
        this.unreachableControllers = unreachableControllers;
    }

    /** @param why a lower-case phrase */
    static Gap wholeNode(int node, String reason, String why) {
        return new Gap(
                node,
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                reason,
                "The events on node %d are missing: %s.".formatted(node, why));
    }

    /** The gaps within the time range, including {@code known}, in order of time. */
    List<Gap> find(Collection<Gap> known, long fromMs, long toMs) {
        gaps.addAll(known);
        List<HistorySpan> metadata = metadataSpans();
        findInMetadata(metadata);
        nodes.forEach(this::findInNode);
        // Nothing can be missing from before the cluster's first metadata batch.
        boolean fromCreation = !metadata.isEmpty() && metadata.getFirst().after() < 0;
        return within(fromCreation ? Math.max(fromMs, metadata.getFirst().sinceMs()) : fromMs, toMs);
    }

    /** The union of all nodes' spans, by offset. */
    private List<HistorySpan> metadataSpans() {
        List<HistorySpan> union = new ArrayList<>();
        nodes.stream()
                .flatMap(node -> node.spans().getOrDefault(HistoryStream.METADATA, List.of()).stream())
                .sorted(Comparator.comparingLong(HistorySpan::after).thenComparingLong(HistorySpan::sinceMs))
                .forEach(span -> union.add(
                        union.isEmpty() || span.after() > union.getLast().last()
                                ? span
                                : join(union.removeLast(), span)));
        return union;
    }

    private static HistorySpan join(HistorySpan first, HistorySpan second) {
        return new HistorySpan(
                first.after(),
                Math.max(first.last(), second.last()),
                first.sinceMs(),
                Math.max(first.untilMs(), second.untilMs()),
                first.cause());
    }

    private void findInMetadata(List<HistorySpan> spans) {
        String controllers = unreachableControllers.isEmpty()
                ? ""
                : " Controllers: " + String.join("; ", unreachableControllers) + ".";
        long completeUntilMs = Long.MIN_VALUE;
        for (HistorySpan span : spans) {
            if (span.after() >= 0 && completeUntilMs == Long.MIN_VALUE) {
                add(
                        HistoryEvent.NONE,
                        completeUntilMs,
                        span.sinceMs(),
                        "expired",
                        "Metadata changes are missing: they have expired, or predate the history." + controllers);
            } else if (span.after() >= 0) {
                add(
                        HistoryEvent.NONE,
                        completeUntilMs,
                        span.sinceMs(),
                        "not-recorded",
                        "Metadata changes are missing: no node that responded has recorded them." + controllers);
            }
            completeUntilMs = Math.max(completeUntilMs, span.untilMs());
        }
        if (spans.isEmpty()
                || nodes.stream()
                        .noneMatch(node -> node.controller() && node.problem().isEmpty())) {
            add(
                    HistoryEvent.NONE,
                    completeUntilMs,
                    Long.MAX_VALUE,
                    "unreachable",
                    "Metadata changes may be missing: no controller's history could be read." + controllers);
        }
    }

    private void findInNode(NodeHistory node) {
        if (!node.problem().isEmpty()) {
            gaps.add(wholeNode(node.nodeId(), "unavailable", node.problem()));
            return;
        }
        node.spans().forEach((stream, spans) -> {
            if (stream != HistoryStream.METADATA) {
                findInStream(node.nodeId(), stream, spans);
            }
        });
    }

    private void findInStream(int node, HistoryStream stream, List<HistorySpan> spans) {
        String events = stream == HistoryStream.COORDINATORS ? "Group and transaction events" : "Log and broker events";
        String missing = "%s on node %d are missing: ".formatted(events, node);
        long completeUntilMs = Long.MIN_VALUE;
        for (HistorySpan span : spans) {
            if (span.cause() == HistorySpan.GapCause.BEGINNING) {
                String message =
                        "Node %d had no history yet: it was new, upgraded or given a new disk.".formatted(node);
                add(node, completeUntilMs, span.sinceMs(), "not-recorded", message);
            } else if (span.cause() == HistorySpan.GapCause.DROPPED) {
                add(
                        node,
                        completeUntilMs,
                        span.sinceMs(),
                        "dropped",
                        missing + "there were too many, or its disk failed to store them.");
            } else if (completeUntilMs == Long.MIN_VALUE) {
                add(node, completeUntilMs, span.sinceMs(), "expired", missing + "they have expired.");
            } else if (span.cause() == HistorySpan.GapCause.UNCLEAN_SHUTDOWN) {
                String message =
                        "Node %d stopped uncleanly; the events of its last seconds may be missing.".formatted(node);
                add(node, completeUntilMs, span.sinceMs(), "unclean-shutdown", message);
            } else {
                add(
                        node,
                        completeUntilMs,
                        span.sinceMs(),
                        "corrupt",
                        missing + "a history file is corrupt or was deleted.");
            }
            completeUntilMs = span.untilMs();
        }
    }

    /** The times come from different clocks, and may be in either order. */
    private void add(int node, long oneMs, long otherMs, String reason, String message) {
        gaps.add(new Gap(node, Math.min(oneMs, otherMs), Math.max(oneMs, otherMs), reason, message));
    }

    /** Cuts the gaps to the time range, and joins those that overlap and say the same. */
    private List<Gap> within(long fromMs, long toMs) {
        List<Gap> joined = new ArrayList<>();
        gaps.sort(Comparator.comparing(Gap::message).thenComparingLong(Gap::fromMs));
        for (Gap gap : gaps) {
            long from = Math.max(gap.fromMs(), fromMs);
            long to = Math.min(gap.toMs(), toMs);
            if (gap.toMs() <= fromMs || from > to) {
                continue;
            }
            if (!joined.isEmpty()
                    && joined.getLast().message().equals(gap.message())
                    && joined.getLast().toMs() >= from) {
                Gap previous = joined.removeLast();
                from = previous.fromMs();
                to = Math.max(to, previous.toMs());
            }
            joined.add(new Gap(gap.node(), from, to, gap.reason(), gap.message()));
        }
        joined.sort(Comparator.comparingLong(Gap::fromMs).thenComparingInt(Gap::node));
        return List.copyOf(joined);
    }
}
