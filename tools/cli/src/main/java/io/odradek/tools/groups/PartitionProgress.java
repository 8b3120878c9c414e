package io.odradek.tools.groups;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A group's committed offset, end offset and owner for one partition. Pure.
 *
 * @param committed null if the group has no committed offset
 * @param endOffset null if unknown
 * @param member the assigned member; null if unassigned
 */
record PartitionProgress(
        TopicPartition partition,
        @Nullable OffsetAndMetadata committed,
        @Nullable Long endOffset,
        @Nullable MemberDescription member) {

    static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private static final String ABSENT = "-";

    /**
     * Returns the rows of each member, starting with the member that has most partitions, and then those of unassigned
     * partitions with commits.
     *
     * @param committed null values mean no commit
     */
    static List<PartitionProgress> of(
            ConsumerGroupDescription group,
            Map<TopicPartition, @Nullable OffsetAndMetadata> committed,
            Map<TopicPartition, Long> endOffsets) {
        List<PartitionProgress> rows = new ArrayList<>();
        Set<TopicPartition> read = new HashSet<>();
        group.members().stream()
                .sorted(Comparator.comparingInt(PartitionProgress::load).reversed())
                .forEach(member -> {
                    Set<TopicPartition> assigned = member.assignment().topicPartitions();
                    read.addAll(assigned);
                    assigned.stream().sorted(BY_NAME).forEach(p -> rows.add(at(p, committed, endOffsets, member)));
                });
        committed.keySet().stream()
                .filter(partition -> !read.contains(partition))
                .sorted(BY_NAME)
                .forEach(partition -> rows.add(at(partition, committed, endOffsets, null)));
        return rows;
    }

    private static int load(MemberDescription member) {
        return member.assignment().topicPartitions().size();
    }

    private static PartitionProgress at(
            TopicPartition partition,
            Map<TopicPartition, @Nullable OffsetAndMetadata> committed,
            Map<TopicPartition, Long> endOffsets,
            @Nullable MemberDescription member) {
        return new PartitionProgress(partition, committed.get(partition), endOffsets.get(partition), member);
    }

    String leaderEpoch() {
        Optional<Integer> epoch = committed == null ? Optional.empty() : committed.leaderEpoch();
        return epoch.map(String::valueOf).orElse(ABSENT);
    }

    String currentOffset() {
        return committed == null ? ABSENT : String.valueOf(committed.offset());
    }

    String logEndOffset() {
        return endOffset == null ? ABSENT : String.valueOf(endOffset);
    }

    String lag() {
        return committed == null || endOffset == null ? ABSENT : String.valueOf(endOffset - committed.offset());
    }

    String consumerId() {
        return member == null ? ABSENT : member.consumerId();
    }

    String host() {
        return member == null ? ABSENT : member.host();
    }

    String clientId() {
        return member == null ? ABSENT : member.clientId();
    }
}
