package io.odradek.tools.partitions;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/**
 * The replicas and brokers that a reassignment throttles (KIP-73). Any existing replica may lead and send; the new
 * replicas fetch. Pure.
 *
 * @param leaders the throttled leader replicas by topic, each as "partition:broker"
 * @param followers the throttled follower replicas, in the same form
 * @param brokers the brokers whose rates must be set
 */
public record ThrottlePlan(
        SortedMap<String, Set<String>> leaders, SortedMap<String, Set<String>> followers, Set<Integer> brokers) {

    /**
     * @param current the replicas of the partitions of {@code target}, including those being added
     * @param moving the reassignments in progress, which stay throttled
     */
    public static ThrottlePlan of(
            Map<TopicPartition, List<Integer>> current,
            Map<TopicPartition, PartitionReassignment> moving,
            Map<TopicPartition, List<Integer>> target) {
        var plan = new ThrottlePlan(new TreeMap<>(), new TreeMap<>(), new TreeSet<>());
        SortedMap<TopicPartition, List<Integer>> goals = new TreeMap<>(PartitionJson.ORDER);
        moving.forEach((partition, move) -> goals.put(partition, move.addingReplicas()));
        goals.putAll(target);
        goals.forEach((partition, goal) -> {
            PartitionReassignment move = moving.get(partition);
            List<Integer> sources =
                    new ArrayList<>(move == null ? current.getOrDefault(partition, List.of()) : move.replicas());
            if (move != null) {
                sources.removeAll(move.addingReplicas());
            }
            plan.add(partition, sources, goal);
        });
        return plan;
    }

    private void add(TopicPartition partition, List<Integer> sources, List<Integer> goal) {
        List<Integer> adding = goal.stream().filter(id -> !sources.contains(id)).toList();
        if (adding.isEmpty()) {
            return;
        }
        brokers.addAll(sources);
        brokers.addAll(adding);
        add(leaders, partition, sources);
        add(followers, partition, adding);
    }

    private static void add(Map<String, Set<String>> to, TopicPartition partition, List<Integer> replicas) {
        Set<String> pairs = to.computeIfAbsent(partition.topic(), _ -> new LinkedHashSet<>());
        replicas.stream().sorted().forEach(id -> pairs.add(partition.partition() + ":" + id));
    }
}
