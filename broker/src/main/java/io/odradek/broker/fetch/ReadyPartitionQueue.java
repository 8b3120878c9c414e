package io.odradek.broker.fetch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The partitions of a session that have news, in the order in which they are answered. Who got no
 * room in an answer is first in the next one, so that no partition waits for ever while others have
 * enough to fill them all. Confined to the session's shard.
 */
final class ReadyPartitionQueue {
    private final ArrayDeque<FetchSessionPartition> queue = new ArrayDeque<>();
    private boolean someSkipped;

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** At the end of the line, if it is not in it. */
    void add(FetchSessionPartition partition) {
        if (markReady(partition)) {
            queue.addLast(partition);
        }
    }

    /** Those that had no room in the answer, in their order. */
    void requeueSkipped(List<FetchSessionPartition> partitions) {
        for (FetchSessionPartition partition : partitions.reversed()) {
            if (partition.ready) {
                // It had news meanwhile.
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

    /** Whether somebody in line had no room the last time. */
    boolean hasSkipped() {
        return someSkipped;
    }

    /** All that are still in the session; the line is empty then. */
    List<FetchSessionPartition> takeAll() {
        List<FetchSessionPartition> all = new ArrayList<>(queue.size());
        for (FetchSessionPartition next : queue) {
            next.ready = false;
            if (!next.removed) {
                all.add(next);
            }
        }
        queue.clear();
        someSkipped = false;
        return all;
    }
}
