package io.odradek.tools.history;

import io.odradek.common.history.HistoryEvent;
import java.util.List;

/**
 * The merged history of a cluster. Events contain users' text, which must be escaped for display.
 *
 * @param events oldest first, without duplicates
 * @param truncated whether older events match but exceed the limit
 * @param gaps what the result may be missing
 * @param nodes the ids of the nodes whose history was read
 */
public record HistoryResult(List<HistoryEvent> events, boolean truncated, List<Gap> gaps, List<Integer> nodes) {
    /**
     * A part of the queried time range for which events may be missing.
     *
     * @param node the node whose own events may be missing; -1 for metadata changes that no node has
     * @param reason a stable code, such as {@code expired} or {@code unreachable}
     * @param message a sentence that says what is missing and why, without the times
     */
    public record Gap(int node, long fromMs, long toMs, String reason, String message) {}
}
