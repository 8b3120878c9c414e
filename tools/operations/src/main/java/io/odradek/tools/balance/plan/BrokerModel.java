package io.odradek.tools.balance.plan;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * An unfenced broker, as the balancer's planner sees it.
 *
 * @param rack empty if the broker has none
 * @param directories its online log directories
 */
public record BrokerModel(int id, String rack, List<Directory> directories) {

    /**
     * @param freeBytes how many bytes a plan may add to the directory
     * @param toDrain the replicas in the directory if it is cordoned, otherwise empty
     */
    public record Directory(String path, long freeBytes, boolean cordoned, Set<TopicPartition> toDrain) {}

    /** Whether the broker has a log directory that is not cordoned. */
    public boolean acceptsReplicas() {
        return directories.stream().anyMatch(d -> !d.cordoned());
    }

    /** The broker chooses the directory of a new replica, so all new replicas must fit into the fullest one. */
    long freeBytes() {
        return directories.stream()
                .filter(d -> !d.cordoned())
                .mapToLong(Directory::freeBytes)
                .min()
                .orElse(0);
    }
}
