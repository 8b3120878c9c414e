package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.GroupFacts;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeShareGroupsOptions;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Collects the members and offsets of consumer, streams and share groups. */
record GroupFactSource(Admin admin, HedgedAdminCalls calls) {
    private static final int MAX_GROUPS = 1_000;
    private static final String WHAT = "consumer groups (Describe on them)";
    private static final Set<String> CONSUMING_PROTOCOLS = Set.of("", "consumer", "share", "streams");
    private static final Set<GroupState> REBALANCING = Set.of(
            GroupState.PREPARING_REBALANCE,
            GroupState.COMPLETING_REBALANCE,
            GroupState.ASSIGNING,
            GroupState.RECONCILING);

    List<String> names(boolean withEmpty) {
        List<String> names = calls
                .one(
                        WHAT,
                        ms -> admin.listGroups(new ListGroupsOptions().timeoutMs(ms))
                                .all())
                .orElse(List.of())
                .stream()
                .filter(group -> CONSUMING_PROTOCOLS.contains(group.protocol()))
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

    /** Each type of group has its own API, which does not find the groups of other types. */
    Map<String, GroupFacts> describe(Collection<String> names) {
        Set<String> left = new HashSet<>(names);
        Map<String, ConsumerGroupDescription> consumers = describe(
                left,
                (keys, ms) -> admin.describeConsumerGroups(keys, new DescribeConsumerGroupsOptions().timeoutMs(ms))
                        .describedGroups()::get);
        consumers.values().removeIf(group -> group.groupState() == GroupState.DEAD && left.add(group.groupId()));
        Map<String, ShareGroupDescription> shares = describe(
                left,
                (keys, ms) -> admin.describeShareGroups(keys, new DescribeShareGroupsOptions().timeoutMs(ms))
                        .describedGroups()::get);
        Map<String, StreamsGroupDescription> streams = describe(
                left,
                (keys, ms) -> admin.describeStreamsGroups(keys, new DescribeStreamsGroupsOptions().timeoutMs(ms))
                        .describedGroups()::get);
        Map<String, GroupFacts> groups = shareGroups(shares);
        committed(Stream.concat(consumers.keySet().stream(), streams.keySet().stream())
                        .toList())
                .forEach((name, offsets) -> groups.put(
                        name,
                        consumers.containsKey(name)
                                ? consumerGroup(consumers.get(name), offsets)
                                : streamsGroup(Objects.requireNonNull(streams.get(name)), offsets)));
        return groups;
    }

    /** Leaves in {@code names} only the groups that this API does not know. */
    private <D> Map<String, D> describe(Set<String> names, HedgedAdminCalls.Call<String, D> call) {
        HedgedAdminCalls.Results<String, D> results = calls.attempt(names, call);
        names.removeAll(results.values().keySet());
        results.failures().forEach((name, failure) -> {
            if (!(failure instanceof GroupIdNotFoundException || failure instanceof UnsupportedVersionException)) {
                names.remove(name);
                calls.recordMissing(WHAT, failure);
            }
        });
        return results.values();
    }

    private Map<String, Map<TopicPartition, Long>> committed(Collection<String> names) {
        var offsets = calls.each(
                WHAT,
                names,
                (keys, ms) -> admin.listConsumerGroupOffsets(
                        keys.stream().collect(Collectors.toMap(key -> key, _ -> new ListConsumerGroupOffsetsSpec())),
                        new ListConsumerGroupOffsetsOptions().timeoutMs(ms))::partitionsToOffsetAndMetadata);
        Map<String, Map<TopicPartition, Long>> committed = new HashMap<>();
        offsets.forEach((name, all) -> committed.put(
                name,
                all.entrySet().stream()
                        .filter(one -> one.getValue() != null)
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, one -> one.getValue().offset()))));
        return committed;
    }

    private static GroupFacts consumerGroup(ConsumerGroupDescription group, Map<TopicPartition, Long> committed) {
        return new GroupFacts(
                group.groupId(),
                REBALANCING.contains(group.groupState()),
                sorted(group.members().stream()
                        .map(member ->
                                member(member, group.targetAssignmentEpoch().orElse(0)))),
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

    private GroupFacts streamsGroup(StreamsGroupDescription group, Map<TopicPartition, Long> committed) {
        boolean notReady = group.groupState() == GroupState.NOT_READY;
        List<String> sources = group.subtopologies().stream()
                .flatMap(part -> part.sourceTopics().stream())
                .toList();
        return new GroupFacts(
                group.groupId(),
                GroupFacts.Type.STREAMS,
                REBALANCING.contains(group.groupState()),
                sorted(group.members().stream()
                        .map(member -> new GroupFacts.Member(
                                member.memberId(),
                                member.clientId(),
                                host(member.clientHost()),
                                inputs(group, member),
                                member.memberEpoch() < group.targetAssignmentEpoch()))),
                committed,
                notReady,
                notReady ? new TopicFactSource(admin, calls).absent(sources) : List.of());
    }

    /** The input partitions of the member's active tasks. */
    private static Set<TopicPartition> inputs(StreamsGroupDescription group, StreamsGroupMemberDescription member) {
        Set<TopicPartition> inputs = new HashSet<>();
        for (var tasks : member.assignment().activeTasks()) {
            group.subtopologies().stream()
                    .filter(part -> part.subtopologyId().equals(tasks.subtopologyId()))
                    .flatMap(part -> Stream.concat(
                            part.sourceTopics().stream(), part.repartitionSourceTopics().keySet().stream()))
                    .forEach(
                            topic -> tasks.partitions().forEach(index -> inputs.add(new TopicPartition(topic, index))));
        }
        return inputs;
    }

    private Map<String, GroupFacts> shareGroups(Map<String, ShareGroupDescription> described) {
        var offsets = calls.each(
                WHAT,
                described.keySet(),
                (keys, ms) -> admin.listShareGroupOffsets(
                        keys.stream().collect(Collectors.toMap(key -> key, _ -> new ListShareGroupOffsetsSpec())),
                        new ListShareGroupOffsetsOptions().timeoutMs(ms))::partitionsToOffsetInfo);
        Map<String, String> deadLetterTopics = deadLetterTopics(offsets.keySet());
        List<String> absent = new TopicFactSource(admin, calls).absent(deadLetterTopics.values());
        Map<String, GroupFacts> groups = new HashMap<>();
        offsets.forEach((name, starts) -> groups.put(
                name,
                new GroupFacts(
                        name,
                        GroupFacts.Type.SHARE,
                        false,
                        sorted(Objects.requireNonNull(described.get(name)).members().stream()
                                .map(member -> new GroupFacts.Member(
                                        member.consumerId(),
                                        member.clientId(),
                                        host(member.host()),
                                        member.assignment().topicPartitions(),
                                        false))),
                        starts.entrySet().stream()
                                .filter(one ->
                                        one.getValue() != null && one.getValue().startOffset() >= 0)
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey, one -> one.getValue().startOffset())),
                        false,
                        absent.stream()
                                .filter(topic -> topic.equals(deadLetterTopics.get(name)))
                                .toList())));
        return groups;
    }

    /** Failures are ignored: the brokers' reports show a dead-letter topic that blocks a group. */
    private Map<String, String> deadLetterTopics(Set<String> groups) {
        Map<String, String> topics = new HashMap<>();
        calls.attempt(
                        groups.stream()
                                .map(name -> new ConfigResource(ConfigResource.Type.GROUP, name))
                                .toList(),
                        (keys, ms) -> admin.describeConfigs(keys, new DescribeConfigsOptions().timeoutMs(ms))
                                .values()::get)
                .values()
                .forEach((group, config) -> Optional.ofNullable(config.get("errors.deadletterqueue.topic.name"))
                        .map(ConfigEntry::value)
                        .filter(topic -> !topic.isBlank())
                        .ifPresent(topic -> topics.put(group.name(), topic.strip())));
        return topics;
    }

    private static List<GroupFacts.Member> sorted(Stream<GroupFacts.Member> members) {
        return members.sorted(Comparator.comparing(GroupFacts.Member::id)).toList();
    }

    static String host(String reported) {
        return reported.replaceFirst("^/", "");
    }
}
