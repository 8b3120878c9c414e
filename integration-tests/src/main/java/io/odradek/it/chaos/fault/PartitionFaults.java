package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.ChaosNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;

/** Faults caused by an administrator: leader elections and partition reassignments. */
final class PartitionFaults {
    private PartitionFaults() {}

    /** Every partition gets another preferred replica, which is then elected. */
    record LeadersMoved(Admin admin, List<TopicPartition> partitions, List<List<ChaosNode>> racks, Random random)
            implements Fault {
        @Override
        public String target() {
            return partitions.size() + " partitions";
        }

        @Override
        public void begin() throws ExecutionException, InterruptedException {
            assign(admin, partitions, racks, racks.size(), random);
            elect();
        }

        /** Elects the preferred replicas that were not in sync at the first attempt. */
        @Override
        public void end() throws ExecutionException, InterruptedException {
            elect();
        }

        private void elect() throws ExecutionException, InterruptedException {
            var failures = admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(partitions))
                    .partitions()
                    .get();
            for (Optional<Throwable> failure : failures.values()) {
                if (failure.isPresent()
                        && !(failure.get() instanceof ElectionNotNeededException)
                        && !(failure.get() instanceof PreferredLeaderNotAvailableException)) {
                    throw new ExecutionException(failure.get());
                }
            }
        }
    }

    /** Every partition loses a replica, and gets it back. */
    record ReplicasMoved(Admin admin, List<TopicPartition> partitions, List<List<ChaosNode>> racks, Random random)
            implements Fault {
        @Override
        public String target() {
            return partitions.size() + " partitions";
        }

        @Override
        public void begin() throws ExecutionException, InterruptedException {
            assign(admin, partitions, racks, racks.size() - 1, random);
        }

        @Override
        public void end() throws ExecutionException, InterruptedException {
            assign(admin, partitions, racks, racks.size(), random);
        }

        @Override
        public boolean hasRecurred() throws ExecutionException, InterruptedException {
            var topics =
                    partitions.stream().map(TopicPartition::topic).distinct().toList();
            return admin.describeTopics(topics).allTopicNames().get().values().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .anyMatch(partition -> partition.replicas().size() < racks.size());
        }
    }

    /** Assigns each partition to one broker in each of {@code replicas} racks, in random order. */
    private static void assign(
            Admin admin, List<TopicPartition> partitions, List<List<ChaosNode>> racks, int replicas, Random random)
            throws ExecutionException, InterruptedException {
        var order = new ArrayList<>(racks);
        Map<TopicPartition, Optional<NewPartitionReassignment>> wanted = new HashMap<>();
        for (TopicPartition partition : partitions) {
            Collections.shuffle(order, random);
            List<Integer> brokers = order.stream()
                    .limit(replicas)
                    .map(rack -> anyBroker(rack, random))
                    .toList();
            wanted.put(partition, Optional.of(new NewPartitionReassignment(brokers)));
        }
        admin.alterPartitionReassignments(wanted).all().get();
    }

    private static int anyBroker(List<ChaosNode> rack, Random random) {
        List<ChaosNode> brokers = rack.stream().filter(ChaosNode::isBroker).toList();
        return brokers.get(random.nextInt(brokers.size())).id();
    }
}
