package io.odradek.broker.history;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryFormat;
import io.odradek.common.history.HistorySpan;
import io.odradek.common.history.HistorySpan.GapCause;
import java.util.List;
import java.util.Objects;

/**
 * Records a stream of events that only this node has. It numbers them, and skips numbers wherever events were or may
 * have been lost. Confined to the writer thread, except for {@link #add}.
 */
final class LocalEventRecorder {
    private static final int QUEUE_BYTES_MAX = 2 << 20;

    private final DroppingQueue<HistoryEvent> queue = new DroppingQueue<>(HistoryFormat::weight, QUEUE_BYTES_MAX);
    private final StreamWriter writer;
    private final int nodeId;

    LocalEventRecorder(StreamWriter writer, int nodeId) {
        this.writer = writer;
        this.nodeId = nodeId;
    }

    void add(HistoryEvent event) {
        queue.add(event.withOrigin(nodeId, HistoryEvent.NONE));
    }

    /** Writes an empty frame, so that the stream no longer ends with that of a clean shutdown. */
    void open(long startedMs) {
        HistorySpan start = writer.recover().reversed().stream()
                .findFirst()
                .map(frame -> frame.closed()
                        ? HistorySpan.empty(frame.span().last(), startedMs, GapCause.NONE)
                        : HistorySpan.empty(frame.span().last() + 1, startedMs, GapCause.UNCLEAN_SHUTDOWN))
                .orElse(HistorySpan.empty(0, startedMs, GapCause.BEGINNING));
        writer.write(start, List.of(), false);
    }

    void flush() {
        DroppingQueue.Drained<HistoryEvent> drained = queue.drain();
        List<HistoryEvent> events = drained.elements();
        if (events.isEmpty()) {
            return;
        }
        HistorySpan start = drained.dropped() == 0
                ? tail()
                : HistorySpan.empty(
                        tail().last() + drained.dropped(), events.getFirst().timeMs(), GapCause.DROPPED);
        writer.write(
                start.extendedTo(start.last() + events.size(), events.getLast().timeMs()), events, false);
    }

    void close(long nowMs) {
        writer.write(tail().extendedTo(tail().last(), nowMs), List.of(), true);
    }

    private HistorySpan tail() {
        return Objects.requireNonNull(writer.tail(), "set by open");
    }
}
