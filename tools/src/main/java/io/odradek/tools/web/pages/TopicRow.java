package io.odradek.tools.web.pages;

import static io.odradek.tools.cli.Json.object;

import io.odradek.tools.web.client.Layout;
import io.odradek.tools.web.client.Load;
import io.odradek.tools.web.client.Sample;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A topic in a list. Pure. */
record TopicRow(Layout.Topic topic, Load load) {
    /** Figures fall, names rise. */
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

    TopicRow(Layout.Topic topic, Sample sample) {
        this(topic, sample.of(topic.partitions()));
    }

    Map<String, @Nullable Object> json() {
        var partitions = topic.partitions();
        return object(
                "name",
                topic.name(),
                "internal",
                topic.internal(),
                "partitions",
                partitions.size(),
                "replicas",
                partitions.getFirst().replicas().size(),
                "offline",
                partitions.stream().filter(Layout.Partition::isOffline).count(),
                "underReplicated",
                partitions.stream().filter(Layout.Partition::isUnderReplicated).count(),
                "load",
                load.json());
    }
}
