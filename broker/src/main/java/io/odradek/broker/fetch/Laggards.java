package io.odradek.broker.fetch;

import io.odradek.broker.replica.partition.PartitionRead;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The partitions in which a follower is far behind. What producers wait for takes the same connection, and would stand behind
 * a full answer for every request under way. So while there is such, a laggard gets its next portion when the follower has
 * the last. Confined to the session's shard.
 */
final class Laggards {
    /** For so long after records that producers waited for, more of them are expected. */
    private static final long BUSY_NANOS = 1_000_000_000;

    private final ReadyPartitions ready;
    private final Set<SessionPartition> waiting = new LinkedHashSet<>();
    private long busyUntilNanos;

    Laggards(ReadyPartitions ready, long nowNanos) {
        this.ready = ready;
        this.busyUntilNanos = nowNanos;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** The follower was sent these records; sees to it that the rest follows. */
    void sent(SessionPartition partition, PartitionRead read, long nowNanos) {
        // No replica is below the high watermark and in sync.
        boolean behind = read.nextOffset() < read.highWatermark();
        if (read.nextOffset() > read.highWatermark()) {
            busyUntilNanos = nowNanos + BUSY_NANOS;
        }
        if (behind && nowNanos - busyUntilNanos < 0) {
            waiting.add(partition);
        } else if (read.more()) {
            ready.add(partition);
        }
    }

    /** The follower's log ends there. */
    void progress(SessionPartition partition, long logEnd) {
        if (logEnd >= partition.position() && waiting.remove(partition)) {
            ready.add(partition);
        }
    }

    /** Called now and then, so that none waits for a word that never comes. */
    void releaseAll() {
        waiting.forEach(ready::add);
        waiting.clear();
    }
}
