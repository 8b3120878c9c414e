package io.odradek.broker.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.ListPartitionReassignmentsRequest;
import io.odradek.wire.plugin.PluginPrincipal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Forwards admin requests to the active controller. Responds only once the change is visible in this broker's metadata,
 * so that a client's next request here finds, for example, the topic it created. Thread-safe.
 */
public final class ControllerForwarder {
    /** If the change is not visible locally within this time, the broker responds anyway. */
    private static final long VISIBILITY_TIMEOUT_MS = 5_000;

    private static final int OFFSET_TIMEOUT_MS = 2_000;

    private final Target transport;
    private final MetadataOffsetWaiters waits;
    private final RequestIdGenerator ids;
    private final long timeoutMs;

    /** Where requests go; see {@link ControlTransport#forward}. */
    public interface Target {
        CompletableFuture<ForwardResponse> forward(ForwardRequest request, long timeoutMs);
    }

    /** The outcome of a forwarded request. */
    public sealed interface Outcome {
        record Responded(Response response) implements Outcome {}

        /** The request was not executed, or its outcome is unknown. */
        record Failed(ErrorCode error, String message) implements Outcome {}
    }

    public ControllerForwarder(
            ControlTransport transport, MetadataOffsetWaiters waits, RequestIdGenerator ids, long timeoutMs) {
        this((Target) transport::forward, waits, ids, timeoutMs);
    }

    public ControllerForwarder(Target transport, MetadataOffsetWaiters waits, RequestIdGenerator ids, long timeoutMs) {
        this.transport = transport;
        this.waits = waits;
        this.ids = ids;
        this.timeoutMs = timeoutMs;
    }

    public void forward(RequestContext context, Request request, Consumer<Outcome> callback) {
        forward(context, request, context.apiVersion(), timeoutMs, callback);
    }

    /**
     * @param timeoutMs how long to keep trying to reach the active controller
     * @param callback called on the control event loop
     */
    public void forward(
            RequestContext context, Request request, short version, long timeoutMs, Consumer<Outcome> callback) {
        send(context, request.apiKey(), envelope(request, version), timeoutMs, callback);
    }

    /** Like {@link #forward}, for topics that the client did not request, but needs for a request of {@code trigger}. */
    void autoCreate(
            RequestContext context,
            ApiKey trigger,
            CreateTopicsRequest request,
            short version,
            long timeoutMs,
            Consumer<Outcome> callback) {
        var envelope = envelope(request, version).setAutoCreatedBy(trigger.apiName());
        send(context, request.apiKey(), envelope, timeoutMs, callback);
    }

    private void send(
            RequestContext context,
            ApiKey key,
            ForwardRequest.Builder envelope,
            long timeoutMs,
            Consumer<Outcome> callback) {
        ForwardRequest forward = envelope.setPrincipal(context.principal())
                .setSerializedPrincipal(
                        ByteString.copyFrom(PluginPrincipal.of(context.principal(), context.pluginPrincipal())
                                .serialized()))
                .setClientHost(context.clientHost())
                .setClientId(context.clientId())
                .setInternal(context.isInternal())
                .setRequestId(ids.next())
                .build();
        var _ = transport.forward(forward, timeoutMs).whenComplete((response, failure) -> {
            if (failure != null) {
                callback.accept(new Outcome.Failed(
                        ErrorCode.REQUEST_TIMED_OUT, "The active controller did not respond: " + failure.getMessage()));
            } else {
                whenVisible(response, decode(key, (short) forward.getApiVersion(), response), callback);
            }
        });
    }

    /** The active controller's metadata offset, which it returns with any response; this request has no other effect. */
    public CompletableFuture<Long> controllerOffset(RequestContext own) {
        ForwardRequest request = envelope(
                        new ListPartitionReassignmentsRequest(OFFSET_TIMEOUT_MS, List.of()), (short) 0)
                .setPrincipal(own.principal())
                .setClientId(own.clientId())
                .setInternal(true)
                .build();
        return transport.forward(request, OFFSET_TIMEOUT_MS).thenApply(response -> {
            if (response.getErrorCode() != 0) {
                throw new IllegalStateException(
                        "The controller returned " + ErrorCode.forCode(response.getErrorCode()));
            }
            return response.getMetadataOffset();
        });
    }

    /** Wraps a request for the controller. The caller adds the client's identity. */
    public static ForwardRequest.Builder envelope(Request request, short version) {
        ByteBuffer body = ByteBuffer.allocate(request.size(version));
        request.write(new WireWriter(body), version);
        return ForwardRequest.newBuilder()
                .setApiKey(request.apiKey().id())
                .setApiVersion(version)
                .setBody(UnsafeByteOperations.unsafeWrap(body.flip()));
    }

    private void whenVisible(ForwardResponse response, Outcome outcome, Consumer<Outcome> callback) {
        if (response.getMetadataOffset() == 0) {
            callback.accept(outcome);
        } else {
            waits.awaitOffset(response.getMetadataOffset(), VISIBILITY_TIMEOUT_MS, () -> callback.accept(outcome));
        }
    }

    private static Outcome decode(ApiKey key, short version, ForwardResponse response) {
        if (response.getErrorCode() == ErrorCode.UNSUPPORTED_VERSION.code() && response.getMetadataOffset() == 0) {
            // It did not execute the request, and cannot name an API that is newer than itself.
            return new Outcome.Failed(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "The active controller does not support version %d of %s requests. Upgrade all controllers to this broker's release first."
                            .formatted(version, key.apiName()));
        }
        if (response.getErrorCode() != 0) {
            return new Outcome.Failed(ErrorCode.forCode(response.getErrorCode()), response.getErrorMessage());
        }
        WireReader in = new WireReader(response.getBody().asReadOnlyByteBuffer());
        return new Outcome.Responded(Frames.readResponseBody(in, key, version));
    }
}
