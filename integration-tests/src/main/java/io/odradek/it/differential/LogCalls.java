package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Requests that write, read and trim partitions without a producer id. */
final class LogCalls {
    private static final int WAIT_MS = 500;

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
        session.send(ApiKeys.PRODUCE, dice, produceRequest(dice));
    }

    Struct produceRequest(Dice dice) {
        return produceRequest(dice, () -> {
            MemoryRecords batch = Batches.generate(dice, 1 + dice.below(4), -1, -1, -1, false);
            return dice.oneIn(30) ? Batches.malformed(dice, batch) : batch;
        });
    }

    /** In the versions with error messages, which tell the rules what was wrong. */
    void produceMalformed(Dice dice) {
        session.send(
                ApiKeys.PRODUCE,
                dice.version(8, ApiKeys.PRODUCE.latestVersion(false)),
                produceRequest(dice, () -> MalformedBatches.generate(dice)).with("acks", -1),
                _ -> {});
    }

    private Struct produceRequest(Dice dice, Supplier<MemoryRecords> batches) {
        return struct(
                "acks",
                dice.oneIn(40) ? 2 : dice.oneOf(-1, -1, 1),
                "timeoutMs",
                dice.orExtreme(TopicCalls.TIMEOUT_MS),
                "topicData",
                topics.each(
                        dice,
                        name -> struct(
                                "name",
                                name,
                                "topicId",
                                topics.id(name),
                                "partitionData",
                                topics.partitions(
                                        dice, name, index -> struct("index", index, "records", batches.get())))));
    }

    void fetch(Dice dice) {
        session.send(ApiKeys.FETCH, dice, fetchRequest(dice).with("maxBytes", dice.orExtreme(1 << 20)));
    }

    /** A fetch of one partition whose minimum and maximum sizes are those of a few batches. */
    void fetchAndWait(Dice dice) {
        session.flush();
        String name = topics.primary();
        int size = dice.oneOf(100, 200, 400);
        Struct partition = struct(
                "partition",
                topics.partition(dice, name),
                "fetchOffset",
                dice.oneOf(0, 0, offset(dice)),
                "partitionMaxBytes",
                dice.orExtreme(dice.oneOf(size, 1 << 20)));
        var request = new Request(
                ApiKeys.FETCH,
                dice.version(ApiKeys.FETCH),
                struct(
                        "isolationLevel",
                        dice.below(2),
                        "maxWaitMs",
                        WAIT_MS,
                        "minBytes",
                        dice.orExtreme(dice.oneOf(1, size, size, 2 * size)),
                        "maxBytes",
                        dice.orExtreme(dice.oneOf(size, 1 << 20)),
                        "topics",
                        dice.rarely()
                                ? List.of()
                                : struct("topic", name, "topicId", topics.id(name), "partitions", partition)));
        session.record(request, callTimed(request));
    }

    /** Adds to the response whether the fetch has waited for all of {@link #WAIT_MS}. */
    private Struct callTimed(Request fetch) {
        long start = System.nanoTime();
        Struct response = session.connection("client").call(fetch);
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        // Apache Kafka's timers count whole milliseconds.
        return response.with("waited", fetch.body().number("maxWaitMs") == WAIT_MS && tookMs >= WAIT_MS - 2);
    }

    Struct fetchRequest(Dice dice) {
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
                                                dice.orExtreme(1 << 20))))));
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
        var request = new Request(
                ApiKeys.FETCH,
                fetchSessionVersion,
                body.with("maxWaitMs", dice.oneOf(0, 1, WAIT_MS), "minBytes", dice.below(2)));
        Struct response = callTimed(request);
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
                        dice.orExtreme(TopicCalls.TIMEOUT_MS),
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
                        dice.orExtreme(TopicCalls.TIMEOUT_MS),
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
