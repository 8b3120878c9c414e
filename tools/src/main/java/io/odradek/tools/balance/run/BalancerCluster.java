package io.odradek.tools.balance.run;

import io.odradek.tools.partitions.PartitionPlacement;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/** What a run asks of the cluster. Every call blocks for a bounded time; topics that are gone are passed over. */
public interface BalancerCluster {

    /**
     * A replica on a disk.
     *
     * @param futureBytes of its copy in another directory; -1 where none is being made
     */
    record ReplicaLocation(String directory, long bytes, long futureBytes) {}

    /** Those that are not fenced. */
    Set<Integer> brokers();

    Map<TopicPartition, PartitionPlacement> placements(Set<String> topics);

    /** The partitions that are being reassigned, and where each is going. */
    Map<TopicPartition, List<Integer>> reassignments();

    void reassign(Map<TopicPartition, List<Integer>> targets);

    /** Returns those that were still moving. */
    Set<TopicPartition> cancel(Set<TopicPartition> partitions);

    void electPreferred(Set<TopicPartition> partitions);

    Map<TopicPartitionReplica, ReplicaLocation> replicaLocations(Set<Integer> brokers);

    void moveLogDirs(Map<TopicPartitionReplica, String> directories);

    /** The throttling configs that somebody has set; a value that the broker does not tell is empty. */
    Map<ConfigResource, Map<String, String>> throttles(Set<ConfigResource> resources);

    void configure(Map<ConfigResource, Collection<AlterConfigOp>> changes);
}
