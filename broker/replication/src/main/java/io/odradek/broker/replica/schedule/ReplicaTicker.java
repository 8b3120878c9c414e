package io.odradek.broker.replica.schedule;

import io.odradek.log.shard.Shard;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Calls {@link ManagedReplica#tick} every 200 ms on the replicas that have time-based work, such as removing a lagging
 * follower from the ISR. Confined to its event loop.
 */
public final class ReplicaTicker {
    private static final long TICK_NANOS = 200_000_000;

    private final Shard shard;
    private final Set<ManagedReplica> ticking = new LinkedHashSet<>();
    private boolean scheduled;

    public ReplicaTicker(Shard shard) {
        this.shard = shard;
    }

    /** Starts to tick a replica that needs it. */
    public void update(ManagedReplica partition) {
        if (!partition.isIn(ManagedReplica.Queue.TICKS) && partition.needsTicks()) {
            partition.enter(ManagedReplica.Queue.TICKS);
            ticking.add(partition);
            schedule();
        }
    }

    public void forget(ManagedReplica partition) {
        ticking.remove(partition);
    }

    private void schedule() {
        if (!scheduled && !ticking.isEmpty()) {
            scheduled = true;
            shard.schedule(this::tick, TICK_NANOS);
        }
    }

    private void tick() {
        scheduled = false;
        for (ManagedReplica partition : List.copyOf(ticking)) {
            partition.tick();
        }
        ticking.removeIf(partition -> {
            if (partition.needsTicks()) {
                return false;
            }
            partition.leave(ManagedReplica.Queue.TICKS);
            return true;
        });
        schedule();
    }
}
