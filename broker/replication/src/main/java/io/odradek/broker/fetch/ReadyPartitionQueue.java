package io.odradek.broker.fetch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a fetch session that have new data, in the order in which they are served. A partition that did not
 * fit into one response goes first in the next, so that busy partitions cannot starve it. Confined to the session's
 * event loop.
 */
final class ReadyPartitionQueue {
    private final ArrayDeque<FetchSessionPartition> queue = new ArrayDeque<>(1);
    private boolean someSkipped;

    /** The bytes of each partition that is set aside; 0 while it is being read again. Null if no fetch is short of its minimum. */
    private @Nullable Map<FetchSessionPartition, Integer> setAside;

    private long setAsideBytes;

    boolean isEmpty() {
        return queue.isEmpty();
    }

    boolean hasAny(Predicate<FetchSessionPartition> filter) {
        for (FetchSessionPartition partition : queue) {
            if (filter.test(partition)) {
                return true;
            }
        }
        return false;
    }

    /** Appends the partition, unless it is already queued. */
    void add(FetchSessionPartition partition) {
        if (markReady(partition)) {
            queue.addLast(partition);
        }
    }

    /** Moves the partitions that did not fit into the response to the front, keeping their order. */
    void requeueSkipped(List<FetchSessionPartition> partitions) {
        for (FetchSessionPartition partition : partitions.reversed()) {
            if (partition.ready) {
                // It was queued again in the meantime.
                queue.remove(partition);
                partition.ready = false;
            }
            if (markReady(partition)) {
                queue.addFirst(partition);
                someSkipped = true;
            }
        }
    }

    private static boolean markReady(FetchSessionPartition partition) {
        boolean enters = !partition.ready && !partition.removed;
        partition.ready |= enters;
        return enters;
    }

    /** Counts records that are too few for the waiting fetch, so that they are not read again whenever another partition grows. */
    void setAside(FetchSessionPartition partition, int bytes) {
        if (setAside == null) {
            setAside = new LinkedHashMap<>();
        }
        setAsideBytes += bytes - Objects.requireNonNullElse(setAside.put(partition, bytes), 0);
    }

    /** Without the partitions of the last {@link #takeAll}. */
    long setAsideBytes() {
        return setAsideBytes;
    }

    /** Queues the partitions that are set aside. */
    void recall() {
        if (setAside != null) {
            setAside.forEach((partition, bytes) -> {
                if (bytes > 0) {
                    add(partition);
                }
            });
            setAside = null;
            setAsideBytes = 0;
        }
    }

    /** Whether a queued partition did not fit into the previous response. */
    boolean hasSkipped() {
        return someSkipped;
    }

    /** Empties the queue and returns the partitions that are still in the session. */
    List<FetchSessionPartition> takeAll() {
        List<FetchSessionPartition> all = new ArrayList<>(queue.size());
        for (FetchSessionPartition next : queue) {
            next.ready = false;
            if (setAside != null && setAside.containsKey(next)) {
                setAside(next, 0);
            }
            if (!next.removed) {
                all.add(next);
            }
        }
        queue.clear();
        someSkipped = false;
        return all;
    }
}
