package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** A static and a dynamic member of a streams group (KIP-1071), each in its own process. */
final class StreamsGroupCalls {
    private static final byte MISSING_INTERNAL_TOPICS = 3;

    private final Session session;
    private final Topics topics;
    private final List<GroupMember> members;
    private @Nullable Struct subtopology;

    StreamsGroupCalls(Session session, GroupCalls groups) {
        this.session = session;
        this.topics = session.topics();
        this.members = List.of(
                groups.newMember("client", "streams-0", "instance-2"), groups.newMember("client", "streams-1", null));
    }

    void heartbeat(Dice dice) {
        GroupMember member = dice.among(members);
        Struct body = identity(member).with("memberEpoch", member.anyEpoch(dice));
        if (member.joined == dice.rarely()) {
            body = owning(body, List.of())
                    .with(
                            "memberEpoch",
                            0,
                            "rebalanceTimeoutMs",
                            300_000,
                            "processId",
                            dice.rarely() ? null : "process-" + member.id,
                            "clientTags",
                            List.of(),
                            "topology",
                            topology(new Dice(dice.seed())));
        } else if (!dice.oneIn(4)) {
            body = owning(body, member.owned);
        }
        send(
                dice,
                member,
                dice.mostly(
                        body,
                        body.with("groupId", ""),
                        body.with("memberId", ""),
                        body.with("instanceId", ""),
                        body.with("rackId", ""),
                        body.with("rackId", "rack"),
                        body.with("rebalanceTimeoutMs", -1),
                        body.with("standbyTasks", null),
                        body.with("topology", null),
                        body.with("shutdownApplication", true),
                        body.with("memberEpoch", -3)));
    }

    private Struct topology(Dice dice) {
        if (subtopology == null) {
            subtopology = struct(
                    "subtopologyId",
                    "0",
                    "sourceTopics",
                    topics.subscription(dice),
                    "stateChangelogTopics",
                    dice.oneIn(3) ? struct("name", topics.changelog()) : List.of());
        }
        return struct(
                "subtopologies",
                dice.mostly(
                        subtopology,
                        subtopology.with("sourceTopicRegex", ".*"),
                        subtopology.with("sourceTopics", "not legal"),
                        subtopology.with("sourceTopics", topics.any(dice)),
                        subtopology.with("stateChangelogTopics", struct("name", topics.changelog(), "partitions", 2))));
    }

    private static Struct owning(Struct body, List<Struct> tasks) {
        return body.with("activeTasks", tasks, "standbyTasks", List.of(), "warmupTasks", List.of());
    }

    void leave(Dice dice) {
        GroupMember member = dice.among(members);
        send(
                dice,
                member,
                identity(member)
                        .with("memberEpoch", dice.oneOf(-1, -1, -2), "memberId", dice.mostly(member.id, "unknown")));
    }

    private Struct identity(GroupMember member) {
        return struct("groupId", session.group(), "memberId", member.id, "instanceId", member.instanceId);
    }

    /** Ends the pipeline, because both servers create internal topics after they have responded. */
    private void send(Dice dice, GroupMember member, Struct body) {
        session.send(ApiKeys.STREAMS_GROUP_HEARTBEAT, dice.version(ApiKeys.STREAMS_GROUP_HEARTBEAT), body, response -> {
            member.onHeartbeat(response);
            if (response.get("activeTasks") != null) {
                member.owned = response.all("activeTasks");
            }
            if (response.values("status.statusCode").contains(MISSING_INTERNAL_TOPICS)) {
                session.awaitMetadata();
            }
        });
        session.flush();
    }
}
