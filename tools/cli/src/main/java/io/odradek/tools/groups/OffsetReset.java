package io.odradek.tools.groups;

import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code --reset-offsets} for inactive consumer groups.
 *
 * @param topics null for all topics for which a group has committed offsets
 */
record OffsetReset(
        GroupClient client,
        PrintWriter out,
        PrintWriter err,
        @Nullable List<TopicArgument> topics,
        boolean execute) {

    /**
     * Computes the new offsets of each group, and commits them if {@code execute} is set. An active group is skipped
     * with an error message.
     *
     * @param strategy the strategy of each group
     */
    Map<String, Map<TopicPartition, Long>> reset(Collection<String> groups, Function<String, ResetStrategy> strategy)
            throws ExecutionException, InterruptedException {
        Map<String, Map<TopicPartition, Long>> plans = new TreeMap<>();
        for (String group : new TreeSet<>(groups)) {
            Optional<GroupState> active = client.find(group)
                    .map(ConsumerGroupDescription::groupState)
                    .filter(state -> state != GroupState.EMPTY)
                    .filter(state -> state != GroupState.DEAD);
            if (active.isPresent()) {
                out.printf(
                        "%nError: Assignments can only be reset if the group '%s' is inactive, but the current state is %s.%n",
                        group, active.get());
            } else {
                plans.put(group, reset(group, strategy.apply(group)));
            }
        }
        return plans;
    }

    private Map<TopicPartition, Long> reset(String group, ResetStrategy strategy)
            throws ExecutionException, InterruptedException {
        Collection<TopicPartition> partitions =
                strategy instanceof ResetStrategy.FromFile ? List.of() : partitions(group);
        var plan = new ResetPlanner(client, out, err).plan(group, partitions, strategy);
        if (execute && !plan.isEmpty()) {
            client.commit(group, plan);
        }
        return plan;
    }

    private Collection<TopicPartition> partitions(String group) throws ExecutionException, InterruptedException {
        return topics == null ? client.committed(group).keySet() : partitions(client, topics);
    }

    /** Resolves the arguments to partitions, which must all exist. */
    static Collection<TopicPartition> partitions(GroupClient client, List<TopicArgument> topics)
            throws ExecutionException, InterruptedException {
        Map<String, TopicDescription> described = described(client, topics);
        TreeSet<TopicPartition> selected = new TreeSet<>(PartitionProgress.BY_NAME);
        TreeSet<TopicPartition> existing = new TreeSet<>(PartitionProgress.BY_NAME);
        described.forEach((name, topic) ->
                topic.partitions().forEach(p -> existing.add(new TopicPartition(name, p.partition()))));
        for (TopicArgument topic : topics) {
            selected.addAll(topic.given());
            if (topic.isWhole()) {
                existing.stream()
                        .filter(partition -> partition.topic().equals(topic.topic()))
                        .forEach(selected::add);
            }
        }
        requireExisting(selected, existing);
        return selected;
    }

    private static Map<String, TopicDescription> described(GroupClient client, List<TopicArgument> topics)
            throws ExecutionException, InterruptedException {
        try {
            return client.topics(topics.stream().map(TopicArgument::topic).collect(Collectors.toSet()));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException unknown) {
                throw unknown;
            }
            throw e;
        }
    }

    private static void requireExisting(TreeSet<TopicPartition> selected, TreeSet<TopicPartition> existing) {
        String missing = selected.stream()
                .filter(partition -> !existing.contains(partition))
                .map(TopicPartition::toString)
                .collect(Collectors.joining(","));
        if (!missing.isEmpty()) {
            throw new UnknownTopicOrPartitionException("The partitions \"%s\" do not exist".formatted(missing));
        }
    }
}
