package io.odradek.log.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The model of a log: every batch that was appended and not truncated. Nothing is ever compacted or deleted here. */
final class LogModel {

    /**
     * @param value null for a tombstone
     * @param dueMs when every kind of consumer may read it
     */
    record Entry(
            long offset,
            long timestamp,
            String key,
            @Nullable String value,
            long dueMs) {}

    /** A transaction's outcome is drawn when it begins, because a coordinator repeats a lost marker unchanged. */
    record Transaction(long firstOffset, boolean commits) {}

    /** @param lastSequence -1 if the epoch has no records yet */
    record Producer(long id, short epoch, int lastSequence) {}

    /** A marker has no entries. */
    record Batch(
            long base,
            int leaderEpoch,
            long appendedMs,
            @Nullable Producer producer,
            @Nullable Transaction transaction,
            List<Entry> entries) {
        boolean isMarker() {
            return entries.isEmpty();
        }

        boolean aborts() {
            return transaction != null && !transaction.commits;
        }

        long next() {
            return base + Math.max(1, entries.size());
        }
    }

    private final List<Batch> batches = new ArrayList<>();

    List<Batch> batches() {
        return batches;
    }

    long end() {
        return batches.isEmpty() ? 0 : batches.getLast().next();
    }

    void truncateTo(long end) {
        while (end() > end) {
            batches.removeLast();
        }
    }

    void copy(LogModel leader) {
        batches.clear();
        batches.addAll(leader.batches);
    }

    /** The end of the common prefix. */
    long agreesTo(LogModel other) {
        long end = 0;
        for (int i = 0;
                i < Math.min(batches.size(), other.batches.size())
                        && batches.get(i).leaderEpoch == other.batches.get(i).leaderEpoch;
                i++) {
            end = batches.get(i).next();
        }
        return end;
    }

    Batch at(long offset) {
        for (Batch batch : batches) {
            if (offset < batch.next()) {
                return batch;
            }
        }
        throw new AssertionError("offset " + offset + " was never written");
    }

    @Nullable
    Batch lastOf(long producerId, boolean markers) {
        for (Batch batch : batches.reversed()) {
            if (batch.producer != null && batch.producer.id == producerId && (markers || !batch.isMarker())) {
                return batch;
            }
        }
        return null;
    }

    /** The transactions that begin below {@code offset} and have no marker below it, oldest first. */
    List<Transaction> openAt(long offset) {
        List<Transaction> open = new ArrayList<>();
        for (Batch batch : batches) {
            if (batch.base >= offset || batch.transaction == null) {
                continue;
            }
            if (batch.isMarker()) {
                open.remove(batch.transaction);
            } else if (batch.base == batch.transaction.firstOffset) {
                open.add(batch.transaction);
            }
        }
        return open;
    }

    long lastStable(long highWatermark) {
        List<Transaction> open = openAt(highWatermark);
        return open.isEmpty() ? highWatermark : open.getFirst().firstOffset;
    }

    /** The last record of each key below {@code offset} that is not aborted and is due. */
    Map<String, Entry> latest(long offset, long dueByMs) {
        Map<String, Entry> latest = new HashMap<>();
        for (Batch batch : batches) {
            for (Entry entry : batch.entries) {
                if (entry.offset < offset && !batch.aborts() && entry.dueMs <= dueByMs) {
                    latest.put(entry.key, entry);
                }
            }
        }
        return latest;
    }
}
