package io.odradek.tools.groups;

import static io.odradek.tools.groups.TableBuilder.NAME;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** The tables of {@code kafka-share-groups}. Pure. */
record ShareGroupText(ShareGroupDescription group, boolean verbose) {
    List<String> offsets(Map<TopicPartition, Optional<SharePartitionOffsetInfo>> offsets) {
        return partitions(group.groupId(), offsets)
                .columnIf(
                        verbose,
                        "LEADER-EPOCH",
                        13,
                        row -> row.getValue().flatMap(SharePartitionOffsetInfo::leaderEpoch))
                .column("START-OFFSET", 13, row -> row.getValue().map(SharePartitionOffsetInfo::startOffset))
                .last("LAG", row -> row.getValue().flatMap(SharePartitionOffsetInfo::lag));
    }

    static List<String> plan(String group, Map<TopicPartition, Long> plan) {
        return plan.isEmpty() ? List.of() : partitions(group, plan).last("NEW-OFFSET", Map.Entry::getValue);
    }

    private static <V> TableBuilder<Map.Entry<TopicPartition, V>> partitions(
            String group, Map<TopicPartition, V> values) {
        return new TableBuilder<>(values.entrySet())
                .column("GROUP", NAME, _ -> group)
                .column("TOPIC", NAME, row -> row.getKey().topic())
                .column("PARTITION", 10, row -> row.getKey().partition());
    }

    List<String> members() {
        return new TableBuilder<>(group.members().stream()
                        .sorted(Comparator.comparing(ShareMemberDescription::consumerId))
                        .toList())
                .column("GROUP", NAME, _ -> group.groupId())
                .column("CONSUMER-ID", NAME, ShareMemberDescription::consumerId)
                .column("HOST", NAME, ShareMemberDescription::host)
                .column("CLIENT-ID", NAME, ShareMemberDescription::clientId)
                .column(
                        "#PARTITIONS",
                        12,
                        member -> member.assignment().topicPartitions().size())
                .columnIf(verbose, "MEMBER-EPOCH", 13, ShareMemberDescription::memberEpoch)
                .last("ASSIGNMENT", member -> assignment(member.assignment().topicPartitions()));
    }

    /** As in {@code a:0,1;b:2}. */
    private static String assignment(Set<TopicPartition> partitions) {
        return partitions.stream()
                .sorted(PartitionProgress.BY_NAME)
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.mapping(p -> String.valueOf(p.partition()), Collectors.joining(","))))
                .entrySet()
                .stream()
                .map(topic -> topic.getKey() + ":" + topic.getValue())
                .collect(Collectors.joining(";"));
    }

    List<String> state() {
        Node node = group.coordinator();
        return new TableBuilder<>(List.of(group))
                .column("GROUP", NAME, ShareGroupDescription::groupId)
                .column("COORDINATOR (ID)", 25, _ -> "%s:%d  (%d)".formatted(node.host(), node.port(), node.id()))
                .column("STATE", NAME, ShareGroupDescription::groupState)
                .columnIf(verbose, "GROUP-EPOCH", 12, ShareGroupDescription::groupEpoch)
                .columnIf(verbose, "ASSIGNMENT-EPOCH", 17, ShareGroupDescription::targetAssignmentEpoch)
                .last("#MEMBERS", _ -> group.members().size());
    }
}
