package io.odradek.sim.client;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AddOffsetsToTxnRequest;
import io.odradek.wire.message.AddOffsetsToTxnResponse;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.odradek.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.odradek.wire.message.AddPartitionsToTxnResponse;
import io.odradek.wire.message.EndTxnRequest;
import io.odradek.wire.message.EndTxnResponse;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.TxnOffsetCommitRequest;
import io.odradek.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.odradek.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.odradek.wire.message.TxnOffsetCommitResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Produces under one transactional id through a series of processes. Each uses the protocol from before or after
 * KIP-890, and most crash without warning. A crashed process's requests may arrive long after its successor has
 * started.
 */
public final class TransactionalProducer {
    private static final long MS = SimClient.MS;
    private static final int TIMEOUT_MS = 5_000;
    private static final int RETRIES_MAX = 60;

    private final String id;
    private final List<SimPartition> partitions;
    private final Supplier<SimClient> clients;
    private final ClientHistory history;
    private final List<TransactionAttempt> attempts = new ArrayList<>();
    private Incarnation incarnation;
    private boolean settling;
    private long pauseMsMax = 100;
    private boolean done;

    public TransactionalProducer(
            String id, List<SimPartition> partitions, ClientHistory history, Supplier<SimClient> clients) {
        this.id = id;
        this.partitions = partitions;
        this.clients = clients;
        this.history = history;
        this.incarnation = new Incarnation(clients.get());
    }

    /** Sets the longest pause between two steps, which is 100 ms at first. */
    public void pauseAtMost(long ms) {
        pauseMsMax = ms;
    }

    public void begin() {
        incarnation.begin();
    }

    /** Completes the open transaction and begins no other. */
    public void settle() {
        settling = true;
    }

    /** Kills its process, and starts no other. */
    public void kill() {
        incarnation.closed = true;
        incarnation.client.die(true);
    }

    public boolean isDone() {
        return done;
    }

    /** All transactions attempted so far, in order. */
    public List<TransactionAttempt> attempts() {
        return attempts;
    }

    /** The group whose offsets it commits. */
    public String group() {
        return "of-" + id;
    }

    @Override
    public String toString() {
        return id + " " + incarnation.status + " in " + (attempts.isEmpty() ? "none" : attempts.getLast());
    }

    /** One process. */
    private final class Incarnation {
        private final SimClient client;
        private final CoordinatorClient transactions;
        private final CoordinatorClient groups;
        private final boolean transactionV2;

        /** Uses the batched AddPartitionsToTxn of newer versions, but the older EndTxn. */
        private final boolean batchedAddPartitions;

        private final Map<SimPartition, Integer> sequences = new HashMap<>();
        private final Set<SimPartition> addedPartitions = new HashSet<>();
        private long producerId = -1;
        private short epoch = -1;
        private int left;
        private int records;
        private int failures;
        private boolean closed;
        private boolean commits;
        private TransactionAttempt attempt = new TransactionAttempt(0);
        private String status = "begins";

        Incarnation(SimClient client) {
            this.client = client;
            this.transactions = new CoordinatorClient(client, (byte) 1, id);
            this.groups = new CoordinatorClient(client, (byte) 0, group());
            this.transactionV2 = client.random().nextBoolean();
            this.batchedAddPartitions = !transactionV2 && client.random().nextInt(3) == 0;
            this.left = 1 + client.random().nextInt(12);
        }

        void begin() {
            client.refresh(
                    partitions.stream().map(SimPartition::topic).distinct().toList());
            step(
                    "calls InitProducerId",
                    transactions,
                    () -> InitProducerIdRequest.builder()
                            .transactionalId(id)
                            .transactionTimeoutMs(TIMEOUT_MS)
                            .build(),
                    transactionV2 ? 5 : 4,
                    response -> {
                        InitProducerIdResponse initResponse = (InitProducerIdResponse) response;
                        producerId = initResponse.producerId();
                        epoch = initResponse.producerEpoch();
                        return initResponse.errorCode();
                    },
                    this::next);
        }

        private void next() {
            resetSequences();
            if (settling) {
                done = true;
                closed = true;
            } else if (left-- == 0) {
                replace();
            } else {
                attempt = new TransactionAttempt(attempts.size() + 1);
                attempts.add(attempt);
                addedPartitions.clear();
                pause(() -> write(1 + client.random().nextInt(4)));
            }
        }

        /** With KIP-890 each transaction has a new epoch, whose sequences start at 0. */
        private void resetSequences() {
            if (transactionV2) {
                sequences.clear();
            }
        }

        private void pause(Runnable then) {
            client.after(client.random().nextLong(pauseMsMax) * MS, then);
        }

        private void write(int batches) {
            if (batches == 0) {
                if (client.random().nextBoolean()) {
                    sendOffsets();
                } else {
                    finish();
                }
                return;
            }
            SimPartition at = partitions.get(client.random().nextInt(partitions.size()));
            if (transactionV2 || addedPartitions.contains(at)) {
                produce(at, () -> write(batches - 1));
                return;
            }
            step(
                    "adds partition " + at,
                    transactions,
                    () -> addPartitionsRequest(at),
                    batchedAddPartitions ? 5 : 3,
                    response -> {
                        AddPartitionsToTxnResponse added = (AddPartitionsToTxnResponse) response;
                        return (batchedAddPartitions
                                        ? added.resultsByTransaction()
                                                .getFirst()
                                                .topicResults()
                                        : added.resultsByTopicV3AndBelow())
                                .getFirst()
                                .resultsByPartition()
                                .getFirst()
                                .partitionErrorCode();
                    },
                    () -> {
                        addedPartitions.add(at);
                        produce(at, () -> write(batches - 1));
                    });
        }

        private Request addPartitionsRequest(SimPartition at) {
            List<AddPartitionsToTxnTopic> topics =
                    List.of(new AddPartitionsToTxnTopic(at.topic(), List.of(at.partition())));
            if (batchedAddPartitions) {
                return AddPartitionsToTxnRequest.builder()
                        .transactions(List.of(new AddPartitionsToTxnTransaction(id, producerId, epoch, false, topics)))
                        .build();
            }
            return AddPartitionsToTxnRequest.builder()
                    .v3AndBelowTransactionalId(id)
                    .v3AndBelowProducerId(producerId)
                    .v3AndBelowProducerEpoch(epoch)
                    .v3AndBelowTopics(topics)
                    .build();
        }

        private void produce(SimPartition at, Runnable then) {
            RecordId record = new RecordId(client.host(), records++);
            attempt.wrote(record, at);
            int sequence = sequences.merge(at, 1, Integer::sum) - 1;
            status = "writes " + record + " to " + at;
            send(at, record, sequence, then);
        }

        private void send(SimPartition at, RecordId record, int sequence, Runnable then) {
            OptionalInt leader = client.leader(at);
            if (leader.isEmpty()) {
                client.refresh(List.of(at.topic()));
                retryLater("no leader known", () -> send(at, record, sequence, then));
                return;
            }
            BatchBuilder batch = new BatchBuilder()
                    .producer(producerId, epoch, sequence)
                    .transactional()
                    .add(1_750_000_000_000L + client.nowNanos() / MS, null, record.bytes());
            ProduceRequest request = ProduceRequest.builder()
                    .transactionalId(id)
                    .acks((short) -1)
                    .timeoutMs(1500)
                    .topicData(List.of(TopicProduceData.builder()
                            .name(at.topic())
                            .topicId(client.topicId(at.topic()))
                            .partitionData(
                                    List.of(new PartitionProduceData(at.partition(), new ByteRecords(batch.build()))))
                            .build()))
                    .build();
            client.call(
                    leader.getAsInt(),
                    request,
                    transactionV2 ? 12 : 11,
                    response -> {
                        ErrorCode error = ErrorCode.forCode(((ProduceResponse) response)
                                .responses()
                                .getFirst()
                                .partitionResponses()
                                .getFirst()
                                .errorCode());
                        client.refresh(List.of(at.topic()));
                        onResult(error, () -> send(at, record, sequence, then), then);
                    },
                    reason -> {
                        client.refresh(List.of(at.topic()));
                        retryLater(reason, () -> send(at, record, sequence, then));
                    });
        }

        private void sendOffsets() {
            if (transactionV2) {
                commitOffset(5);
                return;
            }
            step(
                    "calls AddOffsetsToTxn",
                    transactions,
                    () -> AddOffsetsToTxnRequest.builder()
                            .transactionalId(id)
                            .producerId(producerId)
                            .producerEpoch(epoch)
                            .groupId(group())
                            .build(),
                    3,
                    response -> ((AddOffsetsToTxnResponse) response).errorCode(),
                    () -> commitOffset(4));
        }

        private void commitOffset(int version) {
            attempt.markCommitsOffset();
            SimPartition at = partitions.getFirst();
            step(
                    "commits offset " + attempt.number(),
                    groups,
                    () -> TxnOffsetCommitRequest.builder()
                            .transactionalId(id)
                            .groupId(group())
                            .producerId(producerId)
                            .producerEpoch(epoch)
                            .generationIdOrMemberEpoch(-1)
                            .memberId("")
                            .topics(List.of(TxnOffsetCommitRequestTopic.builder()
                                    .name(at.topic())
                                    .partitions(List.of(TxnOffsetCommitRequestPartition.builder()
                                            .partitionIndex(at.partition())
                                            .committedOffset(attempt.number())
                                            .committedLeaderEpoch(-1)
                                            .committedMetadata("")
                                            .build()))
                                    .build()))
                            .build(),
                    version,
                    response -> ((TxnOffsetCommitResponse) response)
                            .topics()
                            .getFirst()
                            .partitions()
                            .getFirst()
                            .errorCode(),
                    this::finish);
        }

        private void finish() {
            commits = client.random().nextInt(4) > 0;
            if (commits) {
                attempt.outcome(TransactionAttempt.Outcome.UNKNOWN);
            }
            step(
                    commits ? "commits" : "aborts",
                    transactions,
                    () -> EndTxnRequest.builder()
                            .transactionalId(id)
                            .producerId(producerId)
                            .producerEpoch(epoch)
                            .committed(commits)
                            .build(),
                    transactionV2 ? 5 : 4,
                    response -> {
                        EndTxnResponse ended = (EndTxnResponse) response;
                        if (transactionV2 && ended.errorCode() == 0) {
                            producerId = ended.producerId();
                            epoch = ended.producerEpoch();
                        }
                        return ended.errorCode();
                    },
                    () -> {
                        attempt.outcome(
                                commits ? TransactionAttempt.Outcome.COMMITTED : TransactionAttempt.Outcome.ABORTED);
                        next();
                    });
        }

        /** Sends a request to a coordinator, retrying until it succeeds. */
        private void step(
                String what,
                CoordinatorClient coordinatorClient,
                Supplier<Request> request,
                int version,
                Function<Response, Short> error,
                Runnable then) {
            status = what;
            history.trace("transactional producer " + id + " (" + client.host() + ")", partitions.getFirst(), what);
            Runnable retry = () -> step(what, coordinatorClient, request, version, error, then);
            Consumer<Response> onResponse = response -> {
                ErrorCode code = ErrorCode.forCode(error.apply(response));
                if (coordinatorClient.shouldRetry(code)) {
                    retryLater(code.name(), retry);
                } else {
                    onResult(code, retry, then);
                }
            };
            coordinatorClient.request(request.get(), version, 2000, onResponse, reason -> retryLater(reason, retry));
        }

        private void onResult(ErrorCode error, Runnable retry, Runnable then) {
            if (closed) {
                return;
            }
            switch (error) {
                case NONE, DUPLICATE_SEQUENCE_NUMBER -> {
                    failures = 0;
                    then.run();
                }
                case CONCURRENT_TRANSACTIONS,
                        NOT_LEADER_OR_FOLLOWER,
                        UNKNOWN_TOPIC_OR_PARTITION,
                        LEADER_NOT_AVAILABLE,
                        NOT_ENOUGH_REPLICAS,
                        NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                        REQUEST_TIMED_OUT,
                        KAFKA_STORAGE_ERROR,
                        OUT_OF_ORDER_SEQUENCE_NUMBER -> retryLater(error.name(), retry);
                // The transaction timed out, or the producer was fenced.
                case TRANSACTION_ABORTABLE,
                        INVALID_TXN_STATE,
                        INVALID_PRODUCER_EPOCH,
                        PRODUCER_FENCED,
                        INVALID_PRODUCER_ID_MAPPING -> replace();
                default -> {
                    history.unexpected("transactional producer " + id, error + " when it " + status);
                    replace();
                }
            }
        }

        private void retryLater(String reason, Runnable what) {
            if (closed) {
                return;
            }
            history.trace(
                    "transactional producer " + id + " (" + client.host() + ")",
                    partitions.getFirst(),
                    status + ": " + reason);
            if (++failures > RETRIES_MAX && !settling) {
                replace();
            } else {
                client.after((20 + client.random().nextInt(80)) * MS, what);
            }
        }

        private void replace() {
            closed = true;
            client.die(client.random().nextBoolean());
            incarnation = new Incarnation(clients.get());
            incarnation.begin();
        }
    }
}
