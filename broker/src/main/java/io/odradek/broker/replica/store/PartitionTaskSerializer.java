package io.odradek.broker.replica.store;

import io.odradek.log.partition.CheckpointFile.Partition;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Whose turn it is to work on a partition's name: directories and checkpoints know partitions by
 * their names only, so what is done to one name is done in order. Confined to the control shard.
 */
final class PartitionTaskSerializer {
    /** Keeps a name for a partition until its user says what becomes of the directory. */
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

    /** Runs {@code work} when nothing else is done to that name; it ends with {@link #finished}. */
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
        } else {
            next.run();
        }
    }

    /** Keeps the name for a partition that is to go, from its turn until {@link #complete}. */
    Reservation reserve(Partition partition) {
        Reservation next = new Reservation();
        submit(partition, next::acquire);
        return next;
    }

    /**
     * Nobody uses the partition any more that {@code reservation} was kept for. One that came after it
     * may have left before.
     *
     * @param task what is left to do in its turn; it ends with {@link #finished}
     */
    static void complete(Reservation reservation, Runnable task) {
        reservation.task = task;
        if (reservation.acquired) {
            task.run();
        }
    }
}
