package io.odradek.broker.replica.store;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.dir.RetainedReplicaFiles;
import java.nio.file.Path;

/** A deleted topic's replica on this broker's disk. Confined to the control event loop. */
final class RetainedLog {
    static final long UNMEASURED = -1;

    final PartitionKey key;
    final LogDirectory directory;
    final Path path;

    long bytes = UNMEASURED;

    /** The log end offset; -1 unless the log was closed cleanly. */
    long endOffset = -1;

    /** When its topic expires, and the metadata history that last knew the topic; empty if unknown. */
    long expiresMs;

    String history = "";

    /** It is reported as missing, because it is about to be purged for its disk space. */
    boolean released;

    RetainedLog(PartitionKey key, LogDirectory directory, Path path) {
        this.key = key;
        this.directory = directory;
        this.path = path;
    }

    void setEndOffset(RetainedReplicaFiles.State state) {
        endOffset = state.clean() ? Math.max(state.recoveryPoint(), state.highWatermark()) : -1;
    }
}
