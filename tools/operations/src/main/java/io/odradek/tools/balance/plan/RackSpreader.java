package io.odradek.tools.balance.plan;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the partitions that have more replicas in one rack than necessary, and plans the moves that spread them. A
 * broker without a rack may share a failure domain with any other, so such moves neither start nor end there.
 */
final class RackSpreader {
    private final AssignmentDraft draft;

    /** One broker of each rack that accepts replicas. */
    private final int[] rackRepresentatives;

    RackSpreader(AssignmentDraft draft) {
        this.draft = draft;
        rackRepresentatives = Arrays.stream(draft.eligible)
                .filter(b -> !rack(b).isEmpty())
                .filter(b -> Arrays.stream(draft.eligible)
                        .noneMatch(other -> other < b && rack(other).equals(rack(b))))
                .toArray();
    }

    /** The partitions that could be spread better, whether or not they may move now. */
    List<TopicPartition> crowded() {
        return crowdedIndexes().mapToObj(p -> draft.partitions.get(p).id()).toList();
    }

    /** Partitions that one rack's failure would take offline come first, in case the plan reaches its limit. */
    void plan(ReplicaBalancer search) {
        List<Integer> partitions = crowdedIndexes()
                .filter(p -> !draft.isPinned(p))
                .boxed()
                .sorted(Comparator.comparingLong(this::rackCount))
                .toList();
        for (int partition : partitions) {
            boolean moved = true;
            while (moved && (!draft.isFull() || draft.touched().get(partition))) {
                moved = spreadOneReplica(partition, search);
            }
        }
    }

    /** Prefers to move a follower, so that clients keep their leader. */
    private boolean spreadOneReplica(int partition, ReplicaBalancer search) {
        int leader = draft.index(draft.partitions.get(partition).leader());
        List<Integer> sources = Arrays.stream(draft.replicas(partition))
                .boxed()
                .sorted(Comparator.<Integer, Boolean>comparing(b -> b == leader)
                        .thenComparingDouble(b -> -search.load(partition, b)))
                .toList();
        for (int from : sources) {
            if (search.evict(partition, from, to -> spreads(partition, from, to))) {
                return true;
            }
        }
        return false;
    }

    List<String> notes() {
        List<Integer> unlabelled = draft.brokers.stream()
                .filter(broker -> broker.rack().isEmpty())
                .map(BrokerModel::id)
                .toList();
        return unlabelled.isEmpty() || unlabelled.size() == draft.brokers.size()
                ? List.of()
                : List.of("Brokers %s have no broker.rack, so the rack spread of their replicas was not checked."
                        .formatted(unlabelled));
    }

    private IntStream crowdedIndexes() {
        return IntStream.range(0, draft.partitions.size()).filter(this::isCrowded);
    }

    private boolean isCrowded(int partition) {
        int[] replicas = draft.replicas(partition);
        if (AssignmentDraft.position(replicas, AssignmentDraft.FENCED) >= 0) {
            return false; // The rack of a fenced broker is unknown.
        }
        for (int from : replicas) {
            for (int to : rackRepresentatives) {
                if (spreads(partition, from, to) && hasSpareBroker(partition, rack(to))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean hasSpareBroker(int partition, String rack) {
        return Arrays.stream(draft.eligible)
                .anyMatch(b -> rack(b).equals(rack) && AssignmentDraft.position(draft.replicas(partition), b) < 0);
    }

    private boolean spreads(int partition, int from, int to) {
        return !rack(from).isEmpty() && !rack(to).isEmpty() && draft.rackOverlapChange(partition, from, to) < 0;
    }

    private long rackCount(int partition) {
        return Arrays.stream(draft.replicas(partition))
                .mapToObj(this::rack)
                .distinct()
                .count();
    }

    private String rack(int broker) {
        return draft.brokers.get(broker).rack();
    }
}
