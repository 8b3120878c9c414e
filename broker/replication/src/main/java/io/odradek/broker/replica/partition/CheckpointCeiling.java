package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.store.LogCheckpoint;

/**
 * Lowers a follower's checkpoint before it gives up committed records, and holds it down until it has. After a crash, a
 * log that ends below its checkpointed high watermark counts as one that lost records. Confined to its event loop.
 */
final class CheckpointCeiling {
    private static final long NONE = Long.MAX_VALUE;

    private final PartitionAccess access;
    private final ShardContext context;
    private final ReplicaServices shared;
    private long ceiling = NONE;
    private boolean writing;

    CheckpointCeiling(PartitionAccess access, ShardContext context, ReplicaServices shared) {
        this.access = access;
        this.context = context;
        this.shared = shared;
    }

    /** Whether the log may be cut to {@code end} now. If not, the follower fetches again once the checkpoint is written. */
    boolean admits(long end) {
        if (writing) {
            return false;
        }
        if (end >= Math.min(ceiling, access.replica().highWatermark())) {
            return true;
        }
        ceiling = end;
        writing = true;
        var current = LogCheckpoint.of(
                access.topic(),
                access.key().partition(),
                access.log(),
                access.replica().highWatermark());
        // Also after a failure: on a full disk, only the truncation makes room.
        shared.logs()
                .replaceCheckpoint(
                        access.log(), limit(current), () -> context.loop().execute(this::onWritten));
        return false;
    }

    private void onWritten() {
        writing = false;
        shared.onProgress().accept(access.key());
    }

    boolean isWriting() {
        return writing;
    }

    LogCheckpoint limit(LogCheckpoint checkpoint) {
        return ceiling == NONE ? checkpoint : checkpoint.atMost(ceiling);
    }

    /** The log was cut, or will not be. */
    void lift() {
        ceiling = NONE;
    }
}
