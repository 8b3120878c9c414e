package io.odradek.broker.replica.store;

import io.odradek.log.partition.CheckpointFile.Partition;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks for each partition name one at a time, in order. Directories and checkpoint files identify partitions
 * by name only, so work on a deleted partition and on its successor must not overlap. Confined to the control event
 * loop.
 */
final class PartitionTaskSerializer {
    /** Holds a name for a removed partition until its user decides what happens to the directory. */
    static final class Reservation {
        private boolean acquired;

        private @Nullable Runnable task;

        private void acquire() {
            acquired = true;
            if (task != null) {
                task.run();
            }
        }
    }

    private final Map<Partition, ArrayDeque<Runnable>> queues = new HashMap<>();
    private final Map<Partition, LogDirectory> removingFrom = new HashMap<>();

    /** Runs {@code work} when no other task holds that name; it must end with {@link #finished}. */
    void submit(Partition partition, Runnable work) {
        @Nullable ArrayDeque<Runnable> queue = queues.get(partition);
        if (queue != null) {
            queue.add(work);
        } else {
            queues.put(partition, new ArrayDeque<>());
            work.run();
        }
    }

    void finished(Partition partition) {
        @Nullable ArrayDeque<Runnable> queue = queues.get(partition);
        @Nullable Runnable next = queue == null ? null : queue.poll();
        if (next == null) {
            queues.remove(partition);
            removingFrom.remove(partition);
        } else {
            next.run();
        }
    }

    /** Reserves the name for a partition that is being removed, from its place in the queue until {@link #complete}. */
    Reservation reserve(Partition partition, @Nullable LogDirectory directory) {
        if (directory != null) {
            removingFrom.put(partition, directory);
        }
        Reservation next = new Reservation();
        submit(partition, next::acquire);
        return next;
    }

    /** The directory of the removed partition that the tasks for this name have to wait for, if any. */
    @Nullable
    LogDirectory removingFrom(Partition partition) {
        return removingFrom.get(partition);
    }

    /**
     * Called when the reserved partition is no longer in use. A later reservation may be completed before an earlier
     * one.
     *
     * @param task runs when the reservation holds the name; it must end with {@link #finished}
     */
    static void complete(Reservation reservation, Runnable task) {
        reservation.task = task;
        if (reservation.acquired) {
            task.run();
        }
    }
}
