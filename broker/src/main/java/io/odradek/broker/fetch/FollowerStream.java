package io.odradek.broker.fetch;

import io.odradek.broker.replica.partition.PartitionRead;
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
final class FollowerStream {
    /** A follower's knowledge of what is committed may be so much older than that of its records. */
    private static final long LOOK_BACK_NANOS = 500_000_000;

    /** For so long after records that producers waited for, more of them are expected. */
    private static final long BUSY_NANOS = 1_000_000_000;

    private final ReadyPartitions ready;
    private final Set<SessionPartition> laggards = new LinkedHashSet<>();
    private final Set<SessionPartition> trailing = new LinkedHashSet<>();
    private long busyUntilNanos;
    private long lookedBackNanos;

    FollowerStream(ReadyPartitions ready, long nowNanos) {
        this.ready = ready;
        this.busyUntilNanos = nowNanos;
        this.lookedBackNanos = nowNanos;
    }

    /** How long a request may be parked that asks for so long. */
    long patience(long waitNanos) {
        return laggards.isEmpty() && trailing.isEmpty() ? waitNanos : Math.min(waitNanos, LOOK_BACK_NANOS);
    }

    /** The partition's offsets were read, or sent. */
    void looked(SessionPartition partition) {
        if (partition.trails()) {
            trailing.add(partition);
        }
    }

    /** The follower was sent these records; sees to it that the rest follows. */
    void sent(SessionPartition partition, PartitionRead read, long nowNanos) {
        looked(partition);
        // No replica is below the high watermark and in sync.
        boolean behind = read.nextOffset() < read.highWatermark();
        if (read.nextOffset() > read.highWatermark()) {
            busyUntilNanos = nowNanos + BUSY_NANOS;
        }
        if (behind && nowNanos - busyUntilNanos < 0) {
            laggards.add(partition);
        } else if (read.more()) {
            ready.add(partition);
        }
    }

    /** The follower's log ends there. */
    void progress(SessionPartition partition, long logEnd) {
        if (logEnd >= partition.position() && laggards.remove(partition)) {
            ready.add(partition);
        }
    }

    boolean isLookBackDue(long nowNanos) {
        return nowNanos - lookedBackNanos > LOOK_BACK_NANOS;
    }

    /** Has all looked at that trail, and all laggards, so that none waits for a word that never comes. */
    void lookBack(long nowNanos) {
        lookedBackNanos = nowNanos;
        for (SessionPartition partition : trailing) {
            if (partition.trails()) {
                ready.add(partition);
            }
        }
        laggards.forEach(ready::add);
        forgetAll();
    }

    void forgetAll() {
        trailing.clear();
        laggards.clear();
    }
}
