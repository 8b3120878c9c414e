package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** Three producers: an idempotent one, and transactional ones with the protocols before and since KIP-890. */
final class ProducerCalls {
    private static final class Producer {
        final @Nullable String transactionalId;
        final boolean kip890;
        final Map<TopicPartition, Integer> sequences = new HashMap<>();
        long id = -1;
        long epoch = -1;

        @Nullable
        Request lastProduce;

        Producer(@Nullable String transactionalId, boolean kip890) {
            this.transactionalId = transactionalId;
            this.kip890 = kip890;
        }

        long anyEpoch(Dice dice) {
            return dice.mostly(epoch, Math.max(0, epoch - 1), epoch + 1);
        }

        Struct identity(Dice dice) {
            return struct(
                    "transactionalId",
                    transactionalId,
                    "producerId",
                    dice.oneIn(30) ? Long.MAX_VALUE - id : id,
                    "producerEpoch",
                    anyEpoch(dice));
        }

        void update(Struct response) {
            if (response.succeeded() && response.number("producerId") >= 0) {
                id = response.number("producerId");
                epoch = response.number("producerEpoch");
                sequences.clear();
            }
        }
    }

    private final Session session;
    private final Topics topics;
    private final GroupCalls groups;
    private final List<Producer> producers;

    ProducerCalls(Session session, GroupCalls groups) {
        this.session = session;
        this.topics = session.topics();
        this.groups = groups;
        this.producers = List.of(
                new Producer(session.name("old"), false),
                new Producer(session.name("new"), true),
                new Producer(null, true));
    }

    private Producer initialized(Producer producer) {
        if (producer.id < 0) {
            init(producer, 5, struct("transactionalId", producer.transactionalId, "transactionTimeoutMs", 600_000));
        }
        return producer;
    }

    private Producer transactional(Dice dice) {
        return initialized(producers.get(dice.below(2)));
    }

    void init(Dice dice) {
        Producer producer = initialized(dice.among(producers));
        Struct body = dice.oneIn(2)
                ? producer.identity(dice)
                : struct(
                        "transactionalId",
                        dice.rarely() ? "" : producer.transactionalId,
                        "producerEpoch",
                        dice.mostly(-1, 0));
        init(
                producer,
                dice.version(ApiKeys.INIT_PRODUCER_ID),
                body.with("transactionTimeoutMs", dice.mostly(600_000, 0, 900_000, 900_001, Integer.MAX_VALUE)));
    }

    /** Retries, as clients do, while the coordinator aborts an open transaction or fetches producer ids. */
    private void init(Producer producer, int version, Struct body) {
        session.flush();
        var request = new Request(ApiKeys.INIT_PRODUCER_ID, version, body);
        Set<String> retried = new HashSet<>();
        Session.await("a producer id", () -> {
            Struct response = session.connection("client").call(request);
            if (response.hasError(Errors.CONCURRENT_TRANSACTIONS)
                    || response.hasError(Errors.COORDINATOR_LOAD_IN_PROGRESS)) {
                retried.add(response.text("errorCode"));
                awaitMarkers(producer);
                return false;
            }
            session.record(
                    request,
                    response.with(
                            "abortsThoughRefused",
                            !response.succeeded() && retried.contains(Errors.CONCURRENT_TRANSACTIONS.name())));
            producer.update(response);
            return true;
        });
    }

    void produce(Dice dice) {
        Producer producer = initialized(dice.among(producers));
        if (dice.rarely() && producer.lastProduce != null) {
            session.send(ApiKeys.PRODUCE, producer.lastProduce.version(), producer.lastProduce.body(), _ -> {});
            return;
        }
        String topic = topics.usual(dice);
        var partition = new TopicPartition(topic, topics.partition(dice, topic));
        if (!producer.kip890 && !dice.rarely()) {
            addPartitions(dice, producer, List.of(struct("name", topic, "partitions", partition.partition())));
        }
        int count = 1 + dice.below(3);
        int sequence = producer.sequences.getOrDefault(partition, 0);
        producer.sequences.put(partition, sequence + count);
        MemoryRecords batch = Batches.generate(
                dice,
                count,
                producer.id,
                producer.anyEpoch(dice),
                dice.mostly(sequence, 0, sequence + 1),
                producer.transactionalId != null && !dice.oneIn(30));
        var request = new Request(
                ApiKeys.PRODUCE,
                producer.kip890 ? dice.version(12, 13) : dice.version(3, 11),
                struct(
                        "transactionalId",
                        producer.transactionalId,
                        "acks",
                        -1,
                        "timeoutMs",
                        TopicCalls.TIMEOUT_MS,
                        "topicData",
                        struct(
                                "name",
                                topic,
                                "topicId",
                                topics.id(topic),
                                "partitionData",
                                struct("index", partition.partition(), "records", batch))));
        producer.lastProduce = request;
        session.send(request.api(), request.version(), request.body(), response -> {
            if (!response.first("responses.partitionResponses").succeeded()) {
                producer.sequences.merge(partition, sequence, Math::min);
            }
        });
    }

    void addPartitions(Dice dice) {
        addPartitions(
                dice,
                initialized(producers.getFirst()),
                topics.each(dice, name -> struct("name", name, "partitions", topics.partitions(dice, name))));
    }

    private void addPartitions(Dice dice, Producer producer, List<Struct> added) {
        session.send(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                dice.version(0, 3),
                struct(
                        "v3AndBelowTransactionalId",
                        producer.transactionalId,
                        "v3AndBelowProducerId",
                        producer.id,
                        "v3AndBelowProducerEpoch",
                        producer.anyEpoch(dice),
                        "v3AndBelowTopics",
                        added),
                _ -> {});
    }

    void commitOffsets(Dice dice) {
        Producer producer = transactional(dice);
        Struct commit = groups.commitRequest(dice);
        if (!producer.kip890 && !dice.rarely()) {
            session.send(
                    ApiKeys.ADD_OFFSETS_TO_TXN, dice, producer.identity(dice).with("groupId", commit.get("groupId")));
        }
        session.send(
                ApiKeys.TXN_OFFSET_COMMIT,
                producer.kip890 ? dice.version(5, 6) : dice.version(0, 4),
                commit.with(
                        "transactionalId",
                        producer.transactionalId,
                        "producerId",
                        producer.id,
                        "producerEpoch",
                        producer.anyEpoch(dice)),
                _ -> {});
    }

    void end(Dice dice) {
        Producer producer = transactional(dice);
        session.send(
                ApiKeys.END_TXN,
                producer.kip890 ? 5 : dice.version(0, 4),
                producer.identity(dice).with("committed", dice.oneIn(2)),
                producer::update);
        session.flush();
        awaitMarkers(producer);
    }

    /** Both servers write the markers after they have responded. */
    private void awaitMarkers(Producer producer) {
        Session.await(
                "transaction markers",
                () -> producer.transactionalId == null
                        || !session.probe(
                                        ApiKeys.DESCRIBE_TRANSACTIONS,
                                        struct("transactionalIds", producer.transactionalId))
                                .first("transactionStates")
                                .text("transactionState")
                                .startsWith("Prepare"));
    }

    void describe(Dice dice) {
        switch (dice.below(3)) {
            case 0 ->
                session.send(
                        ApiKeys.DESCRIBE_PRODUCERS,
                        dice,
                        struct(
                                "topics",
                                topics.each(
                                        dice,
                                        name -> struct(
                                                "name", name, "partitionIndexes", topics.partitions(dice, name)))));
            case 1 ->
                session.send(
                        ApiKeys.DESCRIBE_TRANSACTIONS,
                        dice,
                        struct(
                                "transactionalIds",
                                dice.some(() -> dice.mostly(session.name(dice.oneOf("old", "new")), ""))));
            default ->
                session.send(
                        ApiKeys.LIST_TRANSACTIONS,
                        dice,
                        struct(
                                "stateFilters",
                                dice.oneIn(2)
                                        ? List.of()
                                        : dice.some(() -> dice.oneOf(
                                                "Ongoing",
                                                "Empty",
                                                "CompleteCommit",
                                                "CompleteAbort",
                                                "Dead",
                                                "ongoing")),
                                "producerIdFilters",
                                dice.oneIn(4) ? List.of(dice.among(producers).id) : List.of(),
                                "transactionalIdPattern",
                                dice.mostly(session.name(".*"), "", "(", "old", ".*new")));
        }
    }
}
