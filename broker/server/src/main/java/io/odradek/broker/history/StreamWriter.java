package io.odradek.broker.history;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySpan;
import io.odradek.common.history.HistorySpan.GapCause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the frames of one stream and tracks its end. An I/O error costs the frame, and is logged once until a write
 * succeeds. Confined to the writer thread, except for {@link #tail}.
 */
final class StreamWriter {
    private static final Logger LOG = LoggerFactory.getLogger(StreamWriter.class);

    private final HistoryFiles files;
    private final Path directory;
    private final LongSupplier clock;
    private volatile @Nullable HistorySpan tail;
    private boolean failing;

    StreamWriter(HistoryFiles files, Path directory, LongSupplier clock) {
        this.files = files;
        this.directory = directory;
        this.clock = clock;
    }

    HistoryFiles files() {
        return files;
    }

    /** The empty span that the next frame extends, with the cause of any loss since the last; null if unknown. */
    @Nullable
    HistorySpan tail() {
        return tail;
    }

    void moveTo(HistorySpan newTail) {
        tail = newTail;
    }

    /** The frames of the newest file that has any, oldest first. */
    List<HistoryFrame> recover() {
        try {
            for (Path file : files.list().reversed()) {
                List<HistoryFrame> frames = files.read(file);
                if (!frames.isEmpty()) {
                    return frames;
                }
            }
        } catch (IOException e) {
            failed(e);
        }
        return List.of();
    }

    void write(HistorySpan span, List<HistoryEvent> events, boolean closed) {
        try {
            files.append(HistoryFrame.of(span, events, closed), clock.getAsLong());
            tail = span.end();
            if (failing) {
                failing = false;
                LOG.info("Resumed writing the event history in {}.", directory);
            }
        } catch (IOException e) {
            tail = events.isEmpty() ? span : HistorySpan.empty(span.last(), span.untilMs(), GapCause.DROPPED);
            failed(e);
        }
    }

    void sync() {
        try {
            files.sync();
        } catch (IOException e) {
            failed(e);
        }
    }

    void enforceRetention() {
        try {
            files.enforceRetention(clock.getAsLong());
        } catch (IOException e) {
            failed(e);
        }
    }

    private void failed(IOException e) {
        if (!failing) {
            failing = true;
            LOG.warn("Failed to write the event history in {}; it will show a gap: {}", directory, e.getMessage());
        }
    }
}
