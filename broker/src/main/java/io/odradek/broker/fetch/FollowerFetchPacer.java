package io.odradek.broker.fetch;

import io.odradek.broker.replica.partition.PartitionReadResult;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Which partitions of a follower's session are looked at again without news from their shard, and when. Confined to the
 * session's shard.
 *
 * <p>A <i>laggard</i> is a partition in which the follower is far behind. What producers wait for takes the same connection, and
 * would stand behind a full answer for every request under way. So while there is such, a laggard gets its next portion when the
 * follower has the last.
 *
 * <p>A partition <i>trails</i> while the follower has records of which it was not told that they are committed. That is told with
 * later records, and none may come: so it is looked at now and then, until it is told.
 */
final class FollowerFetchPacer {
    /** A follower's knowledge of what is committed may be so much older than that of its records. */
    private static final long RECHECK_INTERVAL_NANOS = 500_000_000;

    /** For so long after records that producers waited for, more of them are expected. */
    private static final long BUSY_NANOS = 1_000_000_000;

    private final ReadyPartitionQueue ready;
    private final Set<FetchSessionPartition> lagging = new LinkedHashSet<>();
    private final Set<FetchSessionPartition> trailing = new LinkedHashSet<>();
    private long busyUntilNanos;
    private long lastRecheckNanos;

    FollowerFetchPacer(ReadyPartitionQueue ready, long nowNanos) {
        this.ready = ready;
        this.busyUntilNanos = nowNanos;
        this.lastRecheckNanos = nowNanos;
    }

    /** How long a request may be parked that asks for so long. */
    long maxWaitNanos(long waitNanos) {
        return lagging.isEmpty() && trailing.isEmpty() ? waitNanos : Math.min(waitNanos, RECHECK_INTERVAL_NANOS);
    }

    /** The partition's offsets were read, or sent. */
    void onOffsetsRead(FetchSessionPartition partition) {
        if (partition.isAboveHighWatermark()) {
            trailing.add(partition);
        }
    }

    /** The follower was sent these records; sees to it that the rest follows. */
    void onSent(FetchSessionPartition partition, PartitionReadResult read, long nowNanos) {
        onOffsetsRead(partition);
        // No replica is below the high watermark and in sync.
        boolean behind = read.nextOffset() < read.highWatermark();
        if (read.nextOffset() > read.highWatermark()) {
            busyUntilNanos = nowNanos + BUSY_NANOS;
        }
        if (behind && nowNanos - busyUntilNanos < 0) {
            lagging.add(partition);
        } else if (read.more()) {
            ready.add(partition);
        }
    }

    /** The follower's log ends there. */
    void onProgress(FetchSessionPartition partition, long logEnd) {
        if (logEnd >= partition.position() && lagging.remove(partition)) {
            ready.add(partition);
        }
    }

    boolean isRecheckDue(long nowNanos) {
        return nowNanos - lastRecheckNanos > RECHECK_INTERVAL_NANOS;
    }

    /** Has all looked at that trail, and all laggards, so that none waits for a word that never comes. */
    void recheck(long nowNanos) {
        lastRecheckNanos = nowNanos;
        for (FetchSessionPartition partition : trailing) {
            if (partition.isAboveHighWatermark()) {
                ready.add(partition);
            }
        }
        lagging.forEach(ready::add);
        clear();
    }

    void clear() {
        trailing.clear();
        lagging.clear();
    }
}
