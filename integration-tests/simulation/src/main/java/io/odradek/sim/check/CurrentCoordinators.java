package io.odradek.sim.check;

import io.odradek.common.id.ReservedTopics;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.sim.node.SimHost;
import java.util.List;

/**
 * Finds a group's coordinator according to the committed metadata. An isolated broker may not know that it was
 * replaced. It acknowledges no writes, because it cannot commit them, but it still responds to heartbeats and offset
 * fetches.
 */
final class CurrentCoordinators {
    private static final int NO_BROKER = -1;

    private List<SimHost> hosts = List.of();

    void poll(List<SimHost> now) {
        hosts = now;
    }

    int of(String group) {
        return ReplicaInspector.committed(hosts)
                .flatMap(image -> image.topic(ReservedTopics.GROUPS))
                .map(topic -> leader(topic, group))
                .orElse(NO_BROKER);
    }

    private static int leader(TopicImage topic, String group) {
        List<PartitionImage> partitions = topic.partitions();
        return partitions
                .get(CoordinatorTopics.partitionOf(group, partitions.size()))
                .leader();
    }
}
