package io.odradek.broker.fetch;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which partitions of a follower's fetch session are read for the next response. Confined to the session's event
 * loop.
 *
 * <p>A partition has a <i>backlog</i> if its records did not fit into a response. It must not delay the others on the
 * connection, so it is sent only while the {@link TransitWindow} has room. Three kinds of partitions take turns, one
 * response each: those without a backlog, those with one above the high watermark, which producers may wait for, and
 * those in which the follower is catching up.
 *
 * <p>A partition is <i>trailing</i> while the follower has records but not yet a high watermark that covers them. The
 * high watermark normally travels with later records, which may never come, so the partition is rechecked periodically
 * until it has been sent.
 */
final class FollowerFetchPacer {
    /** The maximum delay before a follower learns that its records are committed. */
    private static final long RECHECK_INTERVAL_NANOS = 500_000_000;

    private final ReadyPartitionQueue ready;
    private final TransitWindow window;
    private final BacklogQueue inSync = new BacklogQueue();
    private final BacklogQueue catchingUp = new BacklogQueue();
    private final Set<FetchSessionPartition> trailing = new LinkedHashSet<>();
    private boolean isBacklogNext;
    private boolean isCatchingUpNext;
    private long lastRecheckNanos;

    FollowerFetchPacer(ReadyPartitionQueue ready, TransitWindow window, long nowNanos) {
        this.ready = ready;
        this.window = window;
        this.lastRecheckNanos = nowNanos;
    }

    /** How long a request with the given maximum wait may be parked. */
    long maxWaitNanos(long waitNanos) {
        return trailing.isEmpty() && !hasBacklog() ? waitNanos : Math.min(waitNanos, RECHECK_INTERVAL_NANOS);
    }

    boolean hasBacklog() {
        return !inSync.isEmpty() || !catchingUp.isEmpty();
    }

    boolean maySendBacklog() {
        return hasBacklog() && !window.isFull();
    }

    /** Empties the ready queue, and returns the partitions whose turn it is. */
    List<FetchSessionPartition> takeRound(int responseBytes) {
        List<FetchSessionPartition> round = new ArrayList<>();
        for (FetchSessionPartition partition : ready.takeAll()) {
            if (partition.hasBacklog) {
                addToBacklog(partition);
            } else {
                round.add(partition);
            }
        }
        isBacklogNext = !(maySendBacklog() && (isBacklogNext || round.isEmpty()));
        if (!isBacklogNext) {
            round.forEach(ready::add);
            boolean catchesUp = inSync.isEmpty() || (isCatchingUpNext && !catchingUp.isEmpty());
            isCatchingUpNext = !catchesUp;
            round = (catchesUp ? catchingUp : inSync).takeTurn();
        }
        return withReadAheadUpTo(responseBytes, round);
    }

    /** Records that were read ahead and do not fit wait as they are, because their quota is spent. */
    private List<FetchSessionPartition> withReadAheadUpTo(int responseBytes, List<FetchSessionPartition> round) {
        List<FetchSessionPartition> fitting = new ArrayList<>(round.size());
        long bytes = 0;
        for (FetchSessionPartition partition : round) {
            int readAhead = partition.readAheadBytes();
            if (bytes > 0 && readAhead > 0 && bytes + readAhead > responseBytes) {
                addToBacklog(partition);
            } else {
                bytes += readAhead;
                fitting.add(partition);
            }
        }
        return fitting;
    }

    private void addToBacklog(FetchSessionPartition partition) {
        partition.hasBacklog = true;
        (partition.position() < partition.highWatermark() ? catchingUp : inSync).add(partition);
    }

    /** Called after the partition's offsets were read or sent. */
    void onOffsetsRead(FetchSessionPartition partition) {
        if (partition.isAboveHighWatermark()) {
            trailing.add(partition);
        }
    }

    boolean isRecheckDue(long nowNanos) {
        return nowNanos - lastRecheckNanos > RECHECK_INTERVAL_NANOS;
    }

    /** Marks all trailing partitions as ready, so that none waits for a notification that never comes. */
    void recheck(long nowNanos) {
        lastRecheckNanos = nowNanos;
        for (FetchSessionPartition partition : trailing) {
            if (partition.isAboveHighWatermark()) {
                ready.add(partition);
            }
        }
        trailing.clear();
    }

    void clear() {
        trailing.clear();
        inSync.clear();
        catchingUp.clear();
    }
}
