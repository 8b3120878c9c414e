package io.odradek.tools.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartition;

/**
 * One log directory, as DescribeLogDirs reports it. Its usable and total bytes are negative if the broker does not
 * report them.
 *
 * @param sizes the size in bytes of each current replica in it
 * @param futureSizes the same for future replicas, which are being copied from another directory of the broker
 */
public record LogDirView(
        String path,
        boolean failed,
        boolean cordoned,
        long usableBytes,
        long totalBytes,
        Map<TopicPartition, Long> sizes,
        Map<TopicPartition, Long> futureSizes) {
    private static final long MAX_RESERVE = 64L << 20;
    private static final long BATCH_BYTES = 1L << 20;

    public LogDirView {
        sizes = Map.copyOf(sizes);
        futureSizes = Map.copyOf(futureSizes);
    }

    /** The directories of one broker, ordered by path. */
    public static List<LogDirView> of(Map<String, LogDirDescription> byPath) {
        return new TreeMap<>(byPath)
                .entrySet().stream()
                        .map(one -> of(one.getKey(), one.getValue()))
                        .toList();
    }

    public static LogDirView of(String path, LogDirDescription described) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        Map<TopicPartition, Long> futureSizes = new HashMap<>();
        described
                .replicaInfos()
                .forEach((partition, replica) ->
                        (replica.isFuture() ? futureSizes : sizes).put(partition, Math.max(0, replica.size())));
        return new LogDirView(
                path,
                described.error() != null,
                described.isCordoned(),
                described.usableBytes().orElse(-1),
                described.totalBytes().orElse(-1),
                sizes,
                futureSizes);
    }

    /** The sizes of current and future replicas together. */
    public Map<TopicPartition, Long> allSizes() {
        Map<TopicPartition, Long> all = new HashMap<>(sizes);
        all.putAll(futureSizes);
        return all;
    }

    /** Whether a batch no longer fits above the free space that a broker keeps in reserve. */
    public boolean isFull() {
        long reserve = totalBytes > 0 ? Math.min(MAX_RESERVE, totalBytes / 16) : MAX_RESERVE;
        return usableBytes >= 0 && usableBytes < reserve + BATCH_BYTES;
    }

    public boolean isNearlyFull() {
        return usableBytes >= 0 && usableBytes < (totalBytes > 0 ? totalBytes / 20 : 4 * MAX_RESERVE);
    }
}
