package io.odradek.broker.history;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryFormat;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySpan;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.history.NodeHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs one query on one stream, from its newest frame backwards, and collects the spans that it passes. */
final class StreamScan {
    /** Bounds the memory of a query and the size of its response, in {@link HistoryFormat#weight}. */
    private static final long WEIGHT_MAX =
            Math.min(12 << 20, Runtime.getRuntime().maxMemory() / 64);

    private final HistoryQuery query;
    private final ArrayDeque<HistoryEvent> events = new ArrayDeque<>();
    private final ArrayDeque<HistorySpan> spans = new ArrayDeque<>();
    private long weight;
    private long truncatedAtMs = NodeHistory.COMPLETE;

    private StreamScan(HistoryQuery query) {
        this.query = query;
    }

    /** Blocks. */
    static StreamScan run(StreamWriter stream, HistoryQuery query) throws IOException {
        var scan = new StreamScan(query);
        @Nullable HistorySpan tail = stream.tail();
        for (Path file : stream.files().list().reversed()) {
            List<HistoryFrame> frames = stream.files().read(file);
            frames.reversed().forEach(scan::read);
            if (scan.truncatedAtMs != NodeHistory.COMPLETE || (!frames.isEmpty() && scan.isBefore(frames.getFirst()))) {
                break;
            }
        }
        // The tail is ahead of the files if the latest writes failed, or the files have expired or are corrupt.
        if (tail != null
                && (scan.spans.isEmpty() || tail.last() > scan.spans.getLast().last())) {
            scan.spans.addLast(tail);
        }
        return scan;
    }

    private boolean isBefore(HistoryFrame frame) {
        return Math.max(frame.span().sinceMs(), frame.span().untilMs()) < query.fromMs();
    }

    private void read(HistoryFrame frame) {
        if (truncatedAtMs == NodeHistory.COMPLETE
                && frame.events().length > 0
                && query.overlaps(frame.firstMs(), frame.lastMs())) {
            try {
                collect(HistoryFormat.decodeEvents(frame.events(), requiredName()));
            } catch (IOException e) {
                return; // The missing span shows as a gap.
            }
        }
        HistorySpan span = frame.span();
        if (!spans.isEmpty() && span.isContinuedBy(spans.getFirst())) {
            HistorySpan next = spans.removeFirst();
            span = span.extendedTo(next.last(), next.untilMs());
        }
        spans.addFirst(span);
    }

    private @Nullable String requiredName() {
        HistorySubject subject = query.subject();
        return subject == null || subject.type() == HistorySubject.Type.BROKER ? null : subject.name();
    }

    private void collect(List<HistoryEvent> block) {
        for (HistoryEvent event : block.reversed()) {
            if (!query.matches(event)) {
                continue;
            }
            if (events.size() == query.limit() || weight > WEIGHT_MAX) {
                truncatedAtMs = event.timeMs();
                return;
            }
            events.addFirst(event);
            weight += HistoryFormat.weight(event);
        }
    }

    /** In the order in which they were recorded. */
    List<HistoryEvent> events() {
        return List.copyOf(events);
    }

    List<HistorySpan> spans() {
        return List.copyOf(spans);
    }

    long truncatedAtMs() {
        return truncatedAtMs;
    }
}
