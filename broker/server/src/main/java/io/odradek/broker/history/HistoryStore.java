package io.odradek.broker.history;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySink.MetadataChange;
import io.odradek.common.history.HistorySpan;
import io.odradek.common.history.HistoryStream;
import io.odradek.common.history.NodeHistory;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * A node's event history. The {@code add} methods only queue, and may be called from any thread. {@link #flush},
 * {@link #sync}, {@link #enforceRetention} and {@link #close} block, and must be called by one writer thread.
 * {@link #query} blocks, and may run on any thread meanwhile.
 */
public final class HistoryStore {
    private final HistorySettings settings;
    private final LongSupplier clock;
    private final long startedMs;
    private final Map<HistoryStream, StreamWriter> writers = new EnumMap<>(HistoryStream.class);
    private final MetadataEventRecorder metadata;
    private final LocalEventRecorder coordinators;
    private final LocalEventRecorder node;
    private boolean opened;

    /**
     * Does no I/O; the first {@link #flush} opens the files.
     *
     * @param clock the wall clock in milliseconds
     */
    public HistoryStore(Disk disk, HistorySettings settings, LongSupplier clock) {
        this.settings = settings;
        this.clock = clock;
        this.startedMs = clock.getAsLong();
        this.metadata = new MetadataEventRecorder(addWriter(disk, HistoryStream.METADATA), settings);
        this.coordinators = new LocalEventRecorder(addWriter(disk, HistoryStream.COORDINATORS), settings.nodeId());
        this.node = new LocalEventRecorder(addWriter(disk, HistoryStream.NODE), settings.nodeId());
    }

    private StreamWriter addWriter(Disk disk, HistoryStream stream) {
        var writer = new StreamWriter(new HistoryFiles(disk, settings, stream), settings.directory(), clock);
        writers.put(stream, writer);
        return writer;
    }

    public void add(HistoryEvent event) {
        (HistoryStream.ofLocal(event.subject()) == HistoryStream.COORDINATORS ? coordinators : node).add(event);
    }

    public void addMetadata(MetadataChange change) {
        metadata.add(change);
    }

    public void addMetadataSnapshot(long offset) {
        metadata.addSnapshot(offset, clock.getAsLong());
    }

    /** Writes the queued events, without an fsync. */
    public void flush() {
        if (!opened) {
            opened = true;
            metadata.open();
            coordinators.open(startedMs);
            node.open(startedMs);
        }
        metadata.flush(clock.getAsLong());
        coordinators.flush();
        node.flush();
    }

    public void sync() {
        writers.values().forEach(StreamWriter::sync);
    }

    public void enforceRetention() {
        writers.values().forEach(StreamWriter::enforceRetention);
    }

    /** Writes the queued events and marks the shutdown as clean. */
    public void close() {
        flush();
        coordinators.close(clock.getAsLong());
        node.close(clock.getAsLong());
        sync();
    }

    /**
     * Searches the events that have been flushed.
     *
     * @param problem see {@link NodeHistory#problem}
     */
    public NodeHistory query(HistoryQuery query, String problem) {
        List<HistoryEvent> events = new ArrayList<>();
        Map<HistoryStream, List<HistorySpan>> spans = new EnumMap<>(HistoryStream.class);
        long truncatedAtMs = NodeHistory.COMPLETE;
        try {
            for (Map.Entry<HistoryStream, StreamWriter> stream : writers.entrySet()) {
                if (stream.getKey().isRelevantTo(query.subject())) {
                    StreamScan scan = StreamScan.run(stream.getValue(), query);
                    events.addAll(scan.events());
                    spans.put(stream.getKey(), scan.spans());
                    truncatedAtMs = Math.max(truncatedAtMs, scan.truncatedAtMs());
                }
            }
        } catch (IOException e) {
            return NodeHistory.unavailable(settings.nodeId(), settings.controller(), "its files cannot be read");
        }
        events.sort(NodeHistory.ORDER);
        return new NodeHistory(settings.nodeId(), settings.controller(), problem, events, truncatedAtMs, spans)
                .restrict(_ -> true, query.limit());
    }
}
