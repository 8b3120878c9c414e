package io.odradek.broker.replica.store;

import io.odradek.log.partition.CheckpointFile.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The logs that were found at startup and are still to be opened, in order of priority. Brokers that start together
 * arrive at about the same order, which matters because an election after a crash needs all replicas' reports. Not
 * thread-safe.
 */
final class RecoveryQueue {
    /** A log that waits to be opened. */
    static final class Entry {
        final LogDirectory directory;
        final Partition partition;
        final UUID topicId;
        private final int rank;
        private RecoveryPriority priority = RecoveryPriority.BACKGROUND;

        Entry(LogDirectory directory, Partition partition, UUID topicId) {
            this.directory = directory;
            this.partition = partition;
            this.topicId = topicId;
            this.rank = rank(directory, partition);
        }

        /** Coordinators first, then the logs that were being written, and empty logs last. */
        private static int rank(LogDirectory directory, Partition partition) {
            long watermark = directory.watermark(partition);
            if (partition.topic().startsWith("__")) {
                return 0;
            }
            return watermark > directory.recoveryPoint(partition) ? 1 : watermark > 0 ? 2 : 3;
        }

        RecoveryPriority priority() {
            return priority;
        }
    }

    private final NavigableSet<Entry> order = new TreeSet<>(RecoveryQueue::compare);
    private final Map<String, Map<Integer, Entry>> byTopic = new HashMap<>();

    private static int compare(Entry a, Entry b) {
        int result = a.priority.compareTo(b.priority);
        result = result != 0 ? result : Integer.compare(a.rank, b.rank);
        result = result != 0 ? result : a.partition.topic().compareTo(b.partition.topic());
        return result != 0 ? result : Integer.compare(a.partition.partition(), b.partition.partition());
    }

    /** The queue must have no entry of that name. */
    void add(Entry entry) {
        order.add(entry);
        byTopic.computeIfAbsent(entry.partition.topic(), _ -> new HashMap<>()).put(entry.partition.partition(), entry);
    }

    /** Does nothing if the log is not queued, or has a higher priority already. */
    void raise(Partition partition, RecoveryPriority priority) {
        @Nullable
        Entry entry = byTopic.getOrDefault(partition.topic(), Map.of()).get(partition.partition());
        if (entry != null) {
            raise(entry, priority);
        }
    }

    void raiseTopic(String topic, RecoveryPriority priority) {
        byTopic.getOrDefault(topic, Map.of()).values().forEach(entry -> raise(entry, priority));
    }

    private void raise(Entry entry, RecoveryPriority priority) {
        if (priority.compareTo(entry.priority) < 0) {
            order.remove(entry);
            entry.priority = priority;
            order.add(entry);
        }
    }

    boolean isEmpty() {
        return order.isEmpty();
    }

    Entry removeFirst() {
        Entry first = order.removeFirst();
        byTopic.computeIfPresent(first.partition.topic(), (_, entries) -> {
            entries.remove(first.partition.partition());
            return entries.isEmpty() ? null : entries;
        });
        return first;
    }
}
