package io.odradek.tools.groups;

import io.odradek.tools.cli.Launcher;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.DeleteConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.jspecify.annotations.Nullable;

/** Implements {@code --delete} and {@code --delete-offsets} of the group commands. */
record GroupRemover(GroupClient client, PrintWriter out) {

    /** Deletes consumer groups, and prints the error of each that cannot be deleted. */
    void delete(Collection<String> groups) throws InterruptedException {
        delete(GroupType.CONSUMER, groups, Map.of());
    }

    /**
     * Deletes share or streams groups. DeleteGroups deletes a group of any type, so the type is checked first.
     *
     * @return the deleted groups
     */
    List<String> delete(GroupType type, Collection<String> groups) throws ExecutionException, InterruptedException {
        Map<String, GroupState> states = new HashMap<>();
        client.list(client.withTimeout(new ListGroupsOptions()).withTypes(Set.of(type)))
                .forEach(group -> states.put(group.groupId(), group.groupState().orElse(GroupState.EMPTY)));
        Map<String, Throwable> rejected = new HashMap<>();
        for (String group : groups) {
            GroupState state = states.get(group);
            if (state == null) {
                rejected.put(
                        group,
                        type == GroupType.SHARE
                                ? new GroupIdNotFoundException("Group '%s' is not a share group.".formatted(group))
                                : new IllegalArgumentException(
                                        "Group '%s' does not exist or is not a streams group.".formatted(group)));
            } else if (state != GroupState.EMPTY) {
                rejected.put(group, new GroupNotEmptyException("%s group '%s' is not EMPTY.".formatted(type, group)));
            }
        }
        return delete(type, groups, rejected);
    }

    private List<String> delete(GroupType type, Collection<String> groups, Map<String, Throwable> rejected)
            throws InterruptedException {
        List<String> requested =
                groups.stream().filter(group -> !rejected.containsKey(group)).toList();
        var results = client.admin()
                .deleteConsumerGroups(requested, client.withTimeout(new DeleteConsumerGroupsOptions()))
                .deletedGroups();
        List<String> deleted = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (String group : new TreeSet<>(groups)) {
            Throwable failure = rejected.containsKey(group) ? rejected.get(group) : failure(results.get(group));
            if (failure == null) {
                deleted.add(group);
            } else {
                failures.add("* Group '%s' could not be deleted due to: %s".formatted(group, failure));
            }
        }
        String kind = type.name().toLowerCase(Locale.ROOT);
        if (failures.isEmpty()) {
            out.printf("Deletion of requested %s groups (%s) was successful.%n", kind, quoted(deleted));
            return deleted;
        }
        out.printf("%nError: Deletion of some %s groups failed:%n", kind);
        failures.forEach(out::println);
        if (!deleted.isEmpty()) {
            out.printf(
                    "%nThese %s groups were deleted successfully: %s%s%n",
                    kind, quoted(deleted), type == GroupType.STREAMS ? "." : "");
        }
        return deleted;
    }

    static String quoted(List<String> groups) {
        return groups.stream().collect(Collectors.joining("', '", "'", "'"));
    }

    /** The future's exception; null if it succeeded. */
    static @Nullable Throwable failure(@Nullable KafkaFuture<?> future) throws InterruptedException {
        if (future == null) {
            return null;
        }
        try {
            future.get();
            return null;
        } catch (ExecutionException e) {
            return Launcher.cause(e);
        }
    }

    /** Deletes a group's committed offsets for {@code topics}, and prints the outcome per partition. */
    void deleteOffsets(String group, List<TopicArgument> topics) throws InterruptedException {
        TreeMap<TopicPartition, @Nullable Throwable> outcomes = new TreeMap<>(PartitionProgress.BY_NAME);
        TreeSet<TopicPartition> partitions = partitions(topics, outcomes);
        DeleteConsumerGroupOffsetsResult result = client.admin()
                .deleteConsumerGroupOffsets(
                        group, partitions, client.withTimeout(new DeleteConsumerGroupOffsetsOptions()));
        Throwable overall = failure(result.all());
        for (TopicPartition partition : partitions) {
            outcomes.put(partition, failure(result.partitionResult(partition)));
        }
        if (overall == null) {
            out.printf("Request succeeded for deleting offsets from group %s.%n", group);
        } else if (DeletionText.isOfPartition(overall)) {
            out.printf("%nError: Encountered some partition-level error, see the follow-up details.%n");
        } else {
            out.printf("%nError: %s%n", overall.getMessage());
        }
        out.println();
        DeletionText.table(outcomes).forEach(out::println);
    }

    /** Resolves the arguments to partitions. A whole topic that cannot be described is added to {@code outcomes}. */
    private TreeSet<TopicPartition> partitions(
            List<TopicArgument> topics, Map<TopicPartition, @Nullable Throwable> outcomes) throws InterruptedException {
        TreeSet<TopicPartition> partitions = new TreeSet<>(PartitionProgress.BY_NAME);
        topics.forEach(topic -> partitions.addAll(topic.given()));
        List<String> whole = topics.stream()
                .filter(TopicArgument::isWhole)
                .map(TopicArgument::topic)
                .toList();
        var described = client.admin()
                .describeTopics(whole, client.withTimeout(new DescribeTopicsOptions()))
                .topicNameValues();
        for (var entry : described.entrySet()) {
            String topic = entry.getKey();
            try {
                entry.getValue()
                        .get()
                        .partitions()
                        .forEach(p -> partitions.add(new TopicPartition(topic, p.partition())));
            } catch (ExecutionException e) {
                outcomes.put(new TopicPartition(topic, DeletionText.NO_PARTITION), Launcher.cause(e));
            }
        }
        return partitions;
    }
}
