package io.odradek.broker.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.authorizer.AuthorizingTestNode;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.ClientSoftware;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.AccessImage.QuotaEntity;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.quota.QuotaTrackers;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class QuotaEnforcingHandlerTest {
    private static final long SECOND = 1_000_000_000;
    private static final short VERSION = 12;
    private static final UUID RANDOM = new UUID(0x4000, 7);
    private static final FetchResponse RESPONSE = FetchResponse.builder().build();

    private final MetadataView metadata = new MetadataView();
    private final List<Integer> requestedBytes = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private long now;

    private final ApiHandler<FetchRequest> fetch = new ApiHandler<>() {
        @Override
        public ApiKey key() {
            return ApiKey.FETCH;
        }

        @Override
        public short minVersion() {
            return 0;
        }

        @Override
        public short maxVersion() {
            return VERSION;
        }

        // Takes one second of request time.
        @Override
        public void handle(RequestContext context, FetchRequest request, Responder responder) {
            requestedBytes.add(request.maxBytes());
            now += SECOND;
            responder.reply(RESPONSE);
        }
    };

    private final Responder responder = new Responder() {
        @Override
        public void pause(int milliseconds) {
            events.add("wait " + milliseconds);
        }

        @Override
        public void reply(Response response) {
            events.add("answer " + ((FetchResponse) response).throttleTimeMs());
        }

        @Override
        public void noReply() {}

        @Override
        public void close(String reason) {
            events.add("closed");
        }
    };

    private final ClientQuotaManager quotas =
            new ClientQuotaManager(metadata, new QuotaTrackers(11, SECOND), () -> now);

    private void set(String key, double value) {
        ClusterImage before = metadata.current();
        var record = AccessRecords.quota(new QuotaEntity(Map.of("user", "anna")), key, value);
        metadata.publish(ImageDelta.between(before, before.apply(before.offset() + 1, 1, List.of(record))));
    }

    private void send(String client, int replica) {
        var handlers = QuotaEnforcingHandler.around(new HandlerRegistry(List.of(fetch)), quotas);
        @SuppressWarnings("unchecked") // It is registered under this key.
        var metered = (ApiHandler<FetchRequest>) Objects.requireNonNull(handlers.find(ApiKey.FETCH.id()));
        var context = new RequestContext(
                VERSION,
                client,
                "10.0.0.1",
                client.equals("other") ? "User:other" : "User:anna",
                false,
                "OUT",
                new ManualShard(),
                ClientSoftware.UNKNOWN,
                null,
                TopicPermissions.ALL,
                null,
                AuthorizingTestNode.tokenOf(client));
        metered.handle(
                context,
                FetchRequest.builder().replicaId(replica).maxBytes(1_000).build(),
                responder);
    }

    @Test
    void clientAboveQuotaGetsThrottleTimeAndIsMuted() {
        send("app", -1);
        set("consumer_byte_rate", 1);
        send("app", -1);
        int wait = 1_000 * (RESPONSE.size(VERSION) - 10);
        assertEquals(List.of(1_000, 10), requestedBytes);
        assertEquals(List.of("answer 0", "wait " + wait, "answer " + wait), events);
    }

    @Test
    void otherUsersAndFollowersAreNotThrottled() {
        set("consumer_byte_rate", 1);
        send("other", -1);
        send(register(RANDOM), 2);
        assertEquals(List.of(1_000, 1_000), requestedBytes);
        assertEquals(List.of("answer 0", "answer 0"), events);
    }

    @Test
    void aReplicaIdDoesNotExemptAClient() {
        set("consumer_byte_rate", 1);
        send("app", 2);
        assertEquals(List.of(10), requestedBytes);
    }

    @Test
    void anUnregisteredIncarnationIsNeitherServedNorThrottled() {
        set("consumer_byte_rate", 1);
        send(AuthorizingTestNode.withToken(RANDOM), 2);
        assertEquals(List.of("closed"), events);
    }

    private String register(UUID incarnation) {
        ClusterImage before = metadata.current();
        var broker = new BrokerImage(2, before.offset() + 1, incarnation, List.of(), "", false, false, List.of());
        metadata.publish(
                ImageDelta.between(before, before.apply(before.offset() + 1, 1, List.of(ImageRecords.broker(broker)))));
        return AuthorizingTestNode.withToken(incarnation);
    }

    /** Three seconds of request time exceed the burst allowance of a 10 % quota. */
    @Test
    void requestTimeThrottlesLaterRequestsByAtMostOneSecond() {
        set("request_percentage", 10);
        send("app", -1);
        send("app", -1);
        send("app", -1);
        assertEquals(List.of("answer 0", "answer 0", "wait 1000", "answer 1000"), events);
    }
}
