package io.odradek.broker.coordinator.share;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The offset ranges in which a share partition's state changed recently, for the incremental reads of standbys.
 * Confined to its coordinator.
 *
 * <p>A version is the snapshot epoch and the number of spans replayed since, so it means the same on every coordinator
 * that replays the log.
 */
final class ShareStateDeltaLog {
    /**
     * @param version the version of the state after this change
     */
    record Change(long version, long first, long last) {}

    private final ArrayDeque<Change> changes = new ArrayDeque<>(0);
    private long version;

    /** All changes after this version are retained. */
    private long oldest;

    ShareStateDeltaLog(int snapshotEpoch) {
        onSnapshot(snapshotEpoch);
        oldest = version;
    }

    /** A snapshot of the unchanged state was written. */
    void onSnapshot(int snapshotEpoch) {
        version = (long) snapshotEpoch << Integer.SIZE;
    }

    void add(long first, long last) {
        changes.add(new Change(++version, first, last));
    }

    void trimTo(int maxSize) {
        while (changes.size() > maxSize) {
            oldest = changes.remove().version;
        }
    }

    long version() {
        return version;
    }

    /** Empty if the changes since that version are no longer retained. */
    Optional<List<Change>> since(long knownVersion) {
        if (knownVersion < 0 || knownVersion < oldest || knownVersion > version) {
            return Optional.empty();
        }
        List<Change> later = new ArrayList<>();
        for (Iterator<Change> back = changes.descendingIterator(); back.hasNext(); ) {
            Change change = back.next();
            if (change.version <= knownVersion) {
                break;
            }
            later.add(change);
        }
        return Optional.of(later);
    }
}
