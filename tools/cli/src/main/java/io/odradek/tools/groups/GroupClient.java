package io.odradek.tools.groups;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.cli.Launcher;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AbstractOptions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A blocking wrapper of the admin client for the group commands. */
final class GroupClient implements AutoCloseable {

    private final Admin admin;
    private final int timeoutMs;

    /**
     * @param timeoutMs the timeout of each request
     */
    GroupClient(Admin admin, int timeoutMs) {
        this.admin = admin;
        this.timeoutMs = timeoutMs;
    }

    /**
     * Returns a hint to append to a timeout if {@code __consumer_offsets} does not exist; otherwise an empty string.
     */
    String timeoutHint(Throwable failure) throws InterruptedException {
        if (!(Launcher.cause(failure) instanceof TimeoutException)) {
            return "";
        }
        try {
            return admin.listTopics(new ListTopicsOptions().listInternal(true).timeoutMs(timeoutMs))
                            .names()
                            .get()
                            .contains(ReservedTopics.GROUPS)
                    ? ""
                    : ". The topic __consumer_offsets, which coordinators need, does not exist; see"
                            + " the broker logs for the reason. With fewer brokers than"
                            + " offsets.topic.replication.factor, set that to the number of brokers.";
        } catch (ExecutionException e) {
            return ""; // No broker responds at all.
        }
    }

    Admin admin() {
        return admin;
    }

    /** The groups that match {@code options}, sorted by name. */
    List<GroupListing> list(ListGroupsOptions options) throws ExecutionException, InterruptedException {
        return admin.listGroups(options).all().get().stream()
                .sorted(java.util.Comparator.comparing(GroupListing::groupId))
                .toList();
    }

    /** Every classic and consumer group, sorted by name. */
    List<String> allGroups() throws ExecutionException, InterruptedException {
        return list(ListGroupsOptions.forConsumerGroups()).stream()
                .map(GroupListing::groupId)
                .toList();
    }

    /** Every group of the type, sorted by name. */
    List<String> allGroups(GroupType type) throws ExecutionException, InterruptedException {
        return list(withTimeout(new ListGroupsOptions()).withTypes(Set.of(type))).stream()
                .map(GroupListing::groupId)
                .toList();
    }

    /** The groups, which must all exist. */
    Map<String, ConsumerGroupDescription> describe(Collection<String> groups)
            throws ExecutionException, InterruptedException {
        return admin.describeConsumerGroups(groups, withTimeout(new DescribeConsumerGroupsOptions()))
                .all()
                .get();
    }

    /** Empty if the group does not exist. */
    Optional<ConsumerGroupDescription> find(String group) throws ExecutionException, InterruptedException {
        try {
            return Optional.ofNullable(describe(List.of(group)).get(group));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The committed offsets of each group. A partition without a commit may map to null. */
    Map<String, Map<TopicPartition, @Nullable OffsetAndMetadata>> committed(Collection<String> groups)
            throws ExecutionException, InterruptedException {
        Map<String, ListConsumerGroupOffsetsSpec> specs = groups.stream()
                .collect(Collectors.toMap(Function.identity(), group -> new ListConsumerGroupOffsetsSpec()));
        return admin.listConsumerGroupOffsets(specs, withTimeout(new ListConsumerGroupOffsetsOptions()))
                .all()
                .get();
    }

    /** The committed offsets of one group. */
    Map<TopicPartition, @Nullable OffsetAndMetadata> committed(String group)
            throws ExecutionException, InterruptedException {
        return committed(List.of(group)).getOrDefault(group, Map.of());
    }

    /** The offset of each partition, omitting those that fail, for example without a leader. */
    Map<TopicPartition, Long> availableOffsets(Collection<TopicPartition> partitions, OffsetSpec spec)
            throws InterruptedException {
        ListOffsetsResult result = listOffsets(partitions, spec);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                offsets.put(partition, result.partitionResult(partition).get().offset());
            } catch (ExecutionException e) {
                // Shown as unknown.
            }
        }
        return offsets;
    }

    /** The offset of each partition; fails if any is unavailable. */
    Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec spec)
            throws ExecutionException, InterruptedException {
        return listOffsets(partitions, spec).all().get().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    private ListOffsetsResult listOffsets(Collection<TopicPartition> partitions, OffsetSpec spec) {
        return admin.listOffsets(
                partitions.stream().collect(Collectors.toMap(Function.identity(), p -> spec)),
                withTimeout(new ListOffsetsOptions()));
    }

    /** The topics, which must all exist. */
    Map<String, TopicDescription> topics(Collection<String> topics) throws ExecutionException, InterruptedException {
        return admin.describeTopics(topics, withTimeout(new DescribeTopicsOptions()))
                .allTopicNames()
                .get();
    }

    void commit(String group, Map<TopicPartition, Long> offsets) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> commits = offsets.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> new OffsetAndMetadata(entry.getValue())));
        admin.alterConsumerGroupOffsets(group, commits, withTimeout(new AlterConsumerGroupOffsetsOptions()))
                .all()
                .get();
    }

    <T extends AbstractOptions<T>> T withTimeout(T options) {
        return options.timeoutMs(timeoutMs);
    }

    @Override
    public void close() {
        admin.close();
    }
}
