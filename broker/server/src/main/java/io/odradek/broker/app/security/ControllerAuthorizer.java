package io.odradek.broker.app.security;

import com.google.protobuf.UnsafeByteOperations;
import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.api.admin.ForwardedApis;
import io.odradek.broker.authorizer.ApiGuards;
import io.odradek.broker.authorizer.Authorizer;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.ClientSoftware;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.controller.runtime.ForwardAuthorizer;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.message.Messages;
import io.odradek.wire.plugin.PluginPrincipal;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The authorizer for forwarded requests on the active controller. Applies the same checks as a broker, with the
 * client's principal and address. It does not rely on the forwarding broker, which may have no authorizer. Confined to
 * the controller's event loop.
 */
final class ControllerAuthorizer implements ForwardAuthorizer {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerAuthorizer.class);

    private final Shard shard;
    private final String listener;
    private final ApiGuards guards;

    /** Pending requests that an authorizer plug-in has delayed. Its queue and timeout bound their number. */
    private final Map<Uuid, ForwardedCall> delayed = new HashMap<>();

    /**
     * @param listener the controller listener's name, which is passed to an authorizer plug-in
     */
    ControllerAuthorizer(Shard shard, String listener, Authorizer authorizer) {
        this.shard = shard;
        this.listener = listener;
        this.guards = new ApiGuards(authorizer, false);
    }

    @Override
    public void authorize(
            ForwardRequest request,
            BiConsumer<ForwardRequest, Consumer<ForwardResponse>> execute,
            Consumer<ForwardResponse> callback) {
        @Nullable ForwardedCall earlier = request.hasRequestId() ? delayed.get(request.getRequestId()) : null;
        if (earlier != null) {
            earlier.retriedBy(callback);
            return;
        }
        ForwardedCall forwardedCall = new ForwardedCall(request, execute, callback);
        forwardedCall.runGuarded(forwardedCall::start);
    }

    /** One forwarded request. */
    private final class ForwardedCall implements Responder {
        private final ForwardRequest forwarded;
        private final BiConsumer<ForwardRequest, Consumer<ForwardResponse>> execute;
        private Consumer<ForwardResponse> callback;
        private final short version;
        private ForwardResponse executed = ForwardResponse.getDefaultInstance();
        private boolean executing;
        private boolean responded;

        ForwardedCall(
                ForwardRequest forwarded,
                BiConsumer<ForwardRequest, Consumer<ForwardResponse>> execute,
                Consumer<ForwardResponse> callback) {
            this.forwarded = forwarded;
            this.execute = execute;
            this.callback = callback;
            this.version = (short) forwarded.getApiVersion();
        }

        void start() {
            // Every client has an address. A request without one is the node's own, which the controller listener has
            // admitted.
            if (forwarded.getClientHost().isEmpty()) {
                execute.accept(forwarded, this::respond);
                return;
            }
            @Nullable ApiKey key = ApiKey.forId(forwarded.getApiKey());
            @Nullable ApiHandler<Request> handler = key == null ? null : ForwardedApis.handler(key, this::execute);
            if (handler == null) {
                fail(
                        ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                        "A client may not send API " + forwarded.getApiKey() + " to the controller.");
                return;
            }
            Request request = Messages.readRequest(
                    handler.key(), new WireReader(forwarded.getBody().asReadOnlyByteBuffer()), version);
            guards.around(handler).handle(context(), request, this);
            if (!executing && !responded && forwarded.hasRequestId()) {
                delayed.put(forwarded.getRequestId(), this);
            }
        }

        /** A broker resends a request after 2 s. If each attempt called a slower plug-in again, none would get its response. */
        void retriedBy(Consumer<ForwardResponse> retry) {
            Consumer<ForwardResponse> abandoned = callback;
            callback = retry;
            abandoned.accept(ForwardResponse.newBuilder()
                    .setErrorCode(ErrorCode.REQUEST_TIMED_OUT.code())
                    .build());
        }

        private RequestContext context() {
            PluginPrincipal principal = PluginPrincipal.forwarded(
                    forwarded.getPrincipal(), forwarded.getSerializedPrincipal().asReadOnlyByteBuffer());
            return new RequestContext(
                    version,
                    forwarded.getClientId(),
                    forwarded.getClientHost(),
                    forwarded.getPrincipal(),
                    false,
                    listener,
                    shard,
                    ClientSoftware.UNKNOWN,
                    null,
                    TopicPermissions.ALL,
                    principal.original(),
                    null);
        }

        private void execute(Request allowed, Responder responder) {
            executing = true;
            ForwardRequest authorized = forwarded.toBuilder()
                    .setBody(ControllerForwarder.envelope(allowed, version).getBody())
                    .build();
            execute.accept(
                    authorized,
                    result -> runGuarded(() -> {
                        if (result.getErrorCode() != 0) {
                            respond(result);
                            return;
                        }
                        executed = result;
                        responder.reply(Frames.readResponseBody(
                                new WireReader(result.getBody().asReadOnlyByteBuffer()), allowed.apiKey(), version));
                    }));
        }

        @Override
        public void reply(Response response) {
            runGuarded(() -> {
                ByteBuffer body = ByteBuffer.allocate(response.size(version));
                response.write(new WireWriter(body), version);
                respond(executed.toBuilder()
                        .setBody(UnsafeByteOperations.unsafeWrap(body.flip()))
                        .build());
            });
        }

        @Override
        public void noReply() {
            close("it has no response");
        }

        @Override
        public void close(String reason) {
            fail(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, "The controller rejected the request: " + reason + ".");
        }

        /** An uncaught exception on the controller's event loop would stop the node. */
        void runGuarded(Runnable step) {
            try {
                step.run();
            } catch (MalformedMessageException e) {
                fail(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
            } catch (UnsupportedVersionException e) {
                fail(ErrorCode.UNSUPPORTED_VERSION, String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                LOG.error(
                        "Failed to authorize a forwarded request of API {}. This is a bug.", forwarded.getApiKey(), e);
                fail(ErrorCode.UNKNOWN_SERVER_ERROR, "See the controller's log for details.");
            }
        }

        private void fail(ErrorCode error, String message) {
            respond(ForwardResponse.newBuilder()
                    .setErrorCode(error.code())
                    .setErrorMessage(message)
                    .build());
        }

        private void respond(ForwardResponse response) {
            if (!responded) {
                responded = true;
                delayed.remove(forwarded.getRequestId(), this);
                callback.accept(response);
            }
        }
    }
}
