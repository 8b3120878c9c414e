package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;

/** Of which logs of a shard there is something new to write down. Confined to its shard. */
public final class CheckpointScheduler {
    /** So many logs move their recovery points on at once: each has all its files open for that. */
    private static final int MAX_CONCURRENT = 16;

    /**
     * A round's logs take turns over most of the minute between two rounds. Each creates, syncs, renames and deletes files: a
     * thousand of them in a row would keep shard and disk from producers for seconds.
     */
    private static final long ROUND_NANOS = 50_000_000_000L;

    private static final long GAP_NANOS_MAX = 100_000_000;

    private final Shard shard;
    private Set<ManagedReplica> changed = new LinkedHashSet<>();
    private final Set<ManagedReplica> needRecoveryPoint = new LinkedHashSet<>();
    private final SequencedSet<ManagedReplica> waiting = new LinkedHashSet<>();
    private final Set<ManagedReplica> inFlight = new HashSet<>();
    private long gapNanos;
    private boolean advancing;

    public CheckpointScheduler(Shard shard) {
        this.shard = shard;
    }

    public void queue(ManagedReplica partition) {
        if (!partition.checkpointQueued) {
            partition.checkpointQueued = true;
            changed.add(partition);
            partition.changed();
        }
    }

    void forget(ManagedReplica partition) {
        changed.remove(partition);
        needRecoveryPoint.remove(partition);
        waiting.remove(partition);
        flushed(partition);
    }

    /**
     * What changed since the last call.
     *
     * @param recovery whether to move the recovery points on, too
     */
    public List<LogCheckpoint> take(boolean recovery) {
        List<LogCheckpoint> taken = new ArrayList<>(changed.size());
        Set<ManagedReplica> due = changed;
        changed = new LinkedHashSet<>();
        for (ManagedReplica partition : due) {
            partition.checkpointQueued = false;
            if (partition.isClosed()) {
                // Another log may have its name by now.
                continue;
            }
            taken.add(partition.takeCheckpoint());
            // Once more for what has moved since the last look.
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

    /** A flush of its log has ended, and with it perhaps a checkpoint. */
    void flushed(ManagedReplica partition) {
        inFlight.remove(partition);
    }

    private void advance() {
        while (inFlight.size() < MAX_CONCURRENT && !waiting.isEmpty()) {
            ManagedReplica next = waiting.removeFirst();
            inFlight.add(next);
            if (next.checkpoint()) {
                break;
            }
            inFlight.remove(next);
        }
        advancing = !waiting.isEmpty();
        if (advancing) {
            Shard.Timer _ = shard.schedule(this::advance, gapNanos);
        }
    }
}
