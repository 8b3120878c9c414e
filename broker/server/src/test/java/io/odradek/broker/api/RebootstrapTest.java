package io.odradek.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.net.handler.ClientSoftware;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.TopicOwnership;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.MetadataResponse.MetadataResponseBroker;
import io.odradek.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RebootstrapTest {
    private static final TopicImage TOPIC = TestImages.topic("t", TestImages.partition(0, 1, 1));
    private static final ClusterImage UNMOVED =
            TestImages.image(List.of(TestImages.broker(1, false, "PLAINTEXT")), List.of(TOPIC));
    private static final ClusterImage MOVED = UNMOVED.apply(
            11,
            1,
            List.of(MirrorRecords.owner(
                    TOPIC.id(),
                    TopicOwnership.newBuilder()
                            .setOwner("other")
                            .setRedirectUntilMs(Long.MAX_VALUE)
                            .build())));
    private static final List<MetadataResponseBroker> BROKERS = IntStream.rangeClosed(1, 3)
            .mapToObj(id -> new MetadataResponseBroker(id, "host" + id, 9092, null))
            .toList();

    private final HandlerCall call = new HandlerCall();

    private RequestContext client(String software) {
        return new RequestContext(
                (short) 13,
                "client",
                "127.0.0.1",
                "User:ANONYMOUS",
                false,
                "PLAINTEXT",
                call.connection,
                new ClientSoftware(software, "1", 0),
                null,
                TopicPermissions.ALL,
                null,
                null);
    }

    private MetadataResponse metadataOfBroker2(String software) {
        var topic =
                MetadataResponseTopic.builder().name("t").topicId(TOPIC.id()).build();
        var usual = MetadataResponse.builder()
                .brokers(BROKERS)
                .topics(List.of(topic))
                .build();
        Rebootstrap.reply(client(software), MOVED, usual, false, 2, call);
        return (MetadataResponse) call.replies.getFirst();
    }

    @Test
    void librdkafkaKeepsABrokerThatItCanReachAndLosesTheConnection() {
        MetadataResponse response = metadataOfBroker2("librdkafka");
        assertEquals(0, response.errorCode());
        assertEquals(List.of(BROKERS.get(1)), response.brokers());
        assertTrue(call.disconnectMs > 0);
    }

    @Test
    void javaGetsTheErrorAndKeepsTheConnection() {
        assertEquals(
                ErrorCode.REBOOTSTRAP_REQUIRED.code(),
                metadataOfBroker2("apache-kafka-java").errorCode());
        assertEquals(0, call.disconnectMs);
    }

    private List<Integer> refusedRepeats(String software, ClusterImage image) {
        return IntStream.range(0, 10)
                .filter(repeats -> Rebootstrap.mayKeepFormerCoordinator(client(software), image, repeats))
                .boxed()
                .toList();
    }

    @Test
    void onlyLibrdkafkasRepeatedLookupsAreRefusedAndOnlyWhereTopicsHaveMoved() {
        assertEquals(List.of(3, 7), refusedRepeats("librdkafka", MOVED));
        assertEquals(List.of(), refusedRepeats("librdkafka", UNMOVED));
        assertEquals(List.of(), refusedRepeats("apache-kafka-java", MOVED));
    }
}
