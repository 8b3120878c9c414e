package io.odradek.broker.replica.partition;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Bounds how many logs of an event loop keep their files open. Reopening a file takes microseconds, whereas a process
 * that runs out of file descriptors cannot serve any client. Eviction uses the clock algorithm: a log's files are
 * closed unless it was used since the last sweep. Confined to its event loop.
 */
public final class OpenLogCache {
    /** Enough to keep up even if all other logs are in use whenever one is opened. */
    private static final int MAX_EVICTION_STEPS = 16;

    private final int capacity;
    private final Set<ManagedReplica> open = new LinkedHashSet<>();

    public OpenLogCache(int capacity) {
        this.capacity = capacity;
    }

    /** Marks the log as recently used. */
    void touch(ManagedReplica partition) {
        partition.filesUsed = true;
        if (!partition.filesOpen) {
            opened(partition);
        }
    }

    /** Registers a log whose files are open but not in use yet. */
    public void opened(ManagedReplica partition) {
        partition.filesOpen = true;
        open.add(partition);
        evict();
    }

    /** A log that was skipped because it was being flushed can be evicted now. */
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
