package io.odradek.common.schemas;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The one partition of {@code _schemas}. Methods return at once, and their futures may complete on any thread. A future
 * may also fail or never complete: the registry has its own timeouts, and retries.
 */
public interface SchemaLog {
    /**
     * Appends the records as one atomic batch at {@code expectedEnd}, if that is the log's end offset, counting records
     * that are not committed yet. An implementation must not retry: a failed future means that the outcome is unknown.
     */
    CompletableFuture<AppendResult> append(long expectedEnd, List<LogRecord> records);

    /** Returns an offset that is above every record that was committed before this call, and at most the committed end. */
    CompletableFuture<Long> committedEnd();

    /**
     * Reads committed records from {@code offset} on, or from the log's start if that is higher. If there are none, it
     * waits for some, and may return an empty chunk after a second or so.
     */
    CompletableFuture<Chunk> read(long offset);

    /** False while this node has not joined its cluster; calls are then expected to fail. */
    default boolean isNodeInService() {
        return true;
    }

    /**
     * The offset from which another cluster may have had records that never arrived here, because this copy of its log
     * ended with a failover; -1 if there is none. A copy that has not ended may still end anywhere.
     */
    default long failoverOffset() {
        return -1;
    }

    /** A number that changes whenever the log may have lost records, and never returns; 0 if it has lost none. */
    default int idEpoch() {
        return 0;
    }

    /** The known outcome of an append. */
    sealed interface AppendResult {
        /** The records are committed, with consecutive offsets from the expected end on. */
        record Committed() implements AppendResult {}

        /** Nothing was appended, because the log ends elsewhere. */
        record Conflict() implements AppendResult {}

        /** Nothing was appended, and a retry would not help; for example, the batch exceeds the topic's limit. */
        record Rejected(String reason) implements AppendResult {}
    }

    /** A record with its offset. */
    record Entry(long offset, LogRecord record) {}

    /**
     * A stretch of the log. It never ends inside a batch.
     *
     * @param entries in ascending order; compaction and transaction markers leave gaps
     * @param nextOffset where the next read starts: after the last entry and any gap that follows it
     */
    record Chunk(List<Entry> entries, long nextOffset) {}
}
