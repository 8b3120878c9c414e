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
    private final @Nullable OverflowConnection overflow;

    /**
     * @param overflow whose requests these are, when they must show who asks; null for the requests of
     *     all other connections
     */
    RequestDispatcher(HandlerRegistry handlers, @Nullable OverflowConnection overflow) {
        this.handlers = handlers;
        this.overflow = overflow;
    }

    /**
     * Takes over {@code frame} and what is charged for it. On the connection's loop.
     *
     * <p>Only records are read from the frame while they are handled. Of every other request the
     * frame is free before that, for its handling may have to wait for others.
     */
    void dispatch(ClientConnection connection, ByteBuf frame, @Nullable MemoryBudget charged) {
        ServerAuthenticator authenticator = connection.authenticator();
        if (!authenticator.closeReason().isEmpty()) {
            InFlightRequest.free(frame, charged); // One guess a connection: it is about to be closed.
            return;
        }
        if (authenticator.awaitsRawToken()) {
            handleRawSaslToken(connection, frame, charged);
            return;
        }
        long now = System.nanoTime();
        boolean isProduce = frame.getShort(frame.readerIndex()) == ApiKey.PRODUCE.id();
        ByteBuffer bytes = frame.nioBuffer();
        WireReader in = isProduce ? new WireReader(bytes) : WireReader.copying(bytes);
        RequestHeader header;
        @Nullable ApiHandler<?> handler;
        try {
            header = Frames.readRequestHeader(in);
            handler = handlers.find(header.requestApiKey());
        } catch (MalformedMessageException | UnsupportedVersionException e) {
            discardAndClose(connection, frame, charged, String.valueOf(e.getMessage()));
            return;
        }
        if (handler == null) {
            discardAndClose(
                    connection,
                    frame,
                    charged,
                    Frames.apiKey(header) + ", which it asks for, is not served by this listener");
            return;
        }
        short version = header.requestApiVersion();
        if (version < handler.minVersion() || version > handler.maxVersion()) {
            rejectVersion(connection, frame, charged, header, handler, now);
            return;
        }
        Request body;
        try {
            body = Frames.readRequestBody(in, header);
        } catch (MalformedMessageException e) {
            discardAndClose(connection, frame, charged, "%s version %d: %s".formatted(handler.key(), version, e.getMessage()));
            return;
        }
        if (overflow != null && !overflow.admits(body)) {
            discardAndClose(connection, frame, charged, overflow.closeReason());
            return;
        }
        if (!isProduce) {
            InFlightRequest.free(frame, charged);
        }
        InFlightRequest inFlightRequest = new InFlightRequest(
                connection,
                isProduce ? frame : null,
                isProduce ? charged : null,
                handler.key(),
                version,
                header.correlationId(),
                now);
        connection.begin(inFlightRequest);
        if (body instanceof FetchRequest fetch && OverflowConnection.isFromBroker(fetch)) {
            inFlightRequest.markFromFollower();
        } else if (body instanceof ApiVersionsRequest apiVersions) {
            connection.onApiVersions(apiVersions);
        }
        if (authenticator.handles(handler.key())) {
            handleSaslRequest(connection, body, inFlightRequest);
            return;
        }
        String blockedReason = handler.key() == ApiKey.API_VERSIONS ? "" : authenticator.blockedReason();
        if (blockedReason.isEmpty()) {
            handle(connection, handler, context(connection, header), body, inFlightRequest);
        } else {
            fail(connection, inFlightRequest, "it asks for %s %s".formatted(handler.key(), blockedReason));
        }
    }

    /** A client shows who it is, or does so again. */
    private static void handleSaslRequest(ClientConnection connection, Request body, InFlightRequest inFlightRequest) {
        ServerAuthenticator authenticator = connection.authenticator();
        if (body instanceof SaslHandshakeRequest handshake) {
            Response response = authenticator.handshake(handshake, inFlightRequest.version);
            connection.finishAuthenticationStep(() -> inFlightRequest.reply(response));
        } else {
            connection.afterStep(
                    authenticator.authenticate((SaslAuthenticateRequest) body),
                    response -> response.ifPresentOrElse(inFlightRequest::reply, inFlightRequest::noReply));
        }
    }

    private static void handleRawSaslToken(ClientConnection connection, ByteBuf frame, @Nullable MemoryBudget charged) {
        ByteString message = ByteString.copyFrom(frame.nioBuffer());
        InFlightRequest.free(frame, charged);
        connection.afterStep(connection.authenticator().authenticate(message), response -> response.ifPresent(connection::send));
    }

    private static RequestContext context(ClientConnection connection, RequestHeader header) {
        String clientId = header.clientId();
        ClientEndpoint peer = connection.peer();
        return new RequestContext(
                header.requestApiVersion(),
                clientId == null ? "" : clientId,
                peer.host(),
                connection.authenticator().principal(),
                connection.authenticator().isByToken(),
                peer.listener(),
                connection.shard(),
                connection.software(),
                null,
                TopicPermissions.ALL,
                connection.authenticator().pluginPrincipal());
    }

    @SuppressWarnings({"unchecked", "CatchingUnchecked"
    }) // The key decides a body's type; a bug in one handler must not take others down.
    private static <Q extends Request> void handle(
            ClientConnection connection, ApiHandler<Q> handler, RequestContext context, Request body, InFlightRequest inFlightRequest) {
        Q request = (Q) body;
        try {
            handler.handle(context, request, inFlightRequest);
            inFlightRequest.handled(System.nanoTime());
        } catch (RuntimeException e) {
            LOG.error(
                    "Handling {} version {} from client '{}' at {} failed; it is told"
                            + " UNKNOWN_SERVER_ERROR. This is a bug.",
                    handler.key(),
                    context.apiVersion(),
                    context.clientId(),
                    connection,
                    e);
            if (inFlightRequest.hasResponded()) {
                return;
            }
            Optional<Response> response =
                    handler.failure(context, request, ErrorCode.UNKNOWN_SERVER_ERROR, "The broker's log says why.");
            if (response.isPresent()) {
                inFlightRequest.reply(response.get());
            } else {
                fail(connection, inFlightRequest, "its request failed and the protocol has no answer for that");
            }
        }
    }

    private static void rejectVersion(
            ClientConnection connection,
            ByteBuf frame,
            @Nullable MemoryBudget charged,
            RequestHeader header,
            ApiHandler<?> handler,
            long now) {
        Optional<Response> response = handler.unsupportedVersion();
        if (response.isEmpty()) {
            discardAndClose(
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
        InFlightRequest.free(frame, charged);
        InFlightRequest inFlightRequest = new InFlightRequest(connection, null, null, handler.key(), (short) 0, header.correlationId(), now);
        connection.begin(inFlightRequest);
        inFlightRequest.reply(response.get());
    }

    private static void fail(ClientConnection connection, InFlightRequest inFlightRequest, String reason) {
        inFlightRequest.noReply();
        connection.reject(reason);
    }

    private static void discardAndClose(ClientConnection connection, ByteBuf frame, @Nullable MemoryBudget charged, String reason) {
        InFlightRequest.free(frame, charged);
        connection.reject(reason);
    }
}
