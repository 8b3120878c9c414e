package io.odradek.broker.replica.partition;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The logs of a shard that may have files open, and few enough of them: a file is opened again in
 * microseconds, but a process that may open no more serves nobody. Whose turn comes gives its files
 * up, unless it was used since the last time (the clock algorithm). Confined to its shard.
 */
public final class OpenLogCache {
    /** Enough to keep up when each newcomer finds all others in use. */
    private static final int MAX_EVICTION_STEPS = 16;

    private final int capacity;
    private final Set<ManagedReplica> open = new LinkedHashSet<>();

    public OpenLogCache(int capacity) {
        this.capacity = capacity;
    }

    /** Its log is being used. */
    void touch(ManagedReplica partition) {
        partition.filesUsed = true;
        if (!partition.filesOpen) {
            opened(partition);
        }
    }

    /** Its log has files open, though nobody needs them yet. */
    public void opened(ManagedReplica partition) {
        partition.filesOpen = true;
        open.add(partition);
        evict();
    }

    /** A log that was being flushed when its turn came can give its files up now. */
    void flushed() {
        evict();
    }

    private void evict() {
        List<ManagedReplica> retained = new ArrayList<>();
        Iterator<ManagedReplica> next = open.iterator();
        for (int step = 0; step < MAX_EVICTION_STEPS && open.size() + retained.size() > capacity; step++) {
            if (!next.hasNext()) {
                break;
            }
            ManagedReplica partition = next.next();
            next.remove();
            if (partition.filesUsed || !partition.releaseFiles()) {
                partition.filesUsed = false;
                retained.add(partition);
            } else {
                partition.filesOpen = false;
            }
        }
        open.addAll(retained);
    }

    void forget(ManagedReplica partition) {
        open.remove(partition);
    }
}
