package io.odradek.controller.state.replica;

import io.odradek.common.rack.LeaderPreference;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.CommandContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Evens out the first replicas among the racks that {@code leaders.preference} ranks highest: within a topic, and then in the cluster.
 * Every change makes them more even, so repeating it ends. Confined to one decision.
 */
final class LeaderSpread {
    private final CommandContext context;
    private final Map<Integer, Integer> inCluster = new HashMap<>();
    private final Map<Integer, Integer> inTopic = new HashMap<>();
    private LeaderPreference preference = LeaderPreference.NONE;

    LeaderSpread(CommandContext context) {
        this.context = context;
        context.image()
                .brokers()
                .keySet()
                .forEach(id -> inCluster.put(id, context.index().preferredCount(id)));
    }

    /** Call it before {@link #order} for this topic's partitions. */
    void begin(TopicImage topic) {
        preference = context.configs().leaderPreference(topic.name());
        inTopic.clear();
        topic.partitions().forEach(partition -> inTopic.merge(sorted(partition).getFirst(), 1, Integer::sum));
    }

    /** The partition's new replica list. */
    List<Integer> order(PartitionImage partition) {
        List<Integer> replicas = new ArrayList<>(sorted(partition));
        Integer first = replicas.getFirst();
        int rank = rank(first);
        // Without this partition, the least loaded replica is the right one. Among equals, the first stays.
        inTopic.merge(first, -1, Integer::sum);
        inCluster.merge(partition.replicas().getFirst(), -1, Integer::sum);
        Integer best = replicas.stream()
                .filter(id -> rank(id) == rank)
                .min(Comparator.<Integer>comparingInt(id -> inTopic.getOrDefault(id, 0))
                        .thenComparingInt(id -> inCluster.getOrDefault(id, 0)))
                .orElseThrow();
        inTopic.merge(best, 1, Integer::sum);
        inCluster.merge(best, 1, Integer::sum);
        replicas.remove(/* element */ best);
        replicas.addFirst(best);
        return replicas;
    }

    private List<Integer> sorted(PartitionImage partition) {
        return preference.sort(partition.replicas(), context.image()::rackOf);
    }

    private int rank(int brokerId) {
        return preference.rank(context.image().rackOf(brokerId));
    }
}
