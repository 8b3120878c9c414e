package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Requests that write, read and trim partitions without a producer id. */
final class LogCalls {
    private final Session session;
    private final Topics topics;
    private long fetchSessionId;
    private int fetchSessionEpoch;
    private int fetchSessionVersion;

    LogCalls(Session session) {
        this.session = session;
        this.topics = session.topics();
    }

    void produce(Dice dice) {
        session.send(
                ApiKeys.PRODUCE,
                dice,
                struct(
                        "acks",
                        dice.oneIn(40) ? 2 : -1,
                        "timeoutMs",
                        TopicCalls.TIMEOUT_MS,
                        "topicData",
                        topics.each(
                                dice,
                                name -> struct(
                                        "name",
                                        name,
                                        "topicId",
                                        topics.id(name),
                                        "partitionData",
                                        topics.partitions(dice, name, index -> {
                                            MemoryRecords batch =
                                                    Batches.generate(dice, 1 + dice.below(4), -1, -1, -1, false);
                                            return struct(
                                                    "index",
                                                    index,
                                                    "records",
                                                    dice.oneIn(30) ? Batches.malformed(dice, batch) : batch);
                                        })))));
    }

    void fetch(Dice dice) {
        session.send(ApiKeys.FETCH, dice, fetchRequest(dice).with("maxBytes", dice.mostly(1 << 20, 0, 1)));
    }

    private Struct fetchRequest(Dice dice) {
        return struct(
                "isolationLevel",
                dice.below(2),
                "topics",
                topics.each(
                        dice,
                        name -> struct(
                                "topic",
                                name,
                                "topicId",
                                topics.id(name),
                                "partitions",
                                topics.partitions(
                                        dice,
                                        name,
                                        index -> struct(
                                                "partition",
                                                index,
                                                "currentLeaderEpoch",
                                                leaderEpoch(dice),
                                                "fetchOffset",
                                                dice.oneIn(2) ? 0 : offset(dice),
                                                "lastFetchedEpoch",
                                                dice.mostly(-1, 0, 1),
                                                "partitionMaxBytes",
                                                dice.mostly(1 << 20, 0, 1))))));
    }

    /** Opens, continues or closes an incremental fetch session (KIP-227). */
    void fetchInSession(Dice dice) {
        session.flush();
        int epoch = fetchSessionId == 0 ? 0 : dice.mostly(fetchSessionEpoch, 0, -1, fetchSessionEpoch + 1);
        Struct body = fetchRequest(dice).with("isolationLevel", 1, "sessionId", fetchSessionId, "sessionEpoch", epoch);
        if (epoch == 0) {
            fetchSessionVersion = dice.version(7, ApiKeys.FETCH.latestVersion(false));
        } else if (epoch > 0 && dice.oneIn(2)) {
            body = body.with(
                    "topics",
                    List.of(),
                    "forgottenTopicsData",
                    !dice.oneIn(3)
                            ? List.of()
                            : topics.each(
                                    dice,
                                    name -> struct(
                                            "topic",
                                            name,
                                            "topicId",
                                            topics.id(name),
                                            "partitions",
                                            topics.partitions(dice, name))));
        }
        var request = new Request(ApiKeys.FETCH, fetchSessionVersion, body);
        Struct response = session.connection("client").call(request);
        session.record(request, response.with("sessionId", response.number("sessionId") == 0 ? "none" : "assigned"));
        if (response.succeeded()) {
            fetchSessionId = response.number("sessionId");
            fetchSessionEpoch = epoch + 1;
        }
    }

    void listOffsets(Dice dice) {
        session.send(
                ApiKeys.LIST_OFFSETS,
                dice,
                struct(
                        "replicaId",
                        -1,
                        "isolationLevel",
                        dice.below(2),
                        "timeoutMs",
                        TopicCalls.TIMEOUT_MS,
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
                                                        "currentLeaderEpoch",
                                                        leaderEpoch(dice),
                                                        "timestamp",
                                                        dice.oneIn(3)
                                                                ? Batches.timestamp(dice)
                                                                : -1L - dice.below(dice.oneOf(3, 7))))))));
    }

    void offsetForLeaderEpoch(Dice dice) {
        session.send(
                ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                dice,
                struct(
                        "replicaId",
                        -1,
                        "topics",
                        topics.each(
                                dice,
                                name -> struct(
                                        "topic",
                                        name,
                                        "partitions",
                                        topics.partitions(
                                                dice,
                                                name,
                                                index -> struct(
                                                        "partition",
                                                        index,
                                                        "currentLeaderEpoch",
                                                        leaderEpoch(dice),
                                                        "leaderEpoch",
                                                        dice.oneOf(-1, 0, 0, 1)))))));
    }

    void deleteRecords(Dice dice) {
        session.send(
                ApiKeys.DELETE_RECORDS,
                dice,
                struct(
                        "timeoutMs",
                        TopicCalls.TIMEOUT_MS,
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
                                                index -> struct("partitionIndex", index, "offset", offset(dice)))))));
    }

    private static int offset(Dice dice) {
        return dice.mostly(dice.below(7), -1, -2, 1000);
    }

    private static int leaderEpoch(Dice dice) {
        return dice.mostly(dice.oneOf(-1, 0), 1);
    }
}
