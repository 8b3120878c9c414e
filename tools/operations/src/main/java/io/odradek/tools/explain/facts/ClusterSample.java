package io.odradek.tools.explain.facts;

import io.odradek.tools.state.LogDirView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * One sample of the values that change over time: offsets, sizes, groups and metrics. Values that could not be
 * collected have no entry.
 *
 * @param directories by broker id, as are the metrics
 * @param ends high watermarks
 * @param stable last stable offsets
 */
public record ClusterSample(
        long atMs,
        Map<Integer, List<LogDirView>> directories,
        Map<TopicPartition, Long> ends,
        Map<TopicPartition, Long> stable,
        Map<String, GroupFacts> groups,
        Map<Integer, Map<MetricSeries, Double>> metrics,
        BrokerReports reports) {
    public static final ClusterSample NONE = new ClusterSample(0, Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

    public ClusterSample {
        directories = Map.copyOf(directories);
        ends = Map.copyOf(ends);
        stable = Map.copyOf(stable);
        groups = Map.copyOf(groups);
        metrics = Map.copyOf(metrics);
    }

    public ClusterSample(
            long atMs,
            Map<Integer, List<LogDirView>> directories,
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, Long> stable,
            Map<String, GroupFacts> groups,
            Map<Integer, Map<MetricSeries, Double>> metrics) {
        this(atMs, directories, ends, stable, groups, metrics, BrokerReports.NONE);
    }

    public ClusterSample with(BrokerReports newReports) {
        return new ClusterSample(atMs, directories, ends, stable, groups, metrics, newReports);
    }

    public ConsumerActivity activity() {
        return reports.activity();
    }

    public List<LogDirView> directoriesOf(int broker) {
        return directories.getOrDefault(broker, List.of());
    }

    /** The directory that holds a replica. */
    public Optional<LogDirView> directoryOf(int broker, TopicPartition partition) {
        return directoriesOf(broker).stream()
                .filter(directory -> directory.sizes().containsKey(partition))
                .findFirst();
    }

    /** The size of a replica in bytes, or 0 if it was not found. */
    public long size(int broker, TopicPartition partition) {
        return directoryOf(broker, partition)
                .map(directory -> directory.sizes().get(partition))
                .orElse(0L);
    }
}
