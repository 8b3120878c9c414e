package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/** A static and a dynamic member of the consumer protocol (KIP-848). */
final class ConsumerGroupCalls {
    private final Session session;
    private final List<GroupMember> members;

    ConsumerGroupCalls(Session session, GroupCalls groups) {
        this.session = session;
        // A tilde sorts after every id that a server generates, which fixes the order for the range assignor.
        this.members = List.of(
                groups.newMember("client", "~consumer-0", "instance-1"),
                groups.newMember("client", "~consumer-1", null));
    }

    void heartbeat(Dice dice) {
        GroupMember member = dice.among(members);
        Struct body = identity(member);
        if (member.joined == dice.rarely()) {
            boolean restarts = member.instanceId != null && dice.oneIn(2);
            body = body.with(
                    "memberId",
                    restarts ? "~consumer-0." + dice.below(100) : member.id,
                    "memberEpoch",
                    0,
                    "rebalanceTimeoutMs",
                    dice.mostly(300_000, Integer.MAX_VALUE),
                    "subscribedTopicNames",
                    session.topics().subscription(dice),
                    "topicPartitions",
                    List.of());
        } else {
            body = body.with(
                    "memberEpoch",
                    member.anyEpoch(dice),
                    "rebalanceTimeoutMs",
                    dice.oneOf(-1, 300_000),
                    "subscribedTopicNames",
                    dice.oneIn(4) ? session.topics().subscription(dice) : null,
                    "topicPartitions",
                    dice.oneIn(4) ? null : member.owned);
        }
        send(
                dice,
                member,
                dice.mostly(
                        body,
                        body.with("groupId", ""),
                        body.with("instanceId", ""),
                        body.with("rackId", ""),
                        body.with("rackId", "rack"),
                        body.with("serverAssignor", "none"),
                        body.with("serverAssignor", "range"),
                        body.with("rebalanceTimeoutMs", -1),
                        body.with("subscribedTopicNames", List.of()),
                        body.with("subscribedTopicRegex", "("),
                        body.with("memberEpoch", -3)));
    }

    void leave(Dice dice) {
        GroupMember member = dice.among(members);
        send(
                dice,
                member,
                identity(member)
                        .with(
                                "memberEpoch",
                                dice.oneOf(-1, -1, -2),
                                "memberId",
                                dice.mostly(member.id, "unknown", "")));
    }

    private Struct identity(GroupMember member) {
        return struct("groupId", session.group(), "memberId", member.id, "instanceId", member.instanceId);
    }

    private void send(Dice dice, GroupMember member, Struct body) {
        session.send(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT, dice.version(ApiKeys.CONSUMER_GROUP_HEARTBEAT), body, response -> {
                    member.onHeartbeat(response);
                    if (response.get("assignment") != null) {
                        member.id = response.text("memberId");
                        member.owned = response.all("assignment.topicPartitions");
                    }
                });
    }
}
