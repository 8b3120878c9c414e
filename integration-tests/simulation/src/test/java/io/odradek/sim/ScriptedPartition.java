package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.model.FetchedRecords;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.odradek.wire.message.AlterPartitionReassignmentsResponse;
import io.odradek.wire.message.DeleteRecordsRequest;
import io.odradek.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.odradek.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.odradek.wire.message.DeleteRecordsResponse;
import io.odradek.wire.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.odradek.wire.message.ElectLeadersRequest;
import io.odradek.wire.message.ElectLeadersResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.ProduceResponse.PartitionProduceResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** One partition of a {@link TieredScript}: requests to its current leader, and its state in both tiers. */
final class ScriptedPartition {
    static final long LATEST = -1;
    static final long EARLIEST = -2;
    static final long MAX_TIMESTAMP = -3;
    static final long EARLIEST_LOCAL = -4;
    static final long LATEST_TIERED = -5;
    static final long EARLIEST_PENDING_UPLOAD = -6;

    private static final int TIMEOUT_MS = 10_000;

    final SimPartition at;
    private final TieredScript script;

    ScriptedPartition(TieredScript script, SimPartition at) {
        this.script = script;
        this.at = at;
    }

    static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** "null" for a missing key or value. */
    static String text(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? "null"
                : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    // ------------------------------------------------------------------ writing

    /** Writes {@code count} batches of one record of 100 bytes, 10 ms apart. Each value is {@link #valueAt} its offset. */
    void fill(int count) {
        long offset = replica(leader()).log().logEndOffset();
        for (int i = 0; i < count; i++) {
            assertEquals(offset + i, produce(null, valueAt(offset + i)));
            script.run(10);
        }
    }

    static String valueAt(long offset) {
        return "%0100d".formatted(offset);
    }

    /** What {@link #fill} writes at these offsets; {@code to} is exclusive. */
    static List<String> valuesAt(long from, long to) {
        return LongStream.range(from, to).mapToObj(ScriptedPartition::valueAt).toList();
    }

    /** Writes one record without a producer id, and returns its offset. */
    long produce(@Nullable String key, @Nullable String value) {
        var batch = new BatchBuilder()
                .add(script.nowMs(), key == null ? null : bytes(key), value == null ? null : bytes(value));
        return produce(batch);
    }

    long produce(BatchBuilder batch) {
        return produce(null, batch.build());
    }

    /** Retries until the batch is acknowledged with acks=all, and returns its base offset. */
    long produce(@Nullable String transactionalId, ByteBuffer batch) {
        var request = produceRequest(transactionalId, batch);
        return result(script.retry(
                        this::leader,
                        request,
                        12,
                        ProduceResponse.class,
                        response -> result(response).errorCode()))
                .baseOffset();
    }

    /** Writes one record with acks=1, so that the followers need not have it. */
    void produceUncommitted(String value) {
        assertEquals(0, script.await(startProduce(leader(), (short) 1, value)).errorCode());
    }

    PartitionProduceResponse tryProduce(@Nullable String transactionalId, ByteBuffer batch) {
        return result(script.call(leader(), produceRequest(transactionalId, batch), 12, ProduceResponse.class));
    }

    /** Sends one record to that broker, without waiting or retrying. */
    CompletableFuture<PartitionProduceResponse> startProduce(int broker, short acks, String value) {
        var batch = new BatchBuilder().add(script.nowMs(), null, bytes(value)).build();
        var request = new ProduceRequest(
                null, acks, TIMEOUT_MS, produceRequest(null, batch).topicData());
        return script.send(broker, request, 12, ProduceResponse.class).thenApply(ScriptedPartition::result);
    }

    private ProduceRequest produceRequest(@Nullable String transactionalId, ByteBuffer batch) {
        var data = List.of(new PartitionProduceData(at.partition(), new ByteRecords(batch.duplicate())));
        return new ProduceRequest(
                transactionalId, (short) -1, TIMEOUT_MS, List.of(new TopicProduceData(at.topic(), Uuids.ZERO, data)));
    }

    private static PartitionProduceResponse result(ProduceResponse response) {
        return response.responses().getFirst().partitionResponses().getFirst();
    }

    // ------------------------------------------------------------------ reading

    /** A consumer's request, for version 12 or lower, that waits for at most 500 ms. */
    FetchRequest fetchRequest(long offset, boolean readCommitted, int maxBytes) {
        var partition = FetchPartition.builder()
                .partition(at.partition())
                .currentLeaderEpoch(-1)
                .fetchOffset(offset)
                .lastFetchedEpoch(-1)
                .partitionMaxBytes(maxBytes)
                .build();
        return FetchRequest.builder()
                .replicaId(-1)
                .maxWaitMs(500)
                .minBytes(1)
                .maxBytes(1 << 20)
                .isolationLevel((byte) (readCommitted ? 1 : 0))
                .sessionEpoch(-1)
                .topics(List.of(FetchTopic.builder()
                        .topic(at.topic())
                        .partitions(List.of(partition))
                        .build()))
                .build();
    }

    /** One fetch, without retries. */
    PartitionData fetch(long offset, boolean readCommitted) {
        return fetch(leader(), offset, readCommitted);
    }

    PartitionData fetch(int broker, long offset, boolean readCommitted) {
        return script.call(broker, fetchRequest(offset, readCommitted, 1 << 20), 12, FetchResponse.class)
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
    }

    /** What a consumer receives from {@code from} to the end. Errors are retried for 30 s, except OFFSET_OUT_OF_RANGE. */
    List<LogRecord> read(long from, boolean readCommitted) {
        List<LogRecord> records = new ArrayList<>();
        long position = from;
        long progressMs = script.nowMs();
        while (true) {
            PartitionData data = fetch(position, readCommitted);
            if (data.errorCode() == 0) {
                var fetched = FetchedRecords.decode(
                        data.records(), position, readCommitted ? data.abortedTransactions() : null);
                records.addAll(fetched.records());
                progressMs = fetched.next() > position ? script.nowMs() : progressMs;
                position = fetched.next();
                if (position >= (readCommitted ? data.lastStableOffset() : data.highWatermark())) {
                    return records;
                }
            } else {
                script.run(100);
            }
            if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code() || script.nowMs() > progressMs + 30_000) {
                throw new AssertionError("cannot read offset %d of %s: %s".formatted(position, at, data));
            }
        }
    }

    /** The values from the log start offset on. */
    List<String> values(boolean readCommitted) {
        return read(offset(EARLIEST), readCommitted).stream()
                .map(record -> text(record.value()))
                .toList();
    }

    /** One ListOffsets request, without retries. */
    ListOffsetsPartitionResponse listOffsets(long timestamp, boolean readCommitted) {
        return result(
                script.call(leader(), listOffsetsRequest(timestamp, readCommitted), 11, ListOffsetsResponse.class));
    }

    ListOffsetsPartitionResponse listOffsetsAt(int broker, int replicaId, long timestamp) {
        var request = listOffsetsRequest(timestamp, false).toBuilder().replicaId(replicaId);
        return result(script.call(broker, request.build(), 11, ListOffsetsResponse.class));
    }

    /** The offset that ListOffsets returns; retries errors. */
    long offset(long timestamp) {
        var request = listOffsetsRequest(timestamp, false);
        return result(script.retry(
                        this::leader,
                        request,
                        11,
                        ListOffsetsResponse.class,
                        response -> result(response).errorCode()))
                .offset();
    }

    private ListOffsetsRequest listOffsetsRequest(long timestamp, boolean readCommitted) {
        var partition = ListOffsetsPartition.builder()
                .partitionIndex(at.partition())
                .timestamp(timestamp)
                .build();
        var topics = List.of(new ListOffsetsTopic(at.topic(), List.of(partition)));
        return new ListOffsetsRequest(-1, (byte) (readCommitted ? 1 : 0), topics, TIMEOUT_MS);
    }

    private static ListOffsetsPartitionResponse result(ListOffsetsResponse response) {
        return response.topics().getFirst().partitions().getFirst();
    }

    // ------------------------------------------------------------------ administration

    DeleteRecordsPartitionResult deleteRecords(long before) {
        var topic = new DeleteRecordsTopic(at.topic(), List.of(new DeleteRecordsPartition(at.partition(), before)));
        return script.call(
                        leader(), new DeleteRecordsRequest(List.of(topic), TIMEOUT_MS), 2, DeleteRecordsResponse.class)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    /** Changes the topic's configs; an empty value deletes one. */
    void configure(Map<String, String> configs) {
        assertEquals(ErrorCode.NONE, script.alterConfigs(TieredScript.TOPIC_RESOURCE, at.topic(), configs));
    }

    /** Starts a reassignment. */
    void reassign(List<Integer> replicas) {
        var request = new AlterPartitionReassignmentsRequest(
                TIMEOUT_MS,
                true,
                List.of(new ReassignableTopic(
                        at.topic(), List.of(new ReassignablePartition(at.partition(), replicas)))));
        var response = script.call(script.anyBroker(), request, 1, AlterPartitionReassignmentsResponse.class);
        assertEquals(0, response.errorCode(), response.toString());
        assertEquals(0, response.responses().getFirst().partitions().getFirst().errorCode(), response.toString());
    }

    /** Makes an in-sync replica the preferred one, and waits until it leads. */
    void moveLeaderTo(int broker) {
        List<Integer> replicas = new ArrayList<>(List.of(broker));
        state().replicas().stream().filter(id -> id != broker).forEach(replicas::add);
        reassign(replicas);
        elect(false);
        script.await("broker " + broker + " leads " + at, () -> leader() == broker);
    }

    /** Requests a preferred or an unclean election. */
    ElectLeadersResponse elect(boolean unclean) {
        var partitions = List.of(new ElectLeadersRequest.TopicPartitions(at.topic(), List.of(at.partition())));
        var request = new ElectLeadersRequest((byte) (unclean ? 1 : 0), partitions, TIMEOUT_MS);
        return script.call(script.anyBroker(), request, 2, ElectLeadersResponse.class);
    }

    // ------------------------------------------------------------------ inspection

    UUID topicId() {
        return script.image().topic(at.topic()).orElseThrow().id();
    }

    PartitionImage state() {
        return script.image().partition(topicId(), at.partition()).orElseThrow();
    }

    /** Waits until the leader of the committed metadata acts as such. */
    int leader() {
        script.await(
                at + " has a leader",
                () -> findReplica(state().leader())
                        .filter(replica -> replica.replica().isLeader())
                        .isPresent());
        return state().leader();
    }

    Optional<PartitionAccess> findReplica(int broker) {
        List<PartitionAccess> found = new ArrayList<>();
        ReplicaInspector.each(script.cluster.hosts, (host, replica) -> {
            if (host.id() == broker && replica.name().equals(at.toString())) {
                found.add(replica);
            }
        });
        return found.stream().findFirst();
    }

    PartitionAccess replica(int broker) {
        return findReplica(broker).orElseThrow(() -> new AssertionError("broker " + broker + " has no open " + at));
    }

    long localStart(int broker) {
        return replica(broker).log().logStartOffset();
    }

    boolean hasHead() {
        return script.image().tiering().head(topicId(), at.partition()) != null;
    }

    /** The committed head. */
    RemoteLogHead head() {
        return Objects.requireNonNull(script.image().tiering().head(topicId(), at.partition()), "there is no head");
    }

    /** The objects of the committed head, in offset order. */
    List<ObjectEntry> objects() {
        return script.inspector.objects(head().manifest());
    }

    /** Waits until the head covers the leader's whole log. */
    void awaitUploaded() {
        long end = replica(leader()).log().logEndOffset();
        script.await(at + " is uploaded up to " + end, () -> hasHead() && head().nextUploadOffset() >= end);
        script.run(20);
    }

    /** Waits until every open replica has deleted its records below {@code offset}. */
    void awaitLocalStart(long offset) {
        script.await(
                at + " starts locally at " + offset,
                () -> state().replicas().stream()
                        .flatMap(broker -> findReplica(broker).stream())
                        .allMatch(replica -> replica.log().logStartOffset() >= offset));
    }

    /** Waits until all records are only in the bucket. */
    void awaitOffloaded() {
        awaitUploaded();
        awaitLocalStart(head().nextUploadOffset());
    }
}
