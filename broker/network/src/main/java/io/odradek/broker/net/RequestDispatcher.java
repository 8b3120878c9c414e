package io.odradek.broker.net;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.ServerAuthenticator;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.BrokerTokens;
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

/** Parses a request frame and passes the request to its handler. Thread-safe: immutable. */
final class RequestDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(RequestDispatcher.class);

    private final HandlerRegistry handlers;
    private final @Nullable OverflowConnection overflow;

    /**
     * @param overflow the overflow connection whose requests must identify its client; null for a regular
     *     connection
     */
    RequestDispatcher(HandlerRegistry handlers, @Nullable OverflowConnection overflow) {
        this.handlers = handlers;
        this.overflow = overflow;
    }

    /**
     * Takes ownership of {@code frame} and its memory reservation. Called on the connection's event loop.
     *
     * <p>Only Produce requests refer to the frame while they are handled. For all others the frame is released first,
     * because handling them may have to wait for other requests.
     */
    void dispatch(ClientConnection connection, ByteBuf frame, @Nullable MemoryBudget charged) {
        ServerAuthenticator authenticator = connection.authenticator();
        if (!authenticator.closeReason().isEmpty()) {
            InFlightRequest.free(frame, charged); // Only one login attempt per connection; it is about to be closed.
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
            discardAndClose(connection, frame, charged, Frames.apiKey(header) + " is not served by this listener");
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
            discardAndClose(
                    connection, frame, charged, "%s version %d: %s".formatted(handler.key(), version, e.getMessage()));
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
        // The fetches that may wait on one connection are limited by their place in the order.
        if (header.overtakable() && handler.key() != ApiKey.FETCH) {
            inFlightRequest.markOvertakable();
        }
        connection.begin(inFlightRequest);
        if (body instanceof FetchRequest fetch && OverflowConnection.isFromBroker(fetch)) {
            inFlightRequest.markFromFollower();
        } else if (body instanceof ApiVersionsRequest apiVersions) {
            connection.onApiVersions(apiVersions);
        } else if (handler.key() == ApiKey.FIND_COORDINATOR) {
            inFlightRequest.markRepeated(connection.coordinatorLookups().count(body, System.nanoTime()));
        }
        if (authenticator.handles(handler.key())) {
            handleSaslRequest(connection, body, inFlightRequest);
            return;
        }
        String blockedReason = handler.key() == ApiKey.API_VERSIONS ? "" : authenticator.blockedReason();
        if (blockedReason.isEmpty()) {
            handle(connection, handler, context(connection, header), body, inFlightRequest);
        } else {
            fail(connection, inFlightRequest, "the client sent %s %s".formatted(handler.key(), blockedReason));
        }
    }

    /** Handles a request of an authentication or re-authentication. */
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
        connection.afterStep(
                connection.authenticator().authenticate(message), response -> response.ifPresent(connection::send));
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
                connection.authenticator().pluginPrincipal(),
                BrokerTokens.of(header));
    }

    @SuppressWarnings({"unchecked", "CatchingUnchecked"
    }) // The API key determines the body's type, and a bug in one handler must not affect the others.
    private static <Q extends Request> void handle(
            ClientConnection connection,
            ApiHandler<Q> handler,
            RequestContext context,
            Request body,
            InFlightRequest inFlightRequest) {
        Q request = (Q) body;
        try {
            handler.handle(context, request, inFlightRequest);
            inFlightRequest.handled(System.nanoTime());
        } catch (RuntimeException e) {
            LOG.error(
                    "Failed to handle {} version {} from client '{}' at {}; returning"
                            + " UNKNOWN_SERVER_ERROR. This is a bug.",
                    handler.key(),
                    context.apiVersion(),
                    context.clientId(),
                    connection,
                    e);
            if (inFlightRequest.hasResponded()) {
                return;
            }
            Optional<Response> response = handler.failure(
                    context, request, ErrorCode.UNKNOWN_SERVER_ERROR, "See the broker's log for details.");
            if (response.isPresent()) {
                inFlightRequest.reply(response.get());
            } else {
                fail(connection, inFlightRequest, "the request failed and its response cannot carry an error");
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
                    "the client sent %s version %d, but only versions %d to %d are supported"
                            .formatted(
                                    handler.key(),
                                    header.requestApiVersion(),
                                    handler.minVersion(),
                                    handler.maxVersion()));
            return;
        }
        InFlightRequest.free(frame, charged);
        InFlightRequest inFlightRequest =
                new InFlightRequest(connection, null, null, handler.key(), (short) 0, header.correlationId(), now);
        connection.begin(inFlightRequest);
        inFlightRequest.reply(response.get());
    }

    private static void fail(ClientConnection connection, InFlightRequest inFlightRequest, String reason) {
        inFlightRequest.noReply();
        connection.reject(reason);
    }

    private static void discardAndClose(
            ClientConnection connection, ByteBuf frame, @Nullable MemoryBudget charged, String reason) {
        InFlightRequest.free(frame, charged);
        connection.reject(reason);
    }
}
