package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Offset and admin requests for groups of every type. */
final class GroupCalls {
    private final Session session;
    private final Topics topics;
    private final List<GroupMember> members = new ArrayList<>();

    GroupCalls(Session session) {
        this.session = session;
        this.topics = session.topics();
    }

    GroupMember newMember(String clientId, String id, @Nullable String instanceId) {
        members.add(new GroupMember(clientId, id, instanceId));
        return members.getLast();
    }

    /** A present or former member, or empty for an admin client. */
    private Optional<GroupMember> sender(Dice dice) {
        List<GroupMember> known = members.stream().filter(it -> it.epoch > 0).toList();
        return known.isEmpty() || dice.oneIn(4) ? Optional.empty() : Optional.of(dice.among(known));
    }

    Struct commitRequest(Dice dice) {
        Struct body = struct(
                "groupId",
                session.anyGroup(dice),
                "topics",
                topics.each(
                        dice,
                        name -> struct(
                                "name",
                                name,
                                "topicId",
                                topics.id(name),
                                "partitions",
                                topics.partitions(
                                        dice,
                                        name,
                                        index -> struct(
                                                "partitionIndex",
                                                index,
                                                "committedOffset",
                                                dice.below(20) - 1,
                                                "committedLeaderEpoch",
                                                dice.below(3) - 1,
                                                "committedMetadata",
                                                dice.rarely()
                                                        ? null
                                                        : dice.mostly(
                                                                "note",
                                                                "",
                                                                "x".repeat(Servers.OFFSET_METADATA_BYTES + 1)))))));
        return sender(dice)
                .map(it -> body.with(
                        "memberId",
                        it.id,
                        "groupInstanceId",
                        it.instanceId,
                        "generationIdOrMemberEpoch",
                        it.anyEpoch(dice)))
                .orElseGet(() -> body.with(
                        "memberId", dice.mostly("", "unknown"), "generationIdOrMemberEpoch", dice.mostly(-1, 0, 1)));
    }

    void commit(Dice dice) {
        session.send(ApiKeys.OFFSET_COMMIT, dice, commitRequest(dice));
    }

    void fetchOffsets(Dice dice) {
        int version = dice.version(ApiKeys.OFFSET_FETCH);
        List<Struct> wanted = topics.each(dice, name -> {
            Struct topic = struct("name", name, "partitionIndexes", topics.partitions(dice, name));
            return version >= 8 ? topic.with("topicId", topics.id(name)) : topic;
        });
        Struct group =
                struct("groupId", session.anyGroup(dice), "topics", version >= 2 && dice.oneIn(2) ? null : wanted);
        session.send(
                ApiKeys.OFFSET_FETCH,
                version,
                group.with(
                        "requireStable",
                        dice.oneIn(2),
                        "groups",
                        sender(dice)
                                .map(it -> group.with("memberId", it.id, "memberEpoch", it.anyEpoch(dice)))
                                .orElse(group)),
                _ -> {});
    }

    void deleteOffsets(Dice dice) {
        session.send(
                ApiKeys.OFFSET_DELETE,
                dice,
                struct(
                        "groupId",
                        groupId(dice),
                        "topics",
                        topics.each(
                                dice,
                                name -> struct(
                                        "name",
                                        name,
                                        "partitions",
                                        topics.partitions(dice, name, index -> struct("partitionIndex", index))))));
    }

    void delete(Dice dice) {
        session.send(ApiKeys.DELETE_GROUPS, dice, struct("groupsNames", dice.some(() -> groupId(dice))));
    }

    void describe(ApiKeys api, Dice dice) {
        session.send(
                api,
                dice,
                struct(
                        api == ApiKeys.DESCRIBE_GROUPS ? "groups" : "groupIds",
                        dice.some(() -> groupId(dice)),
                        "includeAuthorizedOperations",
                        dice.oneIn(3)));
    }

    void inspect(Dice dice) {
        switch (dice.below(3)) {
            case 0 ->
                describe(
                        dice.oneOf(
                                ApiKeys.DESCRIBE_GROUPS,
                                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                                ApiKeys.SHARE_GROUP_DESCRIBE,
                                ApiKeys.STREAMS_GROUP_DESCRIBE),
                        dice);
            case 1 ->
                session.send(
                        ApiKeys.FIND_COORDINATOR,
                        dice,
                        struct(
                                "key",
                                groupId(dice),
                                "keyType",
                                dice.mostly(dice.below(2), 2, 9),
                                "coordinatorKeys",
                                dice.some(() -> groupId(dice))));
            default ->
                session.send(
                        ApiKeys.LIST_GROUPS,
                        dice,
                        struct(
                                "statesFilter",
                                dice.oneIn(3)
                                        ? dice.some(
                                                () -> dice.oneOf("Stable", "EMPTY", " empty ", "Reconciling", "none"))
                                        : List.of(),
                                "typesFilter",
                                dice.oneIn(3)
                                        ? dice.some(() -> dice.oneOf("classic", "Consumer", "SHARE", "streams", "none"))
                                        : List.of()));
        }
    }

    private String groupId(Dice dice) {
        return dice.mostly(session.anyGroup(dice), "");
    }
}
