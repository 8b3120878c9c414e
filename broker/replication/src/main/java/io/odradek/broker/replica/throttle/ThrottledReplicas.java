package io.odradek.broker.replica.throttle;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The replicas of a topic to which a replication quota applies (KIP-73): its
 * {@code leader.replication.throttled.replicas} or {@code follower.replication.throttled.replicas}.
 *
 * @param pairs each as "partition:broker"
 */
public record ThrottledReplicas(boolean all, Set<String> pairs) {
    static final ThrottledReplicas NONE = new ThrottledReplicas(false, Set.of());

    public static ThrottledReplicas of(List<String> items) {
        if (items.isEmpty()) {
            return NONE;
        }
        Set<String> pairs = new HashSet<>();
        for (String item : items) {
            pairs.add(normalize(item));
        }
        return new ThrottledReplicas(pairs.contains("*"), Set.copyOf(pairs));
    }

    /** Strips leading zeros, which the config's validator allows. */
    private static String normalize(String item) {
        return item.strip().replaceAll("\\b0+(?=\\d)", "");
    }

    public boolean covers(int partition, int broker) {
        return all || (!pairs.isEmpty() && pairs.contains(partition + ":" + broker));
    }
}
