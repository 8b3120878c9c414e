package io.odradek.raft.store;

import java.util.Locale;

/** Identifies a snapshot by the index and term of the last entry that it covers. */
record SnapshotId(long index, int term) {

    static final SnapshotId NONE = new SnapshotId(0, 0);

    String fileName() {
        return String.format(Locale.ROOT, "snapshot-%020d-%010d", index, term);
    }
}
