package io.odradek.it.matrix;

import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.TopicReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Reads a topic's content with the test's own consumer, as the reference for what clients report that they wrote and
 * read.
 */
final class TopicLog {
    private TopicLog() {}

    /** The values of each partition, indexed by offset. */
    static List<List<String>> read(ProcessCluster cluster, String topic, int partitions) {
        return read(cluster.client(Map.of()), topic, partitions);
    }

    /** The values of each partition, without those of transactions that were not committed. */
    static List<List<String>> readCommitted(ProcessCluster cluster, String topic, int partitions) {
        return read(cluster.client(Map.of("isolation.level", "read_committed")), topic, partitions);
    }

    private static List<List<String>> read(Map<String, Object> settings, String topic, int partitions) {
        return TopicReader.readAll(settings, topic, partitions).stream()
                .map(records -> records.stream()
                        .map(r -> new String(r.value(), StandardCharsets.UTF_8))
                        .toList())
                .toList();
    }
}
