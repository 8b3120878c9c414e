package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/** Two share consumers (KIP-932), and the administration of their start offsets. */
final class ShareGroupCalls {
    /** Apache Kafka loads a share partition during its first fetch, and returns nothing if that takes too long. */
    private static final int FIRST_FETCH_WAIT_MS = 1_000;

    private static final int FETCH_WAIT_MS = 100;

    /** A share session with one partition at a time: with several, the response depends on which is ready first. */
    private static final class ShareSession {
        int epoch;
        Struct partition = struct();
        List<Struct> acquired = List.of();
    }

    private final Session session;
    private final Topics topics;
    private final List<GroupMember> members;
    private final Map<GroupMember, ShareSession> shareSessions = new HashMap<>();
    private final Set<Struct> loaded = new HashSet<>();

    ShareGroupCalls(Session session, GroupCalls groups) {
        this.session = session;
        this.topics = session.topics();
        this.members =
                List.of(groups.newMember("share-0", "share-0", null), groups.newMember("share-1", "share-1", null));
    }

    void configure(Dice dice) {
        session.sendChange(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                1,
                struct(
                        "resources",
                        struct(
                                "resourceType",
                                ConfigCalls.GROUP,
                                "resourceName",
                                session.group(),
                                "configs",
                                dice.some(() -> dice.oneIn(3)
                                        ? struct("name", "share.isolation.level", "value", "read_committed")
                                        : struct("name", "share.auto.offset.reset", "value", "earliest")))));
    }

    void heartbeat(Dice dice) {
        GroupMember member = dice.among(members);
        Struct body = identity(member)
                .with(
                        "memberEpoch",
                        member.joined ? member.epoch : 0,
                        "subscribedTopicNames",
                        !member.joined || dice.oneIn(4) ? topics.subscription(dice) : null);
        heartbeat(
                member,
                dice.mostly(
                        body,
                        body.with("groupId", ""),
                        body.with("memberId", ""),
                        body.with("rackId", ""),
                        body.with("memberEpoch", 1000),
                        body.with("memberEpoch", -2),
                        body.with("subscribedTopicNames", List.of())));
    }

    void leave(Dice dice) {
        for (GroupMember member : dice.oneIn(2) ? members : List.of(dice.among(members))) {
            heartbeat(member, identity(member).with("memberEpoch", -1));
        }
    }

    private void heartbeat(GroupMember member, Struct body) {
        session.send(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, body, response -> {
            if (response.succeeded()) {
                member.onHeartbeat(response);
            }
        });
        session.flush();
        Session.await("the assignment of all share partitions", this::isFullyAssigned);
    }

    /** Apache Kafka assigns a partition some heartbeats later, once it has initialized its state. */
    private boolean isFullyAssigned() {
        for (GroupMember member : members) {
            if (member.joined) {
                member.onHeartbeat(session.probe(
                        ApiKeys.SHARE_GROUP_HEARTBEAT, identity(member).with("memberEpoch", member.epoch)));
            }
        }
        Struct group = session.probe(ApiKeys.SHARE_GROUP_DESCRIBE, struct("groupIds", session.group()))
                .first("groups");
        for (Struct described : group.all("members")) {
            members.stream()
                    .filter(it -> it.id.equals(described.text("memberId")))
                    .forEach(it -> it.subscription = described.values("subscribedTopicNames").stream()
                            .map(String::valueOf)
                            .sorted()
                            .toList());
        }
        return group.values("members.subscribedTopicNames").stream()
                .map(String::valueOf)
                .allMatch(topic -> topics.partitionCount(topic)
                        == group.all("members.assignment.topicPartitions").stream()
                                .filter(it -> topics.id(topic).equals(it.get("topicId")))
                                .flatMap(it -> it.values("partitions").stream())
                                .distinct()
                                .count());
    }

    void fetch(Dice dice) {
        GroupMember member = members.get(dice.oneOf(0, 0, 1));
        heartbeat(
                member,
                identity(member)
                        .with(
                                "memberEpoch",
                                member.joined ? member.epoch : 0,
                                "subscribedTopicNames",
                                member.joined ? null : topics.primary()));
        if (!member.joined || member.subscription.isEmpty()) {
            return;
        }
        String topic = dice.among(member.subscription);
        Struct partition = struct("topicId", topics.id(topic), "partitions", topics.partition(dice, topic));
        ShareSession share = shareSessions.computeIfAbsent(member, _ -> new ShareSession());
        boolean same = partition.equals(share.partition);
        Struct body = identity(member)
                .with(
                        "shareSessionEpoch",
                        dice.mostly(share.epoch, share.epoch + 5),
                        "maxWaitMs",
                        loaded.contains(partition) ? FETCH_WAIT_MS : FIRST_FETCH_WAIT_MS,
                        "minBytes",
                        dice.orExtreme(1),
                        "maxBytes",
                        dice.orExtreme(1 << 20),
                        "maxRecords",
                        dice.orExtreme(dice.oneOf(500, 500, 2)),
                        "batchSize",
                        dice.orExtreme(500),
                        "shareAcquireMode",
                        dice.below(2),
                        "forgottenTopicsData",
                        same || share.epoch == 0 ? List.of() : share.partition,
                        // A released record would race with the fetch that releases it.
                        "topics",
                        entry(
                                partition,
                                same && dice.oneIn(2) ? acknowledgements(dice, share, dice.oneOf(1, 3)) : List.of()));
        Struct response = call(member, new Request(ApiKeys.SHARE_FETCH, dice.version(ApiKeys.SHARE_FETCH), body));
        if (response.succeeded()) {
            loaded.add(partition);
            share.epoch++;
            share.partition = partition;
            share.acquired = mergeAdjacent(response.all("responses.partitions.acquiredRecords"));
        }
    }

    private static List<Struct> mergeAdjacent(List<Struct> ranges) {
        List<Struct> merged = new ArrayList<>();
        for (Struct range : ranges) {
            boolean adjacent =
                    !merged.isEmpty() && merged.getLast().number("lastOffset") + 1 == range.number("firstOffset");
            merged.add(adjacent ? merged.removeLast().with("lastOffset", range.get("lastOffset")) : range);
        }
        return merged;
    }

    void acknowledge(Dice dice) {
        session.flush();
        GroupMember member = members.get(dice.oneOf(0, 0, 1));
        ShareSession share = shareSessions.computeIfAbsent(member, _ -> new ShareSession());
        Struct body = identity(member)
                .with(
                        "shareSessionEpoch",
                        dice.mostly(share.epoch, 0, share.epoch + 5),
                        "topics",
                        share.acquired.isEmpty()
                                ? List.of()
                                : entry(
                                        share.partition,
                                        acknowledgements(dice, share, dice.mostly(dice.oneOf(1, 2, 2, 3), 0, 9))));
        if (call(member, new Request(ApiKeys.SHARE_ACKNOWLEDGE, dice.version(ApiKeys.SHARE_ACKNOWLEDGE), body))
                .succeeded()) {
            share.epoch++;
        }
    }

    /** @param type 0 is a gap, 1 accepts, 2 releases and 3 rejects */
    private static List<Struct> acknowledgements(Dice dice, ShareSession share, int type) {
        return share.acquired.stream()
                .map(range -> struct(
                        "firstOffset",
                        range.get("firstOffset"),
                        "lastOffset",
                        range.get(dice.oneIn(4) ? "firstOffset" : "lastOffset"),
                        "acknowledgeTypes",
                        type))
                .toList();
    }

    private static Struct entry(Struct partition, List<Struct> acknowledgements) {
        return partition.with(
                "partitions",
                struct("partitionIndex", partition.get("partitions"), "acknowledgementBatches", acknowledgements));
    }

    private Struct call(GroupMember member, Request request) {
        Struct response = session.connection(member.clientId).call(request);
        // Gives undelivered records another signature than an omitted empty partition.
        session.record(
                request,
                response.with(
                        "acquiredAny",
                        !response.all("responses.partitions.acquiredRecords").isEmpty()));
        return response;
    }

    void startOffsets(Dice dice) {
        Struct group = struct("groupId", session.anyGroup(dice));
        switch (dice.below(4)) {
            case 0 ->
                session.send(
                        ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                        dice,
                        group.with("topics", topics.each(dice, name -> struct("topicName", name))));
            case 1 ->
                session.send(
                        ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                        dice,
                        group.with(
                                "topics",
                                topics.each(
                                        dice,
                                        name -> struct(
                                                "topicName",
                                                name,
                                                "partitions",
                                                topics.partitions(
                                                        dice,
                                                        name,
                                                        index -> struct("partitionIndex", index, "startOffset", 0))))));
            default ->
                session.send(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        dice,
                        struct(
                                "groups",
                                group.with(
                                        "topics",
                                        dice.oneIn(2)
                                                ? null
                                                : topics.each(
                                                        dice,
                                                        name -> struct(
                                                                "topicName",
                                                                name,
                                                                "partitions",
                                                                topics.partitions(dice, name))))));
        }
    }

    private Struct identity(GroupMember member) {
        return struct("groupId", session.group(), "memberId", member.id);
    }
}
