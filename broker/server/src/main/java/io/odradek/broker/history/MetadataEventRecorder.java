package io.odradek.broker.history;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySink.MetadataChange;
import io.odradek.common.history.HistorySpan;
import io.odradek.common.history.HistorySpan.GapCause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the events of metadata batches, once per batch however often it is replayed. Confined to the writer thread,
 * except for the {@code add} methods.
 */
final class MetadataEventRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataEventRecorder.class);

    private static final int QUEUE_RECORDS_MAX = 100_000;

    /** A queued batch retains parts of two metadata images, which take about as much as this many records. */
    private static final int BATCH_WEIGHT = 20;

    /** A frame ends with the batch that brings it to this many events. */
    private static final int FRAME_EVENTS = 5_000;

    private sealed interface Update {}

    private record Batch(MetadataChange change) implements Update {}

    private record Snapshot(long offset, long timeMs) implements Update {}

    private final DroppingQueue<Update> queue = new DroppingQueue<>(
            update -> BATCH_WEIGHT + (update instanceof Batch(var change) ? change.recordCount() : 0),
            QUEUE_RECORDS_MAX);
    private final StreamWriter writer;
    private final HistorySettings settings;

    /** The events that are not written yet, and their span. */
    private final List<HistoryEvent> events = new ArrayList<>();

    private @Nullable HistorySpan pending;

    MetadataEventRecorder(StreamWriter writer, HistorySettings settings) {
        this.writer = writer;
        this.settings = settings;
    }

    void add(MetadataChange change) {
        queue.add(new Batch(change));
    }

    void addSnapshot(long offset, long nowMs) {
        queue.add(new Snapshot(offset, nowMs));
    }

    /**
     * Resumes after the last batch on disk, or at the first frame that a power failure tore, so that a controller's
     * replay of its log fills the hole. The batches after the hole are then stored twice, and clients merge them.
     */
    void open() {
        List<HistorySpan> spans =
                writer.recover().stream().map(HistoryFrame::span).toList();
        if (spans.isEmpty()) {
            return;
        }
        List<HistorySpan> sorted = spans.stream()
                .sorted(Comparator.comparingLong(HistorySpan::after))
                .toList();
        HistorySpan furthest = sorted.getFirst();
        for (HistorySpan span : sorted) {
            if (span.after() > furthest.last() && span.cause() == GapCause.NONE) {
                writer.moveTo(furthest.end());
                return;
            }
            furthest = span.last() > furthest.last() ? span : furthest;
        }
        writer.moveTo(spans.getLast().end());
    }

    void flush(long nowMs) {
        for (Update update : queue.drain().elements()) {
            switch (update) {
                case Batch(var change) -> record(change, nowMs);
                case Snapshot(long offset, long timeMs) -> skipTo(offset, timeMs);
            }
        }
        writePending();
    }

    private void skipTo(long offset, long timeMs) {
        HistorySpan end = end();
        if (end == null || offset > end.last()) {
            writePending();
            // The snapshot's own time is unknown. The batches that follow it must not be taken for a replay.
            pending = new HistorySpan(offset, offset, timeMs, end == null ? 0 : end.untilMs(), GapCause.SNAPSHOT);
        }
    }

    private void record(MetadataChange change, long nowMs) {
        HistorySpan end = end();
        // A newer batch at a known offset means that the metadata log was truncated or rebuilt by a recovery.
        if (end != null && change.offset() <= end.last() && change.timeMs() <= end.untilMs()) {
            return;
        }
        @Nullable List<HistoryEvent> derived = settings.isExpired(change.timeMs(), nowMs) ? null : derive(change);
        if (derived == null) {
            writePending();
            writer.moveTo(HistorySpan.empty(change.offset(), change.timeMs(), GapCause.DROPPED));
            return;
        }
        if (end == null || change.previousOffset() > end.last() || change.offset() <= end.last()) {
            writePending();
            end = HistorySpan.empty(change.previousOffset(), change.timeMs(), GapCause.DROPPED);
        }
        pending = end.extendedTo(change.offset(), change.timeMs());
        derived.forEach(event -> events.add(event.withOrigin(HistoryEvent.NONE, change.offset())));
        if (events.size() >= FRAME_EVENTS) {
            writePending();
        }
    }

    private static @Nullable List<HistoryEvent> derive(MetadataChange change) {
        try {
            return change.events().get();
        } catch (RuntimeException e) {
            LOG.warn("Failed to describe the metadata at offset {}; the history will show a gap.", change.offset(), e);
            return null;
        }
    }

    private @Nullable HistorySpan end() {
        return pending != null ? pending : writer.tail();
    }

    private void writePending() {
        if (pending != null) {
            writer.write(pending, events, false);
            pending = null;
            events.clear();
        }
    }
}
