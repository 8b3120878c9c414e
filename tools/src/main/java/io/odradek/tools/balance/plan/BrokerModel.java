package io.odradek.tools.balance.plan;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * A broker that is not fenced.
 *
 * @param rack empty where it has none
 * @param directories those that are online
 */
public record BrokerModel(int id, String rack, List<Directory> directories) {

    /**
     * @param freeBytes how much a plan may add to it
     * @param toDrain the replicas in it, if it is cordoned
     */
    public record Directory(String path, long freeBytes, boolean cordoned, Set<TopicPartition> toDrain) {}

    /** Whether it takes new replicas. */
    public boolean acceptsReplicas() {
        return directories.stream().anyMatch(d -> !d.cordoned());
    }

    /** The broker chooses the directory of a new replica, so all must fit into the fullest. */
    long freeBytes() {
        return directories.stream()
                .filter(d -> !d.cordoned())
                .mapToLong(Directory::freeBytes)
                .min()
                .orElse(0);
    }
}
