package io.odradek.it.queue;

import io.odradek.it.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Admin operations on one share group. */
public record ShareAdmin(Admin admin, String group) {
    /** Configures the group to start at the earliest offset. */
    public static ShareAdmin fromEarliest(Admin admin, String group, Map<String, String> configs)
            throws InterruptedException, ExecutionException {
        Map<String, String> all = new TreeMap<>(configs);
        all.put("share.auto.offset.reset", "earliest");
        List<AlterConfigOp> changes = all.entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), changes))
                .all()
                .get();
        return new ShareAdmin(admin, group);
    }

    /** Empty if the group has no state for the partition yet. */
    public Optional<SharePartitionOffsetInfo> offsets(TopicPartition partition)
            throws InterruptedException, ExecutionException {
        var wanted = new ListShareGroupOffsetsSpec().topicPartitions(List.of(partition));
        return Optional.ofNullable(admin.listShareGroupOffsets(Map.of(group, wanted))
                .partitionsToOffsetInfo(group)
                .get()
                .get(partition));
    }

    /** Waits until the share partition's start offset is {@code offset}, so that all records below it are finished. */
    public void awaitStart(TopicPartition partition, long offset, Duration deadline) {
        Await.until(
                "share group " + group + " has finished " + partition + " up to " + offset,
                deadline,
                () -> offsets(partition)
                                .map(SharePartitionOffsetInfo::startOffset)
                                .orElse(-1L)
                        == offset);
    }
}
