package io.odradek.broker.replica.schedule;

import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which logs of an event loop have changed since their last checkpoint, and paces the advancing of their
 * recovery points. Confined to its event loop.
 */
public final class CheckpointScheduler {
    /** At most this many logs advance their recovery points at once, because each has all its files open for that. */
    private static final int MAX_CONCURRENT = 16;

    /**
     * A round's checkpoints are spread over most of the minute between two rounds. Each creates, fsyncs, renames and
     * deletes files, so 1,000 in a row would stall the event loop and the disk for seconds.
     */
    private static final long ROUND_NANOS = 50_000_000_000L;

    private static final long GAP_NANOS_MAX = 100_000_000;

    /**
     * All event loops together have a checkpoint in progress for at most this fraction (1/n) of the time. A disk with few
     * IOPS would otherwise spend them all on checkpoints. The round then takes longer, and recovery marks bound the recovery.
     */
    private static final int TIME_DIVISOR = 4;

    private static final long SLOW_GAP_NANOS_MAX = 10_000_000_000L;

    private final Shard shard;
    private final int loops;
    private Set<ManagedReplica> changed = new LinkedHashSet<>();
    private final Set<ManagedReplica> needRecoveryPoint = new LinkedHashSet<>();
    private final SequencedSet<ManagedReplica> waiting = new LinkedHashSet<>();

    /** With the time at which each began. */
    private final Map<ManagedReplica, Long> inFlight = new HashMap<>();

    /** The gap that the durations of the last checkpoints call for. */
    private long slowGapNanos;

    private long gapNanos;
    private boolean advancing;

    public CheckpointScheduler(Shard shard, int loops) {
        this.loops = loops;
        this.shard = shard;
    }

    public void queue(ManagedReplica partition) {
        if (partition.enter(ManagedReplica.Queue.CHECKPOINT)) {
            changed.add(partition);
            partition.changed();
        }
    }

    public void forget(ManagedReplica partition) {
        changed.remove(partition);
        needRecoveryPoint.remove(partition);
        waiting.remove(partition);
        inFlight.remove(partition);
    }

    /**
     * Returns the checkpoints of the logs that changed since the last call.
     *
     * @param recovery whether to advance the recovery points too
     */
    public List<LogCheckpoint> take(boolean recovery) {
        List<LogCheckpoint> taken = new ArrayList<>(changed.size());
        Set<ManagedReplica> due = changed;
        changed = new LinkedHashSet<>();
        for (ManagedReplica partition : due) {
            partition.leave(ManagedReplica.Queue.CHECKPOINT);
            if (partition.isClosed()) {
                // Another log may have its name by now.
                continue;
            }
            taken.add(partition.takeCheckpoint());
            // Again, for changes since the cleaner's last scan.
            partition.changed();
            needRecoveryPoint.add(partition);
        }
        if (recovery) {
            waiting.addAll(needRecoveryPoint);
            needRecoveryPoint.clear();
            gapNanos = Math.min(GAP_NANOS_MAX, ROUND_NANOS / Math.max(1, waiting.size()));
            if (!advancing) {
                advance();
            }
        }
        return taken;
    }

    /** A flush of its log has ended, and no checkpoint waits for the next. */
    public void flushed(ManagedReplica partition) {
        @Nullable Long startNanos = inFlight.remove(partition);
        if (startNanos != null) {
            long gap = Math.min(SLOW_GAP_NANOS_MAX, (shard.nanoTime() - startNanos) * TIME_DIVISOR * loops);
            slowGapNanos = (slowGapNanos + gap) / 2;
        }
    }

    private void advance() {
        while (inFlight.size() < MAX_CONCURRENT && !waiting.isEmpty()) {
            ManagedReplica next = waiting.removeFirst();
            inFlight.put(next, shard.nanoTime());
            if (next.checkpoint()) {
                break;
            }
            inFlight.remove(next);
        }
        advancing = !waiting.isEmpty();
        if (advancing) {
            Shard.Timer _ = shard.schedule(this::advance, Math.max(gapNanos, slowGapNanos));
        }
    }
}
