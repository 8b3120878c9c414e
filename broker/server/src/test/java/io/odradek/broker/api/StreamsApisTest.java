package io.odradek.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.api.streams.StreamsApis;
import io.odradek.broker.authorizer.ApiGuards;
import io.odradek.broker.authorizer.Authorizer;
import io.odradek.broker.authorizer.Authorizer.Mode;
import io.odradek.broker.coordinator.group.streams.StreamsSamples;
import io.odradek.broker.metadata.ControllerUnavailableException;
import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.StreamsGroupDescribeRequest;
import io.odradek.wire.message.StreamsGroupDescribeResponse;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the streams group handlers with authorization enabled. The source topic exists; the internal topics do not. */
final class StreamsApisTest {
    private static final int TOPIC = 2;
    private static final int GROUP = 3;
    private static final int LITERAL = 3;
    private static final int ALLOW = 3;
    private static final int READ = 3;
    private static final int CREATE = 5;
    private static final int DESCRIBE = 8;

    private final MetadataView view = TestImages.view(TestImages.withStreamsGroups(TestImages.image(
            List.of(TestImages.broker(1, false, "PLAINTEXT")),
            List.of(TestImages.topic("t", TestImages.partition(0, 1, 1))))));
    private final FakeTransport transport = new FakeTransport();
    private final ManualShard shard = new ManualShard();
    private final ControllerForwarder forwarder = new ControllerForwarder(
            transport, new MetadataOffsetWaiters(shard, view), new RequestIdGenerator(new UUID(7, 7)), 1000);
    private final HandlerRegistry handlers = ApiGuards.around(
            new HandlerRegistry(StreamsApis.handlers(
                    new SingleGroupCoordinator(view.current()), view, new StreamsTopicCreator(forwarder))),
            new Authorizer(new Authorizer.Policy(Set.of(), false, _ -> false, "IN"), Mode.ENFORCE, view::current, null),
            false);

    @Test
    void joinRequiresReadOnGroupAndDescribeOnEveryTopic() {
        assertEquals(ErrorCode.GROUP_AUTHORIZATION_FAILED.code(), join().errorCode());
        allow(READ, GROUP, "app");
        allow(DESCRIBE, TOPIC, "t", "words");
        assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), join().errorCode());
        allow(DESCRIBE, TOPIC, "counts");
        assertEquals(ErrorCode.NONE.code(), join().errorCode());
    }

    @Test
    void internalTopicsAreCreatedOnlyForAuthorizedClients() {
        allowToJoin();
        String status = String.valueOf(join().status());
        assertTrue(status.contains("words (the client is not authorized to create it)"), status);
        shard.run();
        assertEquals(0, transport.forwarded.size());
        allow(CREATE, TOPIC, "words", "counts");
        var _ = join();
        shard.run();
        assertEquals(1, transport.forwarded.size());
    }

    @Test
    void describeRequiresDescribeOnEveryTopicOfTheGroup() {
        allowToJoin();
        var _ = join();
        assertEquals(ErrorCode.NONE.code(), describe());
        publish(AccessRecords.removeAcl(id(DESCRIBE, "counts")));
        assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), describe());
    }

    @Test
    void disabledFeatureErrorExplainsHowToEnableIt() {
        allowToJoin();
        publish(ImageRecords.feature("streams.version", 0));
        assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), join().errorCode());
        assertTrue(String.valueOf(join().errorMessage()).contains("--feature streams.version=1"));
        assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), describe());
    }

    @Test
    void topicsBeyondThoseBeingCreatedAreLeftToLaterHeartbeats() {
        var creator = new StreamsTopicCreator(forwarder);
        var topics = IntStream.range(0, 10_000)
                .mapToObj(i -> CreateTopicsRequest.CreatableTopic.builder()
                        .name("t" + i)
                        .build())
                .toList();
        for (int from = 0; from < topics.size(); from += 1_000) {
            creator.create(HandlerCall.context(1), topics.subList(from, topics.size()));
            shard.run();
            var sent = CreateTopicsRequest.read(
                    new WireReader(transport.forwarded.getLast().getBody().asReadOnlyByteBuffer()), (short) 7);
            assertEquals(1_000, sent.topics().size());
            assertEquals("t" + from, sent.topics().getFirst().name());
            transport
                    .forwardResponses
                    .getLast()
                    .completeExceptionally(new ControllerUnavailableException("response lost"));
            shard.run();
        }
    }

    private StreamsGroupHeartbeatResponse join() {
        return send(StreamsSamples.join("app", "member", "process"), StreamsGroupHeartbeatResponse.class);
    }

    private short describe() {
        var request = new StreamsGroupDescribeRequest(List.of("app"), true, true);
        return send(request, StreamsGroupDescribeResponse.class)
                .groups()
                .getFirst()
                .errorCode();
    }

    private <Q extends Request, R extends Response> R send(Q request, Class<R> type) {
        @SuppressWarnings("unchecked") // It is registered under this key.
        var handler = (ApiHandler<Q>)
                Objects.requireNonNull(handlers.find(request.apiKey().id()));
        return HandlerCall.now(handler, 1, request, type);
    }

    private void allowToJoin() {
        allow(READ, GROUP, "app");
        allow(DESCRIBE, TOPIC, "t", "words", "counts");
    }

    private void allow(int operation, int resource, String... names) {
        for (String name : names) {
            publish(AccessRecords.acl(
                    id(operation, name), new Acl(resource, name, LITERAL, "User:*", "*", operation, ALLOW)));
        }
    }

    private static UUID id(int operation, String name) {
        return new UUID(operation, name.hashCode());
    }

    private void publish(MetadataRecord record) {
        ClusterImage before = view.current();
        view.publish(ImageDelta.between(before, before.apply(before.offset() + 1, 1, List.of(record))));
    }
}
