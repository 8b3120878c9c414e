package io.odradek.sim.mixed.client;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.sim.client.CoordinatorClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.model.AccessChecker.Access;
import io.odradek.sim.mixed.model.Feature;
import io.odradek.sim.mixed.model.MixedCheckers;
import io.odradek.sim.mixed.model.RoundTrip;
import io.odradek.sim.mixed.model.SentRecord;
import io.odradek.sim.mixed.model.SentTransaction;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AddOffsetsToTxnRequest;
import io.odradek.wire.message.AddOffsetsToTxnResponse;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.AddPartitionsToTxnResponse;
import io.odradek.wire.message.EndTxnRequest;
import io.odradek.wire.message.EndTxnResponse;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.TxnOffsetCommitRequest;
import io.odradek.wire.message.TxnOffsetCommitResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * An idempotent or transactional producer of keyed records and tombstones. At each initialization it chooses between the
 * current protocol (topic ids, KIP-890) and the older one (topic names, AddPartitionsToTxn).
 */
public final class MixedProducer {
    private static final int TRANSACTION_TIMEOUT_MS = 6_000;

    /** Keys come from a sliding range, so that a key's last value or tombstone stays its last. */
    private static final int LIVE_KEYS = 6;

    private static final int NEW_KEY_EVERY_MS = 1_000;

    private static final Set<ErrorCode> NEEDS_NEW_EPOCH = EnumSet.of(
            ErrorCode.TRANSACTION_ABORTABLE,
            ErrorCode.INVALID_TXN_STATE,
            ErrorCode.INVALID_PRODUCER_EPOCH,
            ErrorCode.PRODUCER_FENCED,
            ErrorCode.INVALID_PRODUCER_ID_MAPPING);

    private final MixedClient client;
    private final MixedCheckers checkers;
    private final MixedPlan plan;
    private final boolean transactional;
    private final CoordinatorClient coordinator;
    private final OffsetClient offsets;
    private final Map<SimPartition, Integer> sequences = new HashMap<>();

    /** The topic id that the current sequence of each partition began with. */
    private final Map<SimPartition, UUID> sequenceTopics = new HashMap<>();

    private final Map<PartitionKey, Long> lastOffsets = new HashMap<>();

    private SentTransaction transaction = SentTransaction.none();
    private boolean legacy;
    private long producerId;
    private short epoch;
    private boolean stopping;
    private boolean stopped;

    public MixedProducer(MixedClient client, MixedCheckers checkers, MixedPlan plan, boolean transactional) {
        this.client = client;
        this.checkers = checkers;
        this.plan = plan;
        this.transactional = transactional;
        this.coordinator = client.transactionCoordinator(client.id());
        this.offsets = new OffsetClient(client, checkers);
    }

    /** Gets a new producer epoch, which aborts any open transaction, and produces. */
    public void initialize() {
        transaction.abandon();
        resetSequences();
        legacy = client.oneIn(3);
        var request = InitProducerIdRequest.builder()
                .transactionalId(transactional ? client.id() : null)
                .transactionTimeoutMs(TRANSACTION_TIMEOUT_MS)
                .build();
        BiConsumer<InitProducerIdResponse, RoundTrip> responded = (response, _) -> {
            producerId = response.producerId();
            epoch = response.producerEpoch();
            proceed(coordinator, response.errorCode(), response, this::initialize, this::begin);
        };
        if (transactional) {
            client.send(
                    coordinator, request, legacy ? 4 : 5, InitProducerIdResponse.class, responded, this::initialize);
        } else {
            client.send(client.anyBroker(), request, 4, InitProducerIdResponse.class, responded, this::initialize);
        }
    }

    /** Completes the current write or transaction and begins no other. */
    public void stop() {
        stopping = true;
    }

    public boolean isStopped() {
        return stopped;
    }

    private void resetSequences() {
        sequences.clear();
        sequenceTopics.clear();
        lastOffsets.clear();
    }

    private void begin() {
        if (stopping) {
            stopped = true;
        } else if (transactional) {
            transaction = new SentTransaction();
            write(1 + client.nextInt(3), this::complete);
        } else {
            write(1, this::begin);
        }
    }

    private void write(int batches, Runnable then) {
        List<PartitionKey> partitions = client.partitions();
        if (batches == 0) {
            then.run();
        } else if (partitions.isEmpty()) {
            client.backOff(() -> write(batches, then));
        } else {
            PartitionKey key = client.pick(partitions);
            Runnable produce = () -> produce(key, () -> write(batches - 1, then));
            if (transactional && legacy) {
                addPartition(key, produce);
            } else {
                produce.run();
            }
        }
    }

    private void addPartition(PartitionKey key, Runnable then) {
        var topic = new AddPartitionsToTxnRequest.AddPartitionsToTxnTopic(
                checkers.model().address(key).topic(), List.of(key.partition()));
        var request = AddPartitionsToTxnRequest.builder()
                .v3AndBelowTransactionalId(client.id())
                .v3AndBelowProducerId(producerId)
                .v3AndBelowProducerEpoch(epoch)
                .v3AndBelowTopics(List.of(topic))
                .build();
        Runnable retry = whileExists(key, () -> addPartition(key, then));
        client.send(
                coordinator,
                request,
                3,
                AddPartitionsToTxnResponse.class,
                (response, _) -> {
                    var result = response.resultsByTopicV3AndBelow()
                            .getFirst()
                            .resultsByPartition()
                            .getFirst();
                    proceed(coordinator, result.partitionErrorCode(), response, retry, then);
                },
                retry);
    }

    private void produce(PartitionKey key, Runnable then) {
        SimPartition address = checkers.model().address(key);
        int count = 1 + client.nextInt(5);
        sequenceTopics.putIfAbsent(address, key.topicId());
        BatchBuilder batch = new BatchBuilder()
                .producer(producerId, epoch, sequences.merge(address, count, Integer::sum) - count)
                .compression(client.oneIn(8) ? Compression.GZIP : Compression.NONE);
        if (transactional) {
            batch.transactional();
        }
        List<SentRecord> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            records.add(checkers.model().send(id -> newRecord(id, address, key.topicId())));
            records.getLast().appendTo(batch);
        }
        client.trace(
                () -> "produces to %s as producer %d, epoch %d: %s".formatted(address, producerId, epoch, records));
        send(key, records, batch.build(), then);
    }

    private SentRecord newRecord(int id, SimPartition address, UUID topicId) {
        long nowMs = client.nowMs();
        int key = (int) (nowMs / NEW_KEY_EVERY_MS) + client.nextInt(LIVE_KEYS);
        long deliveryMs = plan.has(Feature.DELAY) && client.oneIn(15) ? nowMs + client.nextInt(5_000) : 0;
        return new SentRecord(
                id, address, legacy ? null : topicId, key, client.oneIn(4), nowMs, deliveryMs, transaction);
    }

    private void send(PartitionKey key, List<SentRecord> records, ByteBuffer batch, Runnable then) {
        Runnable retry = whileExists(key, () -> send(key, records, batch, then));
        int leader = client.leader(key);
        if (leader < 0) {
            client.backOff(retry);
            return;
        }
        SimPartition address = records.getFirst().address();
        var data = new ProduceRequest.PartitionProduceData(key.partition(), new ByteRecords(batch.duplicate()));
        var topic = new ProduceRequest.TopicProduceData(address.topic(), key.topicId(), List.of(data));
        var request = new ProduceRequest(transactional ? client.id() : null, (short) -1, 1_500, List.of(topic));
        client.send(
                leader,
                request,
                legacy ? 11 : 13,
                ProduceResponse.class,
                (response, trip) -> {
                    var result =
                            response.responses().getFirst().partitionResponses().getFirst();
                    ErrorCode error = ErrorCode.forCode(result.errorCode());
                    Optional<PartitionKey> reached =
                            legacy ? checkers.model().resolve(address, trip) : Optional.of(key);
                    if (error == ErrorCode.NONE && reached.isPresent()) {
                        checkers.access()
                                .transferred(
                                        reached.get(),
                                        Access.WRITE,
                                        batch.remaining(),
                                        response.throttleTimeMs(),
                                        trip);
                        checkers.model().acknowledged(reached.get(), result.baseOffset(), records, trip.receivedMs());
                        lastOffsets.put(reached.get(), result.baseOffset() + records.size() - 1);
                        checkers.logStarts().startsAtOrAfter(reached.get(), result.logStartOffset(), trip.receivedMs());
                    } else if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
                        checkers.access().denied(key, Access.WRITE, trip);
                    } else if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER
                            && (wasRecreated(address, key) || onlyMarkerRemains(key))) {
                        initialize();
                        return;
                    }
                    proceed(
                            coordinator,
                            result.errorCode(),
                            response,
                            retry,
                            () -> client.afterThrottle(response, client.nextInt(500), then));
                },
                retry);
    }

    /** Sequences continue across a re-creation, as in Apache's producer, and the new topic may reject them. */
    private boolean wasRecreated(SimPartition address, PartitionKey key) {
        return !key.topicId().equals(sequenceTopics.get(address))
                || checkers.model().latest().topic(key.topicId()).isEmpty()
                || checkers.model().wasEverDeleted(key);
    }

    /** A replica that has copied a producer's marker but none of its batches expects sequence 0. */
    private boolean onlyMarkerRemains(PartitionKey key) {
        return transactional
                && lastOffsets.getOrDefault(key, Long.MAX_VALUE)
                        < checkers.model().logStart(key);
    }

    private void complete() {
        // Some transactions stay open across segment rolls, cleaner runs and admin operations.
        Runnable end = () -> client.after(client.oneIn(3) ? client.nextInt(2_500) : 0, this::decide);
        List<PartitionKey> partitions = client.partitions();
        if (partitions.isEmpty() || !client.oneIn(3)) {
            end.run();
        } else if (legacy) {
            addOffsets(() -> commitOffset(client.pick(partitions), end));
        } else {
            commitOffset(client.pick(partitions), end);
        }
    }

    private void addOffsets(Runnable then) {
        var request = AddOffsetsToTxnRequest.builder()
                .transactionalId(client.id())
                .producerId(producerId)
                .producerEpoch(epoch)
                .groupId(offsets.group())
                .build();
        Runnable retry = () -> addOffsets(then);
        client.send(
                coordinator,
                request,
                3,
                AddOffsetsToTxnResponse.class,
                (response, _) -> proceed(coordinator, response.errorCode(), response, retry, then),
                retry);
    }

    private void commitOffset(PartitionKey key, Runnable then) {
        var commit = checkers.offsets().committing(offsets.group(), key, client.nextInt(1_000), transaction);
        var partition = new TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition(
                key.partition(), commit.offset(), -1, commit.id());
        var topic = TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic.builder()
                .name(checkers.model().address(key).topic())
                .partitions(List.of(partition))
                .build();
        var request = new TxnOffsetCommitRequest(
                client.id(), offsets.group(), producerId, epoch, -1, "", null, List.of(topic));
        Runnable retry = whileExists(key, () -> commitOffset(key, then));
        client.send(
                offsets.coordinator(),
                request,
                legacy ? 4 : 5,
                TxnOffsetCommitResponse.class,
                (response, trip) -> {
                    short code =
                            response.topics().getFirst().partitions().getFirst().errorCode();
                    proceed(offsets.coordinator(), code, response, retry, () -> {
                        checkers.offsets().acknowledged(commit, trip);
                        then.run();
                    });
                },
                retry);
    }

    private void decide() {
        if (client.oneIn(12)) {
            initialize();
        } else if (client.oneIn(3)) {
            transaction.abandon();
            end(false, false);
        } else {
            transaction.requestCommit(client.nowMs());
            end(true, false);
        }
    }

    /** @param timedOut an earlier request may still arrive; before KIP-890 it would end the next transaction of this epoch */
    private void end(boolean commit, boolean timedOut) {
        var request = EndTxnRequest.builder()
                .transactionalId(client.id())
                .producerId(producerId)
                .producerEpoch(epoch)
                .committed(commit)
                .build();
        client.send(
                coordinator,
                request,
                legacy ? 4 : 5,
                EndTxnResponse.class,
                (response, _) ->
                        proceed(coordinator, response.errorCode(), response, () -> end(commit, timedOut), () -> {
                            if (commit) {
                                transaction.confirmCommit();
                            }
                            if (!legacy) {
                                producerId = response.producerId();
                                epoch = response.producerEpoch();
                                resetSequences();
                            }
                            offsets.fetch(
                                    client.partitions(),
                                    _ -> client.after(0, legacy && timedOut ? this::initialize : this::begin));
                        }),
                () -> end(commit, true));
    }

    /** A write to a deleted topic is given up, which leaves a gap in the sequence and so needs a new epoch. */
    private Runnable whileExists(PartitionKey key, Runnable retry) {
        return () -> {
            if (client.partitions().contains(key)) {
                retry.run();
            } else {
                initialize();
            }
        };
    }

    private void proceed(CoordinatorClient from, short code, Response response, Runnable retry, Runnable then) {
        if (transactional && NEEDS_NEW_EPOCH.contains(ErrorCode.forCode(code))) {
            client.backOff(this::initialize);
        } else if (client.succeeded(
                from, code, response, ErrorCode.CONCURRENT_TRANSACTIONS, ErrorCode.TOPIC_AUTHORIZATION_FAILED)) {
            then.run();
        } else {
            client.backOff(retry);
        }
    }
}
