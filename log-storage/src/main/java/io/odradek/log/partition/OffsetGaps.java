package io.odradek.log.partition;

import static io.odradek.log.partition.ReplicaFact.GAPS_BELOW;

import java.io.IOException;

/** Keeps {@link ReplicaFact#GAPS_BELOW}, so that recovery does not mistake a gap that compaction has left for a corrupt base offset. */
final class OffsetGaps {
    private OffsetGaps() {}

    /** Whether the batch at {@code found} looks like one at {@code expected} with a flipped bit. */
    static boolean isSuspicious(LogState parts, long expected, long found) {
        return Long.bitCount(expected ^ found) == 1 && expected >= parts.state.get(GAPS_BELOW);
    }

    /** The caller syncs the directory before the gaps become part of the log. */
    static void allowBelow(LogState parts, long offset) throws IOException {
        parts.state.set(GAPS_BELOW, Math.max(offset, parts.state.get(GAPS_BELOW)));
    }

    /** Before a follower appends. The bound doubles, so that copying a whole log waits for only a few fsyncs. */
    static void expect(LogState parts, long expected, long found) throws LogException {
        if (!isSuspicious(parts, expected, found)) {
            return;
        }
        try {
            allowBelow(parts, Math.max(found, 2 * found + 1024));
            parts.disk.syncInOrder();
            parts.dirty.directories.add(parts.directory); // Keeps the journal from overtaking that fsync.
        } catch (IOException e) {
            throw parts.health.failed(e, "prepare an append to");
        }
    }
}
