package io.odradek.http.console.pages;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.IntegrityReport;
import io.odradek.http.console.client.LoadSample;
import io.odradek.http.console.client.PartitionLoad;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One row of the web console's topic list. Pure. */
record TopicRow(ClusterLayout.Topic topic, PartitionLoad load) {
    /** Numbers sort in descending order, names in ascending order. */
    enum Order {
        NAME,
        PARTITIONS,
        SIZE,
        RATE;

        Comparator<TopicRow> comparator() {
            return switch (this) {
                case NAME -> Comparator.comparing(row -> row.topic.name());
                case PARTITIONS ->
                    Comparator.comparingInt(row -> -row.topic.partitions().size());
                case SIZE -> Comparator.comparingLong(row -> -Objects.requireNonNullElse(row.load.size(), 0L));
                case RATE ->
                    Comparator.<TopicRow>comparingDouble(row -> -Objects.requireNonNullElse(row.load.rate(), 0.0))
                            .thenComparing(SIZE.comparator());
            };
        }
    }

    TopicRow(ClusterLayout.Topic topic, LoadSample sample) {
        this(topic, sample.of(topic.partitions()));
    }

    Summary json(IntegrityReport integrity) {
        var partitions = topic.partitions();
        return new Summary(
                topic.name(),
                topic.internal(),
                partitions.size(),
                partitions.getFirst().replicas().size(),
                partitions.stream().filter(ClusterLayout.Partition::isOffline).count(),
                partitions.stream()
                        .filter(ClusterLayout.Partition::isUnderReplicated)
                        .count(),
                integrity.tiering().remoteBytes(topic),
                load,
                integrity.ofTopic(topic).counts());
    }

    record Summary(
            String name,
            boolean internal,
            int partitions,
            int replicas,
            long offline,
            long underReplicated,
            @Nullable Long remoteBytes,
            PartitionLoad load,
            @JsonUnwrapped IntegrityReport.Counts counts) {}
}
