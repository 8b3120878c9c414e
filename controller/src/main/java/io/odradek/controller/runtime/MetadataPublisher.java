package io.odradek.controller.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.wire.control.Change;
import io.odradek.wire.control.MetadataUpdate;
import io.odradek.wire.control.SnapshotPart;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.upgrade.ReleaseLevels;
import io.odradek.wire.upgrade.StoredRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams committed metadata to subscribers, each at its own pace. A slow subscriber neither blocks others nor builds a
 * queue: once it falls behind the recent changes, it gets a snapshot. Confined to the controller's event loop.
 */
final class MetadataPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataPublisher.class);
    private static final int SNAPSHOT_PART_BYTES = 256 << 10;
    private static final int SUBSCRIBERS_MAX = 4096;

    private final Map<MetadataSubscriber, Cursor> cursors = new HashMap<>();
    private final RecentMetadataChanges recent;
    private ClusterImage committed = ClusterImage.EMPTY;

    /** Built at most once per image, and shared by all subscribers. */
    private @Nullable Snapshot snapshot;

    private record Snapshot(ClusterImage image, List<MetadataUpdate> parts) {}

    private static final class Cursor {
        long position;

        @Nullable
        Snapshot snapshot;

        int nextPart;

        Cursor(long position) {
            this.position = position;
        }
    }

    /**
     * @param recentBytes memory for recent changes
     */
    MetadataPublisher(int recentBytes) {
        this.recent = new RecentMetadataChanges(-1, recentBytes);
    }

    /**
     * Publishes a committed batch; {@code image} includes it.
     *
     * @param awaited whether brokers should confirm it immediately
     * @param draining the brokers that leaders must not add to an ISR, although they are not fenced
     */
    void committed(ClusterImage image, MetadataBatch batch, boolean awaited, List<Integer> draining) {
        committed = image;
        snapshot = null;
        recent.add(
                image.offset(),
                MetadataUpdate.newBuilder()
                        .setChange(Change.newBuilder()
                                .setOffset(image.offset())
                                .setTerm(image.epoch())
                                .addAllRecords(StoredRecords.write(image.level(), batch.getRecordsList()))
                                .setTimestampMs(batch.getTimestampMs())
                                .setCause(batch.getCause())
                                .addAllDrainingBrokers(draining)
                                .setAwaited(awaited))
                        .build());
        for (MetadataSubscriber subscriber : List.copyOf(cursors.keySet())) {
            pump(subscriber);
        }
    }

    /** Called after a Raft snapshot has replaced the state. */
    void restored(ClusterImage image) {
        committed = image;
        recent.reset(image.offset());
    }

    /**
     * Sends all changes after {@code afterOffset}, then new ones as they commit. False if there are too many
     * subscribers.
     */
    boolean add(MetadataSubscriber subscriber, long afterOffset) {
        if (cursors.size() >= SUBSCRIBERS_MAX) {
            return false;
        }
        Cursor cursor = new Cursor(afterOffset);
        if (afterOffset < 0 && committed.offset() >= 0) {
            // Replaying history change by change would make the broker tell clients that existing topics are unknown.
            cursor.snapshot = snapshot();
        }
        cursors.put(subscriber, cursor);
        pump(subscriber);
        return true;
    }

    void remove(MetadataSubscriber subscriber) {
        cursors.remove(subscriber);
    }

    void pump(MetadataSubscriber subscriber) {
        @Nullable Cursor cursor = cursors.get(subscriber);
        if (cursor == null) {
            return;
        }
        try {
            pump(subscriber, cursor);
        } catch (RuntimeException e) {
            // A failing subscriber must not affect the others.
            LOG.warn("Dropped a metadata subscriber after a failed send", e);
            cursors.remove(subscriber);
        }
    }

    private void pump(MetadataSubscriber subscriber, Cursor cursor) {
        while (subscriber.ready()) {
            if (cursor.snapshot == null && cursor.position < recent.floor()) {
                cursor.snapshot = snapshot();
                cursor.nextPart = 0;
            }
            @Nullable Snapshot parts = cursor.snapshot;
            if (parts != null) {
                subscriber.send(parts.parts().get(cursor.nextPart++));
                if (cursor.nextPart == parts.parts().size()) {
                    cursor.position = parts.image().offset();
                    cursor.snapshot = null;
                }
                continue;
            }
            // A position beyond the last change is valid: entries without records may follow that change.
            @Nullable MetadataUpdate change = recent.after(cursor.position);
            if (change == null) {
                return;
            }
            subscriber.send(change);
            cursor.position = change.getChange().getOffset();
        }
    }

    private Snapshot snapshot() {
        @Nullable Snapshot cached = snapshot;
        if (cached == null || cached.image().offset() != committed.offset()) {
            cached = new Snapshot(committed, parts(committed));
            snapshot = cached;
        }
        return cached;
    }

    private static List<MetadataUpdate> parts(ClusterImage image) {
        List<List<MetadataRecord>> chunks = new ArrayList<>();
        List<MetadataRecord> chunk = new ArrayList<>();
        int bytes = 0;
        for (MetadataRecord record : StoredRecords.write(image.level(), ImageRecords.snapshot(image))) {
            if (bytes > SNAPSHOT_PART_BYTES) {
                chunks.add(chunk);
                chunk = new ArrayList<>();
                bytes = 0;
            }
            chunk.add(record);
            bytes += record.getSerializedSize();
        }
        chunks.add(chunk);
        List<MetadataUpdate> parts = new ArrayList<>(chunks.size());
        for (int i = 0; i < chunks.size(); i++) {
            parts.add(MetadataUpdate.newBuilder()
                    .setSnapshot(SnapshotPart.newBuilder()
                            .setOffset(image.offset())
                            .setTerm(image.epoch())
                            .setRelease(ReleaseLevels.OF_CONTROLLER)
                            .setFirst(i == 0)
                            .setLast(i == chunks.size() - 1)
                            .addAllRecords(chunks.get(i)))
                    .build());
        }
        return parts;
    }

    /** Redirects all subscribers to the new leader. */
    void redirectAll(int leaderId, int term) {
        List<MetadataSubscriber> all = List.copyOf(cursors.keySet());
        cursors.clear();
        all.forEach(s -> s.notLeader(leaderId, term));
    }
}
