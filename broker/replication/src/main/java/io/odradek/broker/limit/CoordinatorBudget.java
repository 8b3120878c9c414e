package io.odradek.broker.limit;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Shares a {@link HeapBudget} among the coordinator partitions of one internal topic. Thread-safe by atomic counters.
 *
 * <p>A broker may have to take over every partition that it replicates. So a broker that leads a third of those may use a
 * third of the budget. The partitions that it leads pool their shares, because one group can be far larger than the rest.
 */
public final class CoordinatorBudget {
    private final HeapBudget budget;
    private final String topic;
    private final AtomicInteger activePartitions = new AtomicInteger();

    /** As of the latest activation. */
    private volatile int replicasPerBroker = 1;

    public CoordinatorBudget(HeapBudget budget, String topic) {
        this.budget = budget;
        this.topic = topic;
    }

    /** Returns an account that rejects nothing. */
    public static Account unlimited() {
        return new CoordinatorBudget(new HeapBudget("", Long.MAX_VALUE), "").newAccount();
    }

    /** See {@link HeapBudget#exhaustion()}. */
    public Optional<HeapBudget.Exhaustion> exhaustion() {
        return budget.exhaustion(Math.min(1, (double) Math.max(1, activePartitions.get()) / replicasPerBroker));
    }

    public Account newAccount() {
        return new Account();
    }

    /** The memory account of one coordinator partition. Confined to its event loop. */
    public final class Account {
        private long bytes;
        private boolean active;
        private int maxReplicasPerBroker = 1;
        private int ledWhenBalanced = 1;

        private Account() {}

        /**
         * Called when the coordinator has loaded and starts serving requests. Its state and its share count from then
         * on.
         */
        public void activate(ClusterImage image) {
            image.topic(topic).ifPresent(this::readPlacement);
            replicasPerBroker = maxReplicasPerBroker;
            active = true;
            budget.charge(bytes);
            activePartitions.incrementAndGet();
        }

        private void readPlacement(TopicImage topicImage) {
            Map<Integer, Integer> replicas = new HashMap<>();
            topicImage
                    .partitions()
                    .forEach(partition -> partition.replicas().forEach(id -> replicas.merge(id, 1, Integer::sum)));
            maxReplicasPerBroker = Collections.max(replicas.values());
            ledWhenBalanced = topicImage.partitions().size() / replicas.size();
        }

        public void close() {
            if (active) {
                active = false;
                budget.charge(-bytes);
                activePartitions.decrementAndGet();
            }
        }

        /** A negative {@code change} releases memory. */
        public void charge(long change) {
            bytes += change;
            if (active && change != 0) {
                budget.charge(change);
            }
        }

        public boolean allows(AllocationKind kind, long moreBytes) {
            // A large existing group must not be rejected just because its partition was the first to load.
            int partitions = Math.max(activePartitions.get(), kind == AllocationKind.NEW ? 1 : ledWhenBalanced);
            return budget.allows(kind, moreBytes, Math.min(1, (double) partitions / maxReplicasPerBroker));
        }

        /** See {@link HeapBudget#refuse}. */
        public String refuse(String what) {
            return budget.refuse(what);
        }
    }
}
