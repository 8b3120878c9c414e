package io.odradek.tools.balance.run;

import io.odradek.tools.state.PartitionView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The cluster operations that a balancing run needs. Every call blocks for a bounded time; deleted topics are skipped.
 */
public interface BalancerCluster {

    /**
     * The log directory and size of a replica.
     *
     * @param futureBytes the size of its future replica in another directory, or -1 if there is none
     */
    record ReplicaLocation(String directory, long bytes, long futureBytes) {}

    /** The unfenced brokers. */
    Set<Integer> brokers();

    Map<TopicPartition, PartitionView> placements(Set<String> topics);

    /** The partitions being reassigned, with their target replicas. */
    Map<TopicPartition, List<Integer>> reassignments();

    void reassign(Map<TopicPartition, List<Integer>> targets);

    /** Returns the partitions that were still being reassigned. */
    Set<TopicPartition> cancel(Set<TopicPartition> partitions);

    void electPreferred(Set<TopicPartition> partitions);

    Map<TopicPartitionReplica, ReplicaLocation> replicaLocations(Set<Integer> brokers);

    void moveLogDirs(Map<TopicPartitionReplica, String> directories);

    /** The throttle configs that are explicitly set; a value that the broker does not return is empty. */
    Map<ConfigResource, Map<String, String>> throttles(Set<ConfigResource> resources);

    void configure(Map<ConfigResource, Collection<AlterConfigOp>> changes);
}
