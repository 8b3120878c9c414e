package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.node.BugHooks;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterShareGroupOffsetsRequest;
import io.odradek.wire.message.AlterShareGroupOffsetsResponse;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.EndTxnRequest;
import io.odradek.wire.message.EndTxnResponse;
import io.odradek.wire.message.FindCoordinatorRequest;
import io.odradek.wire.message.FindCoordinatorResponse;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.ShareAcknowledgeRequest;
import io.odradek.wire.message.ShareAcknowledgeRequest.AcknowledgePartition;
import io.odradek.wire.message.ShareAcknowledgeRequest.AcknowledgeTopic;
import io.odradek.wire.message.ShareAcknowledgeRequest.AcknowledgementBatch;
import io.odradek.wire.message.ShareAcknowledgeResponse;
import io.odradek.wire.message.ShareFetchRequest;
import io.odradek.wire.message.ShareFetchRequest.FetchPartition;
import io.odradek.wire.message.ShareFetchRequest.FetchTopic;
import io.odradek.wire.message.ShareFetchResponse;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A simulated cluster with one topic and one share group, driven one request at a time. Broker 1 leads the topic. */
final class ShareScript {
    static final String TOPIC = "jobs";
    static final String GROUP = "crew";
    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte RENEW = 4;

    private static final int LEADER = 1;
    private static final List<Integer> REPLICAS = List.of(LEADER, 2, 3);
    private static final byte TOPIC_RESOURCE = 2;
    private static final byte GROUP_RESOURCE = 32;
    private static final byte RECORD_LIMIT = 1;
    private static final long START_MS = 1_750_000_000_000L;

    final ScriptedCluster cluster;
    private final SimClient admin;

    ShareScript() {
        this(new ScriptedCluster(1, Map.of("share.coordinator.state.topic.num.partitions", "1"), BugHooks.NONE));
        createTopic();
    }

    /** For a cluster that has the topic already. */
    ShareScript(ScriptedCluster cluster) {
        this.cluster = cluster;
        this.admin = cluster.client();
    }

    void createTopic() {
        var topic = CreateTopicsRequest.CreatableTopic.builder()
                .name(TOPIC)
                .numPartitions(-1)
                .replicationFactor((short) -1)
                .assignments(List.of(new CreateTopicsRequest.CreatableReplicaAssignment(0, REPLICAS)));
        change(new CreateTopicsRequest(List.of(topic.build()), 2_000, false), 7);
    }

    void deleteTopic() {
        change(
                DeleteTopicsRequest.builder()
                        .topicNames(List.of(TOPIC))
                        .timeoutMs(2_000)
                        .build(),
                5);
    }

    void addPartition() {
        var replicas = List.of(new CreatePartitionsRequest.CreatePartitionsAssignment(REPLICAS));
        var grown = new CreatePartitionsTopic(TOPIC, topic().partitions().size() + 1, replicas);
        change(new CreatePartitionsRequest(List.of(grown), 2_000, false), 3);
    }

    void awaitPreferredLeaders() {
        cluster.await(
                "broker 1 leads", 60_000, () -> topic().partitions().stream().allMatch(one -> one.leader() == LEADER));
    }

    private void change(Request request, int version) {
        var _ = await(send(admin, LEADER, request, version));
        cluster.awaitInSync();
        cluster.run(100);
    }

    void configureGroup(String key, Object value) {
        configure(GROUP_RESOURCE, GROUP, key, value);
    }

    void configureTopic(String key, Object value) {
        configure(TOPIC_RESOURCE, TOPIC, key, value);
    }

    private void configure(byte type, String name, String key, Object value) {
        var resource =
                new AlterConfigsResource(type, name, List.of(new AlterableConfig(key, (byte) 0, value.toString())));
        var response = (IncrementalAlterConfigsResponse)
                await(send(admin, LEADER, new IncrementalAlterConfigsRequest(List.of(resource), false), 1));
        assertEquals(0, response.responses().getFirst().errorCode(), response.toString());
        cluster.run(50);
    }

    void resetOffset(int partition, long offset) {
        var start = new AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition(partition, offset);
        var topic = new AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic(TOPIC, List.of(start));
        var _ = coordinator(
                0,
                new AlterShareGroupOffsetsRequest(GROUP, List.of(topic)),
                0,
                AlterShareGroupOffsetsResponse.class,
                AlterShareGroupOffsetsResponse::errorCode);
    }

    /** One batch of records of 100 bytes. */
    void produce(int partition, int records) {
        produce(null, partition, new BatchBuilder(), records, List.of());
    }

    private void produce(
            @Nullable String transactionalId,
            int partition,
            BatchBuilder batch,
            int records,
            List<LogRecord.Header> headers) {
        for (int i = 0; i < records; i++) {
            batch.add(nowMs(), null, ByteBuffer.allocate(100), headers);
        }
        var data = List.of(new PartitionProduceData(partition, new ByteRecords(batch.build())));
        var request = new ProduceRequest(
                transactionalId, (short) -1, 2_000, List.of(new TopicProduceData(TOPIC, Uuids.ZERO, data)));
        var response = (ProduceResponse) await(send(admin, LEADER, request, 12));
        assertEquals(
                0,
                response.responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    /** An open transaction. */
    interface Transaction {
        void end(boolean commit);
    }

    /** Writes records to partition 0 that are due after {@code delayMs}. */
    Transaction transaction(int records, long delayMs) {
        String id = "writer-" + nowMs();
        var init = InitProducerIdRequest.builder()
                .transactionalId(id)
                .transactionTimeoutMs(60_000)
                .build();
        var producer = coordinator(1, init, 4, InitProducerIdResponse.class, InitProducerIdResponse::errorCode);
        var due =
                new LogRecord.Header("delivery.time", StandardCharsets.UTF_8.encode(Long.toString(nowMs() + delayMs)));
        produce(
                id,
                0,
                new BatchBuilder()
                        .producer(producer.producerId(), producer.producerEpoch(), 0)
                        .transactional(),
                records,
                List.of(due));
        return commit -> {
            var end = new EndTxnRequest(id, producer.producerId(), producer.producerEpoch(), commit);
            var _ = coordinator(1, end, 5, EndTxnResponse.class, EndTxnResponse::errorCode);
            cluster.run(100);
        };
    }

    long nowMs() {
        return START_MS + cluster.world.scheduler().nowNanos() / 1_000_000;
    }

    private TopicImage topic() {
        return LatestMetadata.of(cluster.hosts).orElseThrow().topic(TOPIC).orElseThrow();
    }

    /** Retries until it succeeds. Each internal topic has one partition, so any key finds the coordinator. */
    private <R> R coordinator(int keyType, Request request, int version, Class<R> type, ToIntFunction<R> error) {
        var find = FindCoordinatorRequest.builder()
                .key(GROUP)
                .keyType((byte) keyType)
                .build();
        for (int attempt = 0; attempt < 100; attempt++) {
            var found = (FindCoordinatorResponse) await(send(admin, LEADER, find, 3));
            if (found.errorCode() == 0) {
                R response = type.cast(await(send(admin, found.nodeId(), request, version)));
                if (error.applyAsInt(response) == 0) {
                    return response;
                }
            }
            cluster.run(50);
        }
        throw new AssertionError("request never succeeded: " + request);
    }

    private static CompletableFuture<Response> send(SimClient client, int broker, Request request, int version) {
        var response = new CompletableFuture<Response>();
        client.call(
                broker,
                request,
                version,
                response::complete,
                why -> response.completeExceptionally(new AssertionError(why)));
        return response;
    }

    <R> R await(CompletableFuture<R> response) {
        cluster.await("a response arrives", 10_000, response::isDone);
        return response.join();
    }

    /** The acquired records, each as {@code partition@offset}. */
    static List<String> acquired(ShareFetchResponse response) {
        return partitions(response)
                .flatMap(partition -> partition.acquiredRecords().stream()
                        .flatMap(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                                .boxed())
                        .map(offset -> partition.partitionIndex() + "@" + offset))
                .toList();
    }

    static Stream<ShareFetchResponse.PartitionData> partitions(ShareFetchResponse response) {
        assertEquals(0, response.errorCode());
        return response.responses().stream().flatMap(topic -> topic.partitions().stream());
    }

    /** A new member that has not fetched yet. */
    Member join() {
        Member member = new Member();
        member.rebalance();
        return member;
    }

    /** A new member, for which the group's start offsets have been chosen and nothing was available. */
    Member idleMember() {
        Member member = join();
        assertEquals(List.of(), member.poll(1));
        return member;
    }

    /** A share consumer that fetches only the partitions it is assigned. */
    final class Member {
        private final SimClient client = cluster.client();
        private final String id = "member-" + client.host();
        private List<Integer> assigned = List.of();
        private int memberEpoch;
        private int sessionEpoch;
        private int broker = LEADER;

        /** Begins a new share session with another broker. */
        void moveTo(int newLeader) {
            broker = newLeader;
            sessionEpoch = 0;
        }

        ShareGroupHeartbeatResponse heartbeat() {
            var request = new ShareGroupHeartbeatRequest(GROUP, id, memberEpoch, null, List.of(TOPIC));
            var response = coordinator(
                    0, request, 1, ShareGroupHeartbeatResponse.class, ShareGroupHeartbeatResponse::errorCode);
            memberEpoch = response.memberEpoch();
            var assignment = response.assignment();
            if (assignment != null) {
                assigned = assignment.topicPartitions().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .toList();
            }
            return response;
        }

        /** Sends enough heartbeats to be assigned new partitions. */
        void rebalance() {
            for (int i = 0; i < 3; i++) {
                heartbeat();
                cluster.run(600);
            }
        }

        void leave() {
            var _ = await(send(client, broker, new ShareAcknowledgeRequest(GROUP, id, -1, false, List.of()), 2));
            memberEpoch = -1;
            heartbeat();
        }

        /** Waits for at most 2 s. */
        CompletableFuture<ShareFetchResponse> fetch(int recordsMax, int minBytes) {
            return fetch(assigned, recordsMax, minBytes);
        }

        CompletableFuture<ShareFetchResponse> fetch(List<Integer> indexes, int recordsMax, int minBytes) {
            var partitions = indexes.stream()
                    .map(index -> new FetchPartition(index, 0, List.of()))
                    .toList();
            var request = ShareFetchRequest.builder()
                    .groupId(GROUP)
                    .memberId(id)
                    .shareSessionEpoch(sessionEpoch++)
                    .maxWaitMs(2_000)
                    .minBytes(minBytes)
                    .maxBytes(1 << 20)
                    .maxRecords(recordsMax)
                    .shareAcquireMode(RECORD_LIMIT)
                    .topics(List.of(new FetchTopic(topic().id(), partitions)));
            return send(client, broker, request.build(), 2).thenApply(ShareFetchResponse.class::cast);
        }

        List<String> poll(int recordsMax) {
            return acquired(await(fetch(recordsMax, 1)));
        }

        /** Polls until nothing more arrives. */
        List<String> drain() {
            List<String> all = new ArrayList<>(poll(500));
            for (List<String> more = poll(500); !more.isEmpty(); more = poll(500)) {
                all.addAll(more);
            }
            return all;
        }

        /** For records of partition 0. */
        ErrorCode acknowledge(long first, long last, byte type) {
            var partition = new AcknowledgePartition(0, List.of(new AcknowledgementBatch(first, last, List.of(type))));
            var topics = List.of(new AcknowledgeTopic(topic().id(), List.of(partition)));
            var response = (ShareAcknowledgeResponse) await(send(
                    client, broker, new ShareAcknowledgeRequest(GROUP, id, sessionEpoch++, type == RENEW, topics), 2));
            return ErrorCode.forCode(
                    response.responses().getFirst().partitions().getFirst().errorCode());
        }
    }
}
