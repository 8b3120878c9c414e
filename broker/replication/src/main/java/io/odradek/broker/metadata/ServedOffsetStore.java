package io.odradek.broker.metadata;

import java.util.List;
import java.util.function.Consumer;

/**
 * Persists in each log directory the metadata offset as of which it was last in use (its served offset), so that the
 * controller can detect a directory that was restored from an older copy. Confined to the control event loop.
 */
public interface ServedOffsetStore {
    /** Whether records were appended since the served offset was last persisted. */
    boolean hasNewRecords();

    /**
     * Durably writes the served offset to every online directory.
     *
     * @param done called on the control event loop with whether all directories have it, except those that
     *     heartbeats name as offline
     */
    void persist(long metadataOffset, Consumer<Boolean> done);

    /**
     * Takes offline the directories in which the last {@link #persist} hangs, or failed for lack of space or of a permission, if
     * the broker can serve without them.
     */
    void dropUnwritableDirectories();

    /** The ids of the metadata histories that the directories' partitions belong to. */
    List<String> histories();

    /** A controller of this metadata history has accepted the directories; the next {@link #persist} records it. */
    void setHistory(String history);
}
