package io.odradek.broker.metadata;

import io.odradek.controller.image.ReplicaReport;
import io.odradek.wire.control.ReplicaReports;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * This broker's current {@link ReplicaReport}s, and which of them the controller still lacks. Confined to the control
 * event loop.
 */
public final class ReplicaReportQueue {
    private static final int PER_HEARTBEAT = 5_000;

    private record Key(UUID topicId, int partition) {}

    private final Map<Key, ReplicaReport> current = new LinkedHashMap<>();
    private final SequencedMap<Key, ReplicaReport> unsent = new LinkedHashMap<>();
    private Runnable onUnsent = () -> {};
    private BooleanSupplier openingLogs = () -> false;

    /** Sets the test of whether logs are still being opened, whose reports may follow. */
    public void setOpeningLogs(BooleanSupplier test) {
        openingLogs = test;
    }

    /** Replaces the replica's previous report. */
    public void put(ReplicaReport report) {
        var key = new Key(report.topicId(), report.partition());
        current.put(key, report);
        unsent.put(key, report);
        onUnsent.run();
    }

    public void remove(UUID topicId, int partition) {
        var key = new Key(topicId, partition);
        current.remove(key);
        unsent.remove(key);
    }

    void onUnsent(Runnable listener) {
        onUnsent = listener;
    }

    /** After a registration: the controller may be a new one, or may have missed the last heartbeat. */
    void resendAll() {
        unsent.putAll(current);
    }

    boolean hasUnsent() {
        return !unsent.isEmpty();
    }

    ReplicaReports nextBatch() {
        ReplicaReports.Builder batch = ReplicaReports.newBuilder().setOpeningLogs(openingLogs.getAsBoolean());
        while (hasUnsent() && batch.getReportsCount() < PER_HEARTBEAT) {
            batch.addReports(unsent.pollFirstEntry().getValue().toProto());
        }
        return batch.build();
    }
}
