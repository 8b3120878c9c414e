package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.GroupFacts;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/** Collects the members and committed offsets of consumer groups. */
record GroupFactSource(Admin admin, HedgedAdminCalls calls) {
    private static final int MAX_GROUPS = 1_000;
    private static final String WHAT = "consumer groups (Describe on them)";
    private static final Set<GroupState> REBALANCING = Set.of(
            GroupState.PREPARING_REBALANCE,
            GroupState.COMPLETING_REBALANCE,
            GroupState.ASSIGNING,
            GroupState.RECONCILING);

    List<String> names(boolean withEmpty) {
        List<String> names = calls
                .one(
                        WHAT,
                        ms -> admin.listGroups(
                                        ListGroupsOptions.forConsumerGroups().timeoutMs(ms))
                                .all())
                .orElse(List.of())
                .stream()
                .filter(group -> withEmpty || !group.groupState().equals(Optional.of(GroupState.EMPTY)))
                .map(GroupListing::groupId)
                .sorted()
                .toList();
        if (names.size() > MAX_GROUPS) {
            calls.recordMissing(
                    "groups from " + names.get(MAX_GROUPS) + " on",
                    "one diagnosis covers at most " + MAX_GROUPS + " groups");
        }
        return names.stream().limit(MAX_GROUPS).toList();
    }

    Map<String, GroupFacts> describe(Collection<String> names) {
        Map<String, ConsumerGroupDescription> described = calls.each(
                WHAT,
                names,
                (keys, ms) -> admin.describeConsumerGroups(keys, new DescribeConsumerGroupsOptions().timeoutMs(ms))
                        .describedGroups()::get);
        described.values().removeIf(group -> group.groupState() == GroupState.DEAD);
        Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets = calls.each(
                WHAT,
                described.keySet(),
                (keys, ms) -> admin.listConsumerGroupOffsets(
                        keys.stream().collect(Collectors.toMap(key -> key, _ -> new ListConsumerGroupOffsetsSpec())),
                        new ListConsumerGroupOffsetsOptions().timeoutMs(ms))::partitionsToOffsetAndMetadata);
        Map<String, GroupFacts> groups = new HashMap<>();
        offsets.forEach(
                (name, committed) -> groups.put(name, group(Objects.requireNonNull(described.get(name)), committed)));
        return groups;
    }

    private static GroupFacts group(ConsumerGroupDescription group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, Long> committed = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            if (offset != null) {
                committed.put(partition, offset.offset());
            }
        });
        return new GroupFacts(
                group.groupId(),
                REBALANCING.contains(group.groupState()),
                group.members().stream()
                        .map(member ->
                                member(member, group.targetAssignmentEpoch().orElse(0)))
                        .sorted(Comparator.comparing(GroupFacts.Member::id))
                        .toList(),
                committed);
    }

    /**
     * Partitions that a member was told to revoke are no longer listed as its own; only its epoch shows that it still
     * holds them.
     */
    private static GroupFacts.Member member(MemberDescription member, int targetEpoch) {
        return new GroupFacts.Member(
                member.consumerId(),
                member.clientId(),
                host(member.host()),
                member.assignment().topicPartitions(),
                member.memberEpoch().orElse(targetEpoch) < targetEpoch);
    }

    static String host(String reported) {
        return reported.replaceFirst("^/", "");
    }
}
