package io.odradek.broker.net;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.RequestHeader;
import io.odradek.wire.message.SaslAuthenticateRequest;
import io.odradek.wire.message.SaslHandshakeRequest;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** From a frame to its handler. Thread-safe: holds nothing that changes. */
final class RequestDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(RequestDispatcher.class);

    private final HandlerRegistry handlers;
    private final @Nullable Guest guest;

    /**
     * @param guest whose requests these are, when they must show who asks; null for the requests of
     *     all other connections
     */
    RequestDispatcher(HandlerRegistry handlers, @Nullable Guest guest) {
        this.handlers = handlers;
        this.guest = guest;
    }

    /**
     * Takes over {@code frame} and what is charged for it. On the connection's loop.
     *
     * <p>Only records are read from the frame while they are handled. Of every other request the
     * frame is free before that, for its handling may have to wait for others.
     */
    void dispatch(Connection connection, ByteBuf frame, @Nullable MemoryBudget charged) {
        Authentication who = connection.authentication();
        if (!who.refusal().isEmpty()) {
            Exchange.free(frame, charged); // One guess a connection: it is about to be closed.
            return;
        }
        if (who.awaitsMessage()) {
            hear(connection, frame, charged);
            return;
        }
        long now = System.nanoTime();
        boolean records = frame.getShort(frame.readerIndex()) == ApiKey.PRODUCE.id();
        ByteBuffer bytes = frame.nioBuffer();
        WireReader in = records ? new WireReader(bytes) : WireReader.copying(bytes);
        RequestHeader header;
        @Nullable ApiHandler<?> handler;
        try {
            header = Frames.readRequestHeader(in);
            handler = handlers.find(header.requestApiKey());
        } catch (MalformedMessageException | UnsupportedVersionException e) {
            abandon(connection, frame, charged, String.valueOf(e.getMessage()));
            return;
        }
        if (handler == null) {
            abandon(
                    connection,
                    frame,
                    charged,
                    Frames.apiKey(header) + ", which it asks for, is not served by this listener");
            return;
        }
        short version = header.requestApiVersion();
        if (version < handler.minVersion() || version > handler.maxVersion()) {
            refuse(connection, frame, charged, header, handler, now);
            return;
        }
        Request body;
        try {
            body = Frames.readRequestBody(in, header);
        } catch (MalformedMessageException e) {
            abandon(connection, frame, charged, "%s version %d: %s".formatted(handler.key(), version, e.getMessage()));
            return;
        }
        if (guest != null && !guest.mayAsk(body)) {
            abandon(connection, frame, charged, guest.refusal());
            return;
        }
        if (!records) {
            Exchange.free(frame, charged);
        }
        Exchange exchange = new Exchange(
                connection,
                records ? frame : null,
                records ? charged : null,
                handler.key(),
                version,
                header.correlationId(),
                now);
        connection.begin(exchange);
        if (body instanceof FetchRequest fetch && Guest.isOfBroker(fetch)) {
            exchange.isOfFollower();
        } else if (body instanceof ApiVersionsRequest greeting) {
            connection.greeted(greeting);
        }
        if (who.hears(handler.key())) {
            introduce(connection, body, exchange);
            return;
        }
        String hindrance = handler.key() == ApiKey.API_VERSIONS ? "" : who.hindrance();
        if (hindrance.isEmpty()) {
            handle(connection, handler, context(connection, header), body, exchange);
        } else {
            fail(connection, exchange, "it asks for %s %s".formatted(handler.key(), hindrance));
        }
    }

    /** A client shows who it is, or does so again. */
    private static void introduce(Connection connection, Request body, Exchange exchange) {
        Authentication who = connection.authentication();
        if (body instanceof SaslHandshakeRequest handshake) {
            Response answer = who.choose(handshake, exchange.version);
            connection.introduced(() -> exchange.reply(answer));
        } else {
            connection.afterStep(
                    who.hear((SaslAuthenticateRequest) body),
                    answer -> answer.ifPresentOrElse(exchange::reply, exchange::noReply));
        }
    }

    private static void hear(Connection connection, ByteBuf frame, @Nullable MemoryBudget charged) {
        ByteString message = ByteString.copyFrom(frame.nioBuffer());
        Exchange.free(frame, charged);
        connection.afterStep(connection.authentication().hear(message), answer -> answer.ifPresent(connection::send));
    }

    private static RequestContext context(Connection connection, RequestHeader header) {
        String clientId = header.clientId();
        Peer peer = connection.peer();
        return new RequestContext(
                header.requestApiVersion(),
                clientId == null ? "" : clientId,
                peer.host(),
                connection.authentication().principal(),
                connection.authentication().isByToken(),
                peer.listener(),
                connection.shard(),
                connection.software(),
                null,
                TopicRights.ALL,
                connection.authentication().pluginPrincipal());
    }

    @SuppressWarnings({"unchecked", "CatchingUnchecked"
    }) // The key decides a body's type; a bug in one handler must not take others down.
    private static <Q extends Request> void handle(
            Connection connection, ApiHandler<Q> handler, RequestContext context, Request body, Exchange exchange) {
        Q request = (Q) body;
        try {
            handler.handle(context, request, exchange);
            exchange.handled(System.nanoTime());
        } catch (RuntimeException e) {
            LOG.error(
                    "Handling {} version {} from client '{}' at {} failed; it is told"
                            + " UNKNOWN_SERVER_ERROR. This is a bug.",
                    handler.key(),
                    context.apiVersion(),
                    context.clientId(),
                    connection,
                    e);
            if (exchange.isAnswered()) {
                return;
            }
            Optional<Response> answer =
                    handler.failure(context, request, ErrorCode.UNKNOWN_SERVER_ERROR, "The broker's log says why.");
            if (answer.isPresent()) {
                exchange.reply(answer.get());
            } else {
                fail(connection, exchange, "its request failed and the protocol has no answer for that");
            }
        }
    }

    private static void refuse(
            Connection connection,
            ByteBuf frame,
            @Nullable MemoryBudget charged,
            RequestHeader header,
            ApiHandler<?> handler,
            long now) {
        Optional<Response> answer = handler.unsupportedVersion();
        if (answer.isEmpty()) {
            abandon(
                    connection,
                    frame,
                    charged,
                    "it speaks %s version %d; versions %d to %d are served"
                            .formatted(
                                    handler.key(),
                                    header.requestApiVersion(),
                                    handler.minVersion(),
                                    handler.maxVersion()));
            return;
        }
        Exchange.free(frame, charged);
        Exchange exchange = new Exchange(connection, null, null, handler.key(), (short) 0, header.correlationId(), now);
        connection.begin(exchange);
        exchange.reply(answer.get());
    }

    private static void fail(Connection connection, Exchange exchange, String why) {
        exchange.noReply();
        connection.reject(why);
    }

    private static void abandon(Connection connection, ByteBuf frame, @Nullable MemoryBudget charged, String why) {
        Exchange.free(frame, charged);
        connection.reject(why);
    }
}
