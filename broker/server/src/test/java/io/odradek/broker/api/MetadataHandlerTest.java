package io.odradek.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataRequest.MetadataRequestTopic;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.MetadataResponse.MetadataResponsePartition;
import io.odradek.wire.message.MetadataResponse.MetadataResponseTopic;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MetadataHandlerTest {
    private static final TopicImage TOPIC = TestImages.topic(
            "t",
            TestImages.partition(0, 1, 1, 2, 3),
            TestImages.partition(1, 2, 2, 1),
            TestImages.partition(2, 3, 3, 1),
            TestImages.partition(3, -1, 2));
    private static final List<BrokerImage> BROKERS = List.of(
            TestImages.broker(1, false, "PLAINTEXT"),
            TestImages.broker(2, true, "PLAINTEXT"),
            TestImages.broker(3, false, "OTHER"));

    private final ManualShard shard = new ManualShard();
    private final MetadataView view = TestImages.view(TestImages.image(BROKERS, List.of(TOPIC)));
    private final FakeTransport transport = new FakeTransport();
    private final MetadataHandler handler = handler(true);

    private MetadataHandler handler(boolean autoCreate) {
        MetadataOffsetWaiters waits = new MetadataOffsetWaiters(shard, view);
        return new MetadataHandler(
                view,
                new AutoTopicCreator(
                        autoCreate,
                        new ControllerForwarder(transport, waits, new RequestIdGenerator(new UUID(7, 7)), 1000)),
                1,
                _ -> {});
    }

    private static MetadataRequest all() {
        return MetadataRequest.builder().topics(null).build();
    }

    private static MetadataRequest named(String... names) {
        return MetadataRequest.builder()
                .topics(java.util.Arrays.stream(names)
                        .map(n -> MetadataRequestTopic.builder().name(n).build())
                        .toList())
                .build();
    }

    private MetadataResponse send(int version, MetadataRequest request) {
        return HandlerCall.now(handler, version, request, MetadataResponse.class);
    }

    private static ErrorCode error(MetadataResponseTopic topic) {
        return ErrorCode.forCode(topic.errorCode());
    }

    @Test
    void listsLiveBrokersReachableThroughThisListener() {
        MetadataResponse response = send(12, all());
        assertEquals(1, response.brokers().size());
        assertEquals("host1", response.brokers().getFirst().host());
        assertEquals(9001, response.brokers().getFirst().port());
        assertEquals("rack1", response.brokers().getFirst().rack());
        assertEquals("cluster", response.clusterId());
        assertEquals(1, response.controllerId());
    }

    @Test
    void describesPartitionsAsSeenFromThisListener() {
        MetadataResponseTopic topic = send(12, all()).topics().getFirst();
        assertEquals(TOPIC.id(), topic.topicId());
        List<MetadataResponsePartition> partitions = topic.partitions();
        assertEquals(0, partitions.get(0).errorCode());
        assertEquals(1, partitions.get(0).leaderId());
        assertEquals(3, partitions.get(0).leaderEpoch());
        assertEquals(List.of(1, 2, 3), partitions.get(0).replicaNodes());
        assertEquals(List.of(2), partitions.get(0).offlineReplicas());
        assertEquals(ErrorCode.LEADER_NOT_AVAILABLE.code(), partitions.get(1).errorCode(), "fenced");
        assertEquals(-1, partitions.get(1).leaderId());
        assertEquals(ErrorCode.LISTENER_NOT_FOUND.code(), partitions.get(2).errorCode(), "elsewhere");
        assertEquals(ErrorCode.LEADER_NOT_AVAILABLE.code(), partitions.get(3).errorCode());
    }

    @Test
    void oldVersionsGetErrorsTheySupport() {
        List<MetadataResponsePartition> v5 = send(5, all()).topics().getFirst().partitions();
        assertEquals(ErrorCode.LEADER_NOT_AVAILABLE.code(), v5.get(2).errorCode());
        MetadataResponse v0 =
                send(0, MetadataRequest.builder().topics(List.of()).build());
        MetadataResponsePartition first = v0.topics().getFirst().partitions().getFirst();
        assertEquals(List.of(1), first.replicaNodes());
        assertEquals(ErrorCode.REPLICA_NOT_AVAILABLE.code(), first.errorCode());
        assertEquals(1, first.leaderId());
        assertTrue(send(1, MetadataRequest.builder().topics(List.of()).build())
                .topics()
                .isEmpty());
    }

    @Test
    void findsTopicsByIdAndRejectsUnknownIds() {
        MetadataRequest request = MetadataRequest.builder()
                .topics(List.of(
                        new MetadataRequestTopic(TOPIC.id(), null), new MetadataRequestTopic(new UUID(8, 8), null)))
                .build();
        MetadataResponse response = send(12, request);
        assertEquals("t", response.topics().get(0).name());
        assertEquals(ErrorCode.UNKNOWN_TOPIC_ID, error(response.topics().get(1)));
        assertEquals(new UUID(8, 8), response.topics().get(1).topicId());
    }

    @Test
    void authorizedOperationsAreReturnedOnlyOnRequest() {
        MetadataResponse response = send(
                8, all().toBuilder().includeClusterAuthorizedOperations(true).build());
        assertEquals(AuthorizedOperations.CLUSTER, response.clusterAuthorizedOperations());
        assertEquals(AuthorizedOperations.OMITTED, response.topics().getFirst().topicAuthorizedOperations());
    }

    @Test
    void topicIsNotCreatedIfClientOrBrokerDisablesAutoCreation() {
        MetadataRequest noAutoCreate =
                named("new").toBuilder().allowAutoTopicCreation(false).build();
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                error(send(12, noAutoCreate).topics().getFirst()));
        MetadataResponse disabled = HandlerCall.now(handler(false), 12, named("new"), MetadataResponse.class);
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, error(disabled.topics().getFirst()));
        assertTrue(transport.forwarded.isEmpty());
    }

    @Test
    void illegalAndInternalNamesAreNeverCreated() {
        MetadataResponse response = send(12, named("a b", "..", "__consumer_offsets"));
        assertEquals(ErrorCode.INVALID_TOPIC_EXCEPTION, error(response.topics().get(0)));
        assertEquals(ErrorCode.INVALID_TOPIC_EXCEPTION, error(response.topics().get(1)));
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, error(response.topics().get(2)));
        assertTrue(transport.forwarded.isEmpty());
    }

    private void created(@Nullable ErrorCode error, long offset) {
        createdAll(Map.of("new", error == null ? ErrorCode.NONE : error), offset);
    }

    private void createdAll(Map<String, ErrorCode> results, long offset) {
        CreateTopicsResponse response = CreateTopicsResponse.builder()
                .topics(results.entrySet().stream()
                        .map(it -> CreateTopicsResponse.CreatableTopicResult.builder()
                                .name(it.getKey())
                                .topicId(Limits.ZERO_UUID)
                                .errorCode(it.getValue().code())
                                .build())
                        .toList())
                .build();
        ByteBuffer body = ByteBuffer.allocate(response.size((short) 7));
        response.write(new WireWriter(body), (short) 7);
        transport
                .forwardResponses
                .getLast()
                .complete(ForwardResponse.newBuilder()
                        .setBody(ByteString.copyFrom(body.flip()))
                        .setMetadataOffset(offset)
                        .build());
        shard.run();
    }

    @Test
    void autoCreatedTopicIsReturnedOnceVisibleLocally() {
        HandlerCall call = HandlerCall.of(handler, 12, named("t", "new"));
        assertTrue(call.replies.isEmpty());
        CreateTopicsRequest sent = CreateTopicsRequest.read(
                new WireReader(transport.forwarded.getFirst().getBody().asReadOnlyByteBuffer()), (short) 7);
        assertEquals(1, sent.topics().size());
        assertEquals("new", sent.topics().getFirst().name());
        assertEquals(-1, sent.topics().getFirst().numPartitions());
        created(null, 11);
        assertTrue(call.replies.isEmpty(), "the topic is not visible yet");
        ClusterImage before = view.current();
        view.publish(ImageDelta.between(
                before,
                before.apply(11, 1, ImageRecords.topic(TestImages.topic("new", TestImages.partition(0, 1, 1))))));
        shard.run();
        MetadataResponse response = (MetadataResponse) call.replies.getFirst();
        assertEquals(ErrorCode.NONE, error(response.topics().get(0)));
        assertEquals(ErrorCode.NONE, error(response.topics().get(1)));
        assertEquals(1, response.topics().get(1).partitions().size());
    }

    @Test
    void failedCreationReturnsItsError() {
        HandlerCall call = HandlerCall.of(handler, 12, named("new"));
        created(ErrorCode.INVALID_REPLICATION_FACTOR, 0);
        MetadataResponse response = (MetadataResponse) call.replies.getFirst();
        assertEquals(
                ErrorCode.INVALID_REPLICATION_FACTOR, error(response.topics().getFirst()));
        assertEquals(1, transport.forwarded.size());
    }

    @Test
    void aTopicThatMayOnlyHaveOverfilledTheRequestIsRefusedOnceItIsAlone() {
        HandlerCall both = HandlerCall.of(handler, 12, named("new", "other"));
        createdAll(Map.of("other", ErrorCode.NONE, "new", ErrorCode.POLICY_VIOLATION), 0);
        assertEquals(ErrorCode.LEADER_NOT_AVAILABLE, firstError(both));

        HandlerCall alone = HandlerCall.of(handler, 12, named("new"));
        created(ErrorCode.POLICY_VIOLATION, 0);
        assertEquals(ErrorCode.POLICY_VIOLATION, firstError(alone));
    }

    @Test
    void concurrentRequestsCreateTopicOnce() {
        HandlerCall first = HandlerCall.of(handler, 12, named("new"));
        HandlerCall second = HandlerCall.of(handler, 12, named("new"));
        assertEquals(1, transport.forwarded.size());
        ClusterImage before = view.current();
        view.publish(ImageDelta.between(
                before,
                before.apply(11, 1, ImageRecords.topic(TestImages.topic("new", TestImages.partition(0, 1, 1))))));
        created(null, 11);
        assertEquals(ErrorCode.NONE, firstError(first));
        assertEquals(ErrorCode.NONE, firstError(second));
    }

    @Test
    void topicThatMayHaveBeenCreatedGetsRetriableError() {
        HandlerCall lostRace = HandlerCall.of(handler, 12, named("new"));
        created(ErrorCode.TOPIC_ALREADY_EXISTS, 0);
        assertEquals(ErrorCode.LEADER_NOT_AVAILABLE, firstError(lostRace));

        HandlerCall timedOut = HandlerCall.of(handler, 12, named("new"));
        transport.forwardResponses.getLast().completeExceptionally(new TimeoutException());
        assertEquals(ErrorCode.LEADER_NOT_AVAILABLE, firstError(timedOut));

        var _ = HandlerCall.of(
                handler,
                12,
                named(IntStream.range(0, 1_000).mapToObj(i -> "t" + i).toArray(String[]::new)));
        assertEquals(ErrorCode.LEADER_NOT_AVAILABLE, firstError(HandlerCall.of(handler, 12, named("over-the-limit"))));
    }

    private static ErrorCode firstError(HandlerCall call) {
        return error(((MetadataResponse) call.replies.getFirst()).topics().getFirst());
    }

    @Test
    void onlyBrokerWithCurrentMetadataReportsUnknownTopic() {
        var request = MetadataRequest.builder()
                .topics(List.of(MetadataRequest.MetadataRequestTopic.builder()
                        .name("created-since")
                        .build()))
                .build();
        for (boolean current : List.of(true, false)) {
            HandlerCall call = HandlerCall.of(new StaleMetadataHandler<>(handler(false), () -> current), 12, request);
            assertEquals(
                    current ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.LEADER_NOT_AVAILABLE,
                    ErrorCode.forCode(((MetadataResponse) call.replies.getFirst())
                            .topics()
                            .getFirst()
                            .errorCode()));
        }
    }

    @Test
    void topicsBeyondThoseBeingCreatedGetARetriableErrorAndAreCreatedByTheRetry() {
        String[] names = IntStream.range(0, 10_000).mapToObj(i -> "many-" + i).toArray(String[]::new);
        HandlerCall many = HandlerCall.of(handler, 12, named(names));
        assertEquals(
                ErrorCode.LEADER_NOT_AVAILABLE,
                error(send(12, named("new")).topics().getFirst()));
        assertEquals(1, transport.forwarded.size());
        createdAll(Map.of(), 0);
        ((MetadataResponse) many.replies.getFirst())
                .topics()
                .forEach(topic -> assertEquals(ErrorCode.LEADER_NOT_AVAILABLE, error(topic)));
        var _ = HandlerCall.of(handler, 12, named("new"));
        assertEquals(2, transport.forwarded.size());
    }
}
