package io.odradek.broker.authorizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.broker.authorizer.Authorizer.Mode;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.support.ManualShard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ProduceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Covers what the comparison with Apache Kafka's responses, made in other tests, cannot show. */
final class ApiGuardsTest {
    private final Authorizer authorizer = new Authorizer(
            new Authorizer.Policy(Set.of("User:admin"), false, "User:broker"::equals, "IN"),
            Mode.ENFORCE,
            new MetadataView()::current,
            null);
    private final List<String> events = new ArrayList<>();

    /** A handler of one API that has no error response. */
    private record SilentHandler<Q extends Request>(ApiKey key, List<Q> handled) implements ApiHandler<Q> {
        @Override
        public short minVersion() {
            return 0;
        }

        @Override
        public short maxVersion() {
            return 9;
        }

        @Override
        public void handle(RequestContext context, Q request, Responder responder) {
            handled.add(request);
            responder.noReply();
        }

        @Override
        public Optional<Response> failure(RequestContext context, Q request, ErrorCode error, String message) {
            return Optional.empty();
        }
    }

    private final Responder responder = new Responder() {
        @Override
        public void reply(Response response) {
            events.add(response.toString());
        }

        @Override
        public void noReply() {
            events.add("nothing");
        }

        @Override
        public void close(String reason) {
            events.add("closed");
        }
    };

    @Test
    void anApiWithoutAGuardIsNotServed() {
        var handlers = new HandlerRegistry(List.of(new SilentHandler<>(ApiKey.VOTE, new ArrayList<>())));
        assertThrows(IllegalStateException.class, () -> ApiGuards.around(handlers, authorizer, false));
    }

    /** As in Apache Kafka: a producer with acks=0 has no other way to learn of the denial. */
    @Test
    void denialWithoutAResponseClosesTheConnection() {
        List<ProduceRequest> handled = new ArrayList<>();
        var guarded = ApiGuards.around(
                new HandlerRegistry(List.of(new SilentHandler<>(ApiKey.PRODUCE, handled))), authorizer, false);
        @SuppressWarnings("unchecked") // It is registered under this key.
        var produce = (ApiHandler<ProduceRequest>) Objects.requireNonNull(guarded.find(ApiKey.PRODUCE.id()));
        var request = ProduceRequest.builder()
                .topicData(List.of(
                        ProduceRequest.TopicProduceData.builder().name("wool").build()))
                .build();
        produce.handle(context("User:anna"), request, responder);
        assertEquals(List.of(), handled);
        assertEquals(List.of("closed"), events);
        produce.handle(context("User:admin"), request, responder);
        assertEquals(List.of(request), handled);
        assertEquals(List.of("closed", "nothing"), events);
    }

    private static RequestContext context(String principal) {
        return new RequestContext((short) 9, "client", "10.0.0.1", principal, "OUT", new ManualShard());
    }
}
