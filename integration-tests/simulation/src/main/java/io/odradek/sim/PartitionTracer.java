package io.odradek.sim;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.sim.node.SimHost;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prints the metadata changes of one partition, and of its brokers' log directories, during a replay. Select the
 * partition with {@code -Dsim.partition=t0-0}.
 */
final class PartitionTracer {
    private final @Nullable String name = System.getProperty("sim.partition");
    private String last = "";

    void poll(List<SimHost> hosts, EventTrace trace) {
        if (name != null) {
            LatestMetadata.of(hosts).ifPresent(image -> describe(image, name, trace));
        }
    }

    private void describe(ClusterImage image, String partition, EventTrace trace) {
        int dash = partition.lastIndexOf('-');
        @Nullable TopicImage topic = image.topic(partition.substring(0, dash)).orElse(null);
        if (topic == null) {
            return;
        }
        String now = image.partition(topic.id(), Integer.parseInt(partition.substring(dash + 1)))
                .map(one -> describe(image, one))
                .orElse("none");
        if (!now.equals(last)) {
            last = now;
            trace.detail(() -> "metadata %d: %s %s".formatted(image.offset(), partition, now));
        }
    }

    private static String describe(ClusterImage image, PartitionImage partition) {
        StringBuilder text = new StringBuilder();
        text.append("leader %d in epoch %d, ISR %s, ELR %s, last known ELR %s"
                .formatted(
                        partition.leader(),
                        partition.leaderEpoch(),
                        partition.isr(),
                        partition.eligibleLeaderReplicas(),
                        partition.lastKnownElr()));
        for (int id : partition.replicas()) {
            text.append("; in ").append(id).append('/').append(abbreviate(partition.directory(id)));
            @Nullable BrokerImage broker = image.brokers().get(id);
            if (broker != null) {
                text.append(" of ")
                        .append(broker.logDirs().stream()
                                .map(PartitionTracer::abbreviate)
                                .toList())
                        .append(" served ")
                        .append(new TreeMap<>(broker.servedOffsets())
                                .entrySet().stream()
                                        .map(d -> abbreviate(d.getKey()) + "@" + d.getValue())
                                        .collect(Collectors.joining(" ")));
            }
        }
        return text.toString();
    }

    private static String abbreviate(UUID id) {
        String text = id.toString();
        return text.substring(0, 4) + text.substring(16, 18) + text.substring(34);
    }
}
