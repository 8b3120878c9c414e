package io.odradek.broker.replica.schedule;

import io.odradek.broker.replica.schedule.ManagedReplica.Files;
import io.odradek.log.shard.Shard;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Bounds how many logs of an event loop keep their files open. Reopening a file takes microseconds, whereas a process
 * that runs out of file descriptors cannot serve any client. Eviction uses the clock algorithm: a log's files are
 * closed unless it was used since the last sweep. Confined to its event loop.
 */
public final class OpenLogCache {
    /** Enough to keep up even if all other logs are in use whenever one is opened. */
    private static final int MAX_EVICTION_STEPS = 16;

    private final Shard shard;
    private final int capacity;
    private final SequencedSet<ManagedReplica> open = new LinkedHashSet<>();
    private boolean evicting;

    public OpenLogCache(Shard shard, int capacity) {
        this.shard = shard;
        this.capacity = capacity;
    }

    /** Marks the log as recently used. */
    public void touch(ManagedReplica partition) {
        boolean wasOpen = partition.hasOpenFiles();
        partition.markUsed();
        if (!wasOpen) {
            opened(partition);
        }
    }

    /** Registers a log whose files are open but not in use yet. */
    public void opened(ManagedReplica partition) {
        add(partition);
        evict();
    }

    /**
     * Registers a log that is about to open a file. That happens in the middle of any of its operations, so this
     * leaves the log itself alone, and leaves the logs that need a flush to a later task.
     */
    public void opening(ManagedReplica partition) {
        evict(capacity - 1, false);
        add(partition);
        if (open.size() > capacity) {
            shard.execute(this::evict);
        }
    }

    private void add(ManagedReplica partition) {
        if (partition.files == Files.CLOSED) {
            partition.files = Files.OPEN;
        }
        open.add(partition);
    }

    /** A log that was skipped because it was being flushed can be evicted now. */
    public void flushed() {
        evict();
    }

    private void evict() {
        evict(capacity, true);
    }

    /** Closing a log's files may complete a flush at once, which calls back into this cache. */
    private void evict(int limit, boolean mayFlush) {
        if (evicting) {
            return;
        }
        evicting = true;
        try {
            for (int steps = Math.min(MAX_EVICTION_STEPS, open.size()); steps > 0 && open.size() > limit; steps--) {
                ManagedReplica partition = open.getFirst();
                open.addLast(partition);
                if (partition.files != Files.USED
                        && (mayFlush || !partition.needsFlush())
                        && partition.releaseFiles()) {
                    released(partition);
                } else if (partition.files == Files.USED) {
                    partition.files = Files.OPEN;
                }
            }
        } finally {
            evicting = false;
        }
    }

    /** The log has closed its files itself. */
    public void released(ManagedReplica partition) {
        partition.files = Files.CLOSED;
        open.remove(partition);
    }

    public void forget(ManagedReplica partition) {
        open.remove(partition);
    }
}
