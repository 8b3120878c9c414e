package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * A static and a dynamic member of the classic protocol. JoinGroup and SyncGroup wait for the other member, so each
 * member has its own connection, and a step that starts a rebalance also has the other member take part.
 */
final class ClassicGroupCalls {
    private final Session session;
    private final Topics topics;
    private final List<GroupMember> members;
    private final Map<GroupMember, Request> lastJoins = new HashMap<>();
    private String leader = "";

    ClassicGroupCalls(Session session, GroupCalls groups) {
        this.session = session;
        this.topics = session.topics();
        this.members =
                List.of(groups.newMember("classic-0", "", "instance-0"), groups.newMember("classic-1", "", null));
    }

    void join(Dice dice) {
        session.flush();
        GroupMember member = dice.among(members);
        rejoin(waitedFor(describe()));
        if (member.subscription.isEmpty() || dice.oneIn(4)) {
            member.subscription = topics.subscription(dice);
        }
        List<TopicPartition> owned = dice.oneIn(2)
                ? List.of()
                : member.owned.stream()
                        .map(it -> new TopicPartition(it.text("topic"), (int) it.number("partition")))
                        .sorted(Comparator.comparing(TopicPartition::toString))
                        .toList();
        byte[] metadata = EmbeddedProtocol.subscription(member.subscription, owned, dice.mostly(3, 0, 1));
        List<String> protocols =
                dice.mostly(List.of("range"), List.of("range", "sticky"), List.of("sticky"), List.of());
        boolean restarts = member.instanceId != null && dice.oneIn(3);
        Struct body = identity(member)
                .with(
                        "memberId",
                        restarts ? "" : member.id,
                        "sessionTimeoutMs",
                        dice.oneIn(20) ? dice.oneOf(0, 1, 1_800_000, 1_800_001) : 300_000,
                        "rebalanceTimeoutMs",
                        dice.mostly(300_000, Integer.MAX_VALUE),
                        "protocolType",
                        dice.mostly("consumer", "connect", ""),
                        "protocols",
                        protocols.stream()
                                .map(name -> struct("name", name, "metadata", metadata))
                                .toList());
        join(member, new Request(ApiKeys.JOIN_GROUP, dice.version(member.instanceId == null ? 0 : 5, 9), body));
        if (!dice.oneIn(3)) {
            sync(dice, member);
        }
    }

    private void join(GroupMember member, Request request) {
        StructConnection connection = session.connection(member.clientId);
        GroupMember other = other(member);
        connection.write(List.of(request));
        Session.await(
                "a rebalance",
                () -> connection.hasResponse() || waitedFor(describe()).contains(other));
        if (waitedFor(describe()).contains(other)) {
            session.send(ApiKeys.HEARTBEAT, 4, identity(other).with("generationId", other.epoch), _ -> {});
            session.flush();
            rejoin(List.of(other));
        }
        Struct response = connection.read(request);
        onJoin(member, request, response);
        if (response.hasError(Errors.MEMBER_ID_REQUIRED)) {
            join(member, withMemberId(request, response.text("memberId")));
        }
    }

    private void rejoin(List<GroupMember> waitedFor) {
        Map<GroupMember, Request> joins = new LinkedHashMap<>();
        waitedFor.forEach(it -> joins.put(it, withMemberId(Objects.requireNonNull(lastJoins.get(it)), it.id)));
        joins.forEach((member, join) -> session.connection(member.clientId).write(List.of(join)));
        joins.forEach((member, join) ->
                onJoin(member, join, session.connection(member.clientId).read(join)));
    }

    private static Request withMemberId(Request join, String id) {
        return new Request(join.api(), join.version(), join.body().with("memberId", id));
    }

    private void onJoin(GroupMember member, Request request, Struct response) {
        session.record(request, response);
        if (response.succeeded()) {
            member.id = response.text("memberId");
            member.advanceTo(response.number("generationId"));
            leader = response.text("leader");
            lastJoins.put(member, request);
        } else if (response.hasError(Errors.UNKNOWN_MEMBER_ID) || response.hasError(Errors.FENCED_INSTANCE_ID)) {
            member.id = "";
        }
    }

    void sync(Dice dice) {
        session.flush();
        sync(dice, dice.among(members));
    }

    private void sync(Dice dice, GroupMember member) {
        GroupMember other = other(member);
        boolean waitsForLeader =
                other.id.equals(leader) && describe().text("groupState").equals("CompletingRebalance");
        var request = new Request(
                ApiKeys.SYNC_GROUP,
                dice.version(ApiKeys.SYNC_GROUP),
                syncRequest(dice, member)
                        .with(
                                "generationId",
                                member.anyEpoch(dice),
                                "protocolType",
                                dice.mostly("consumer", "connect"),
                                "protocolName",
                                dice.rarely() ? null : "range"));
        session.connection(member.clientId).write(List.of(request));
        if (waitsForLeader) {
            var ofLeader = new Request(ApiKeys.SYNC_GROUP, 4, syncRequest(dice, other));
            onSync(other, ofLeader, session.connection(other.clientId).call(ofLeader));
        }
        onSync(member, request, session.connection(member.clientId).read(request));
    }

    private Struct syncRequest(Dice dice, GroupMember sender) {
        List<Struct> assignments = new ArrayList<>();
        for (GroupMember member : members) {
            if (sender.id.equals(leader) && !member.id.isEmpty()) {
                var partitions = member.subscription.stream()
                        .map(topic -> new TopicPartition(topic, members.indexOf(member)))
                        .toList();
                byte[] assignment = EmbeddedProtocol.assignment(partitions, dice.oneOf(-1, -1, -1, 0, 4));
                assignments.add(struct(
                        "memberId", member.id, "assignment", dice.rarely() ? new byte[dice.oneOf(0, 3)] : assignment));
            }
        }
        return identity(sender).with("generationId", sender.epoch, "assignments", assignments);
    }

    private void onSync(GroupMember member, Request request, Struct response) {
        session.record(request, response);
        if (response.succeeded() && response.get("assignment") instanceof byte[] bytes) {
            member.owned = EmbeddedProtocol.readAssignment(bytes).all("partitions");
        }
    }

    void heartbeat(Dice dice) {
        GroupMember member = dice.among(members);
        session.send(
                ApiKeys.HEARTBEAT,
                dice,
                identity(member)
                        .with(
                                "groupId",
                                dice.mostly(session.group(), ""),
                                "memberId",
                                dice.mostly(member.id, "unknown"),
                                "generationId",
                                member.anyEpoch(dice)));
    }

    void leave(Dice dice) {
        List<GroupMember> leaving = dice.some(() -> dice.among(members));
        session.send(
                ApiKeys.LEAVE_GROUP,
                dice,
                struct(
                        "groupId",
                        dice.mostly(session.group(), ""),
                        "memberId",
                        leaving.getFirst().id,
                        "members",
                        leaving.stream()
                                .map(it -> struct(
                                        "memberId",
                                        dice.mostly(it.id, "", "unknown"),
                                        "groupInstanceId",
                                        it.instanceId))
                                .toList()));
    }

    private Struct identity(GroupMember member) {
        return struct("groupId", session.group(), "memberId", member.id, "groupInstanceId", member.instanceId);
    }

    private GroupMember other(GroupMember member) {
        return members.get(1 - members.indexOf(member));
    }

    private Struct describe() {
        return session.probe(ApiKeys.DESCRIBE_GROUPS, struct("groups", session.group()))
                .first("groups");
    }

    /** The members of a group that is preparing a rebalance. */
    private List<GroupMember> waitedFor(Struct group) {
        return members.stream()
                .filter(it -> group.text("groupState").equals("PreparingRebalance")
                        && group.values("members.memberId").contains(it.id))
                .toList();
    }
}
