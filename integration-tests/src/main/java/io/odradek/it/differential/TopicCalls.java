package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** Requests that create, change, describe and delete topics. */
record TopicCalls(Session session, Topics topics) {
    static final int TIMEOUT_MS = 15_000;

    void createPrimary(Dice dice) {
        session.sendChange(
                ApiKeys.CREATE_TOPICS,
                4,
                struct(
                        "topics",
                        struct(
                                "name",
                                topics.primary(),
                                "numPartitions",
                                2,
                                "replicationFactor",
                                1,
                                "configs",
                                dice.oneIn(3) ? dice.among(ConfigCalls.VALID_TOPIC_CONFIGS) : List.of())));
    }

    void create(Dice dice) {
        session.sendChange(
                ApiKeys.CREATE_TOPICS,
                dice.version(ApiKeys.CREATE_TOPICS),
                struct(
                        "topics",
                        dice.some(() -> newTopic(dice)),
                        "timeoutMs",
                        dice.orExtreme(TIMEOUT_MS),
                        "validateOnly",
                        dice.rarely()));
    }

    private Struct newTopic(Dice dice) {
        Struct topic = struct(
                "name",
                name(dice),
                "numPartitions",
                dice.mostly(2, -1, 0, -2),
                "replicationFactor",
                dice.mostly(1, -1, 0, 2),
                "configs",
                dice.oneIn(3) ? ConfigCalls.topicConfig(dice) : List.of());
        return !dice.oneIn(6)
                ? topic
                : topic.with(
                        "numPartitions",
                        dice.mostly(-1, 2),
                        "replicationFactor",
                        dice.mostly(-1, 1),
                        "assignments",
                        List.of(
                                struct("partitionIndex", 0, "brokerIds", 1),
                                struct("partitionIndex", dice.mostly(1, 0, 2), "brokerIds", replicas(dice))));
    }

    private static List<Integer> replicas(Dice dice) {
        return dice.oneIn(3) ? dice.oneOf(List.of(), List.of(1, 1), List.of(9)) : List.of(1);
    }

    private String name(Dice dice) {
        return dice.mostly(topics.any(dice), "", "..", "not legal");
    }

    void delete(Dice dice) {
        List<String> names = dice.some(() -> name(dice));
        boolean byId = dice.oneIn(2);
        session.sendChange(
                ApiKeys.DELETE_TOPICS,
                dice.version(ApiKeys.DELETE_TOPICS),
                struct(
                        "topicNames",
                        names,
                        "timeoutMs",
                        dice.orExtreme(TIMEOUT_MS),
                        "topics",
                        names.stream()
                                .map(name -> byId
                                        ? struct("topicId", topics.id(name), "name", dice.rarely() ? name : null)
                                        : struct("name", name))
                                .toList()));
    }

    void addPartitions(Dice dice) {
        session.sendChange(
                ApiKeys.CREATE_PARTITIONS,
                dice.version(ApiKeys.CREATE_PARTITIONS),
                struct(
                        "timeoutMs",
                        dice.orExtreme(TIMEOUT_MS),
                        "validateOnly",
                        dice.rarely(),
                        "topics",
                        topics.each(
                                dice,
                                name -> struct(
                                        "name",
                                        name,
                                        "count",
                                        topics.partitionCount(name) + dice.mostly(2, 0, -2),
                                        "assignments",
                                        dice.oneIn(6)
                                                ? Collections.nCopies(
                                                        dice.oneOf(1, 2, 2), struct("brokerIds", replicas(dice)))
                                                : null))));
    }

    void metadata(Dice dice) {
        int version = dice.version(ApiKeys.METADATA);
        boolean byId = version >= 12 && dice.oneIn(4);
        boolean create = version < 4 || dice.oneIn(2);
        Struct body = struct(
                "allowAutoTopicCreation",
                create,
                "includeClusterAuthorizedOperations",
                dice.oneIn(3),
                "includeTopicAuthorizedOperations",
                dice.oneIn(3),
                "topics",
                Stream.generate(() -> name(dice))
                        .limit(dice.oneOf(1, 2))
                        .map(name -> byId ? struct("name", null, "topicId", topics.id(name)) : struct("name", name))
                        .toList());
        if (create) {
            session.sendChange(ApiKeys.METADATA, version, body);
        } else {
            session.send(ApiKeys.METADATA, version, body, _ -> {});
        }
    }

    void describe(Dice dice) {
        session.send(
                ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                dice,
                struct(
                        "topics",
                        dice.some(() -> struct("name", name(dice))),
                        "responsePartitionLimit",
                        dice.orExtreme(dice.oneOf(1, 2, 3, 2000)),
                        "cursor",
                        dice.oneIn(4)
                                ? struct("topicName", topics.usual(dice), "partitionIndex", dice.below(4) - 1)
                                : null));
    }

    void electOrReassign(Dice dice) {
        switch (dice.below(3)) {
            case 0 ->
                session.send(
                        ApiKeys.ELECT_LEADERS,
                        dice,
                        struct(
                                "electionType",
                                dice.below(2),
                                "topicPartitions",
                                topics.each(
                                        dice,
                                        name -> struct("topic", name, "partitions", topics.partitions(dice, name)))));
            case 1 ->
                session.send(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        dice,
                        struct(
                                "topics",
                                topics.each(
                                        dice,
                                        name -> struct(
                                                "name", name, "partitionIndexes", topics.partitions(dice, name)))));
            default ->
                session.send(
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        dice,
                        struct(
                                "allowReplicationFactorChange",
                                dice.oneIn(2),
                                "topics",
                                topics.each(
                                        dice,
                                        name -> struct(
                                                "name",
                                                name,
                                                "partitions",
                                                topics.partitions(
                                                        dice,
                                                        name,
                                                        index -> struct(
                                                                "partitionIndex",
                                                                index,
                                                                "replicas",
                                                                dice.oneIn(3) ? null : replicas(dice)))))));
        }
    }
}
