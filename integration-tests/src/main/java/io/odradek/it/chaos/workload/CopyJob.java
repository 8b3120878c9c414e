package io.odradek.it.chaos.workload;

import io.odradek.it.history.Partition;
import io.odradek.it.history.PartitionCopy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** The state of copying one topic to another, partition by partition. Thread-safe: uses concurrent maps. */
final class CopyJob {
    private final String from;
    private final String to;
    private final ReadProgress progress = new ReadProgress();
    private final List<Map<Long, Long>> origins;

    CopyJob(String from, String to, int partitions) {
        this.from = from;
        this.to = to;
        this.origins = IntStream.range(0, partitions)
                .<Map<Long, Long>>mapToObj(_ -> new ConcurrentHashMap<>())
                .toList();
    }

    String from() {
        return from;
    }

    String to() {
        return to;
    }

    Partition target(int partition) {
        return new Partition(to, partition);
    }

    /** The source offsets up to which the copies are committed. */
    ReadProgress progress() {
        return progress;
    }

    /** Records that {@code value} is written as the copy of the record at {@code offset}. */
    void copied(int partition, long value, long offset) {
        origins.get(partition).put(value, offset);
    }

    List<PartitionCopy> copies() {
        return IntStream.range(0, origins.size())
                .mapToObj(p -> new PartitionCopy(new Partition(from, p), target(p), origins.get(p)))
                .toList();
    }
}
