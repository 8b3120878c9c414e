package io.odradek.controller.state.context;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageDelta.PartitionDelta;
import io.odradek.controller.image.ImageDelta.TopicDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Indexes partitions by broker, log directory and leader state, so that a broker's state change costs in proportion to
 * its own partitions. Updated from the deltas of the speculative image, and on a standby controller from those of the
 * committed one, so that a takeover need not visit every partition. Confined to its owner.
 */
public final class PartitionIndex {
    private final Map<Integer, Set<TopicPartition>> byReplica = new HashMap<>();
    private final Map<Integer, PartitionSet> byIsrMember = new HashMap<>();
    /** How many partitions have each ISR. */
    private final Map<List<Integer>, Integer> isrCounts = new HashMap<>();

    private final Set<TopicPartition> leaderless = new PartitionSet();
    private final Set<TopicPartition> notPreferred = new PartitionSet();
    private final Set<TopicPartition> withElr = new PartitionSet();

    /** How many replicas are in each log directory. */
    private final Map<UUID, Integer> byDirectory = new HashMap<>();

    /**
     * By preferred leader: its number of partitions, how many of them others lead, and which of those it could lead.
     */
    private final Map<Integer, Integer> preferredCount = new HashMap<>();

    private final Map<Integer, Integer> ledByOthers = new HashMap<>();
    private final Map<Integer, Set<TopicPartition>> preferredElectable = new HashMap<>();

    private final Map<Integer, Map<Integer, Integer>> successors = new HashMap<>();

    private PartitionIndex() {}

    public static PartitionIndex of(ClusterImage image) {
        PartitionIndex index = new PartitionIndex();
        for (TopicImage topic : image.topics().values()) {
            topic.partitions().forEach(p -> index.update(new TopicPartition(topic.id(), p.partition()), null, p));
        }
        return index;
    }

    public void update(ImageDelta delta) {
        for (TopicDelta topic : delta.topics().values()) {
            for (PartitionDelta partition : topic.partitions()) {
                update(new TopicPartition(topic.id(), partition.index()), partition.before(), partition.after());
            }
        }
    }

    private void update(TopicPartition tp, @Nullable PartitionImage old, @Nullable PartitionImage current) {
        // A failover changes every partition of a broker, but no replica placement.
        boolean placementChanged = old == null
                || current == null
                || !old.replicas().equals(current.replicas())
                || !old.directories().equals(current.directories());
        updateIsr(tp, old == null ? List.of() : old.isr(), current == null ? List.of() : current.isr());
        if (old != null) {
            removeLeadership(tp, old);
            if (placementChanged) {
                removePlacement(tp, old);
            }
        }
        if (current != null) {
            addLeadership(tp, current);
            if (placementChanged) {
                addPlacement(tp, current);
            }
        }
    }

    private void updateIsr(TopicPartition tp, List<Integer> old, List<Integer> current) {
        if (old.equals(current)) {
            return;
        }
        isrCounts.computeIfPresent(old, (_, n) -> n == 1 ? null : n - 1);
        if (!current.isEmpty()) {
            isrCounts.merge(current, 1, Integer::sum);
        }
        for (Integer member : old) {
            if (!current.contains(member)) {
                remove(byIsrMember, member, tp);
            }
        }
        for (Integer member : current) {
            if (!old.contains(member)) {
                byIsrMember.computeIfAbsent(member, _ -> new PartitionSet()).add(tp);
            }
        }
    }

    private void addPlacement(TopicPartition tp, PartitionImage partition) {
        for (int replica : partition.replicas()) {
            byReplica.computeIfAbsent(replica, _ -> new PartitionSet()).add(tp);
        }
        partition.directories().forEach(id -> byDirectory.merge(id, 1, Integer::sum));
        preferredCount.merge(partition.replicas().getFirst(), 1, Integer::sum);
        countSuccessor(partition.replicas(), 1);
    }

    private void countSuccessor(List<Integer> replicas, int change) {
        if (replicas.size() > 1) {
            Map<Integer, Integer> counts = successors.computeIfAbsent(replicas.getFirst(), _ -> new HashMap<>());
            counts.merge(replicas.get(1), change, (a, b) -> a + b == 0 ? null : a + b);
            if (counts.isEmpty()) {
                successors.remove(replicas.getFirst());
            }
        }
    }

    private void addLeadership(TopicPartition tp, PartitionImage partition) {
        if (partition.leader() == PartitionImage.NO_LEADER) {
            leaderless.add(tp);
        } else if (hasNonPreferredLeader(partition)) {
            notPreferred.add(tp);
        }
        if (hasNonPreferredLeader(partition)) {
            int preferred = partition.replicas().getFirst();
            ledByOthers.merge(preferred, 1, Integer::sum);
            if (partition.isr().contains(preferred)) {
                preferredElectable
                        .computeIfAbsent(preferred, _ -> new PartitionSet())
                        .add(tp);
            }
        }
        if (!partition.eligibleLeaderReplicas().isEmpty()
                || !partition.lastKnownElr().isEmpty()) {
            withElr.add(tp);
        }
    }

    private static boolean hasNonPreferredLeader(PartitionImage partition) {
        return partition.leader() != PartitionImage.NO_LEADER
                && partition.leader() != partition.replicas().getFirst();
    }

    private void removePlacement(TopicPartition tp, PartitionImage partition) {
        countSuccessor(partition.replicas(), -1);
        preferredCount.computeIfPresent(partition.replicas().getFirst(), (_, n) -> n == 1 ? null : n - 1);
        for (int replica : partition.replicas()) {
            remove(byReplica, replica, tp);
        }
        for (UUID directory : partition.directories()) {
            byDirectory.computeIfPresent(directory, (_, n) -> n == 1 ? null : n - 1);
        }
    }

    private void removeLeadership(TopicPartition tp, PartitionImage partition) {
        if (hasNonPreferredLeader(partition)) {
            int preferred = partition.replicas().getFirst();
            ledByOthers.computeIfPresent(preferred, (_, n) -> n == 1 ? null : n - 1);
            remove(preferredElectable, preferred, tp);
        }
        leaderless.remove(tp);
        notPreferred.remove(tp);
        withElr.remove(tp);
    }

    private static <S extends Set<TopicPartition>> void remove(Map<Integer, S> sets, int broker, TopicPartition tp) {
        sets.computeIfPresent(broker, (_, set) -> {
            set.remove(tp);
            return set.isEmpty() ? null : set;
        });
    }

    /** Brokers that are the preferred replica of a partition and in its ISR, but not its leader. */
    public Set<Integer> preferredElectable() {
        return Collections.unmodifiableSet(preferredElectable.keySet());
    }

    /** Those partitions, for one broker of {@link #preferredElectable()}. */
    public Set<TopicPartition> preferredElectable(int brokerId) {
        return Collections.unmodifiableSet(preferredElectable.getOrDefault(brokerId, Set.of()));
    }

    /** How many partitions have {@code brokerId} as their preferred leader. */
    public int preferredCount(int brokerId) {
        return preferredCount.getOrDefault(brokerId, 0);
    }

    /** How many of its preferred partitions have each broker as their second replica. */
    public Map<Integer, Integer> successors(int brokerId) {
        return Collections.unmodifiableMap(successors.getOrDefault(brokerId, Map.of()));
    }

    /** How many of its preferred partitions another broker leads. */
    public int ledByOthers(int brokerId) {
        return ledByOthers.getOrDefault(brokerId, 0);
    }

    /** Partitions with a replica on {@code brokerId}. */
    public Set<TopicPartition> of(int brokerId) {
        return Collections.unmodifiableSet(byReplica.getOrDefault(brokerId, Set.of()));
    }

    /** Partitions with {@code brokerId} in their ISR. The caller must not change the set. */
    public PartitionSet inIsr(int brokerId) {
        @Nullable PartitionSet partitions = byIsrMember.get(brokerId);
        return partitions == null ? new PartitionSet() : partitions;
    }

    /** The distinct ISRs, except the empty one. */
    public Set<List<Integer>> isrs() {
        return Collections.unmodifiableSet(isrCounts.keySet());
    }

    /** How many replicas are in a log directory. */
    public int replicaCount(UUID directory) {
        return byDirectory.getOrDefault(directory, 0);
    }

    /** Partitions without a leader. */
    public Set<TopicPartition> leaderless() {
        return Collections.unmodifiableSet(leaderless);
    }

    /** Partitions whose leader is not the preferred replica. */
    public Set<TopicPartition> notPreferred() {
        return Collections.unmodifiableSet(notPreferred);
    }

    /** Partitions with eligible or last known leader replicas. */
    public Set<TopicPartition> withElr() {
        return Collections.unmodifiableSet(withElr);
    }
}
