package io.odradek.tools.groups;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AlterShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.DeleteShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.DeleteShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.DescribeShareGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.jspecify.annotations.Nullable;

/** A blocking wrapper of the admin client's share group operations. */
record ShareGroupClient(GroupClient client) {
    /** The groups, which must all exist, sorted by name. */
    Collection<ShareGroupDescription> describe(List<String> groups) throws ExecutionException, InterruptedException {
        var result = client.admin().describeShareGroups(groups, client.withTimeout(new DescribeShareGroupsOptions()));
        return new TreeMap<>(result.all().get()).values();
    }

    /** Whether the group has members; false if it does not exist. */
    boolean isActive(String group) throws ExecutionException, InterruptedException {
        try {
            return describe(List.of(group)).stream()
                    .anyMatch(found -> !found.members().isEmpty());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return false;
            }
            throw e;
        }
    }

    /** The offsets of each partition that the group knows; empty where it has no start offset yet. */
    Map<TopicPartition, Optional<SharePartitionOffsetInfo>> offsets(String group)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Optional<SharePartitionOffsetInfo>> offsets = new TreeMap<>(PartitionProgress.BY_NAME);
        client.admin()
                .listShareGroupOffsets(
                        Map.of(group, new ListShareGroupOffsetsSpec()),
                        client.withTimeout(new ListShareGroupOffsetsOptions()))
                .partitionsToOffsetInfo(group)
                .get()
                .forEach((partition, info) -> offsets.put(partition, Optional.ofNullable(info)));
        return offsets;
    }

    /** The start offsets, which a reset treats like a consumer group's committed offsets. */
    Map<TopicPartition, @Nullable OffsetAndMetadata> starts(String group)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, @Nullable OffsetAndMetadata> starts = new HashMap<>();
        offsets(group)
                .forEach((partition, info) ->
                        info.ifPresent(known -> starts.put(partition, new OffsetAndMetadata(known.startOffset()))));
        return starts;
    }

    void alterOffsets(String group, Map<TopicPartition, Long> starts) throws ExecutionException, InterruptedException {
        client.admin()
                .alterShareGroupOffsets(group, starts, client.withTimeout(new AlterShareGroupOffsetsOptions()))
                .all()
                .get();
    }

    DeleteShareGroupOffsetsResult deleteOffsets(String group, Set<String> topics) {
        return client.admin()
                .deleteShareGroupOffsets(group, topics, client.withTimeout(new DeleteShareGroupOffsetsOptions()));
    }
}
