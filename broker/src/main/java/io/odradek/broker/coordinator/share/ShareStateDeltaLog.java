package io.odradek.broker.coordinator.share;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Where a share partition's state has changed lately. Confined to its coordinator.
 *
 * <p>A mark names a moment of the state: the epoch of its snapshot, and how many spans were replayed since. So it means
 * the same to every coordinator that replays the log.
 */
final class ShareStateDeltaLog {
    /** @param version of the state after it */
    record Change(long version, long first, long last) {}

    private final ArrayDeque<Change> changes = new ArrayDeque<>(0);
    private long version;

    /** All steps after this mark are kept. */
    private long oldest;

    ShareStateDeltaLog(int snapshotEpoch) {
        onSnapshot(snapshotEpoch);
        oldest = version;
    }

    /** The state was written anew as it is. */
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

    /** Empty if the trail does not go back so far. */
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
