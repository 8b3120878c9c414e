package io.odradek.broker.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.ImageWaits;
import io.odradek.broker.metadata.RequestIds;
import io.odradek.broker.net.RequestContext;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.plugin.PluginPrincipal;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Passes admin requests on to the active controller, and answers once this broker sees what they
 * changed: a client that asks again here finds its topic. Thread-safe.
 */
public final class Forwarder {
    /** A broker that lags further behind answers anyway. */
    private static final long VISIBLE_MS = 5_000;

    private final ControlTransport transport;
    private final ImageWaits waits;
    private final RequestIds ids;
    private final long timeoutMs;

    /** What came of it. */
    sealed interface Outcome {
        record Answered(Response response) implements Outcome {}

        /** The request was not handled, or nobody knows whether it was. */
        record Failed(ErrorCode error, String message) implements Outcome {}
    }

    public Forwarder(ControlTransport transport, ImageWaits waits, RequestIds ids, long timeoutMs) {
        this.transport = transport;
        this.waits = waits;
        this.ids = ids;
        this.timeoutMs = timeoutMs;
    }

    void forward(RequestContext context, Request request, Consumer<Outcome> then) {
        forward(context, request, context.apiVersion(), timeoutMs, then);
    }

    /**
     * @param timeoutMs how long to look for a controller that answers
     * @param then called on the control shard
     */
    void forward(RequestContext context, Request request, short version, long timeoutMs, Consumer<Outcome> then) {
        ForwardRequest forward = envelope(request, version)
                .setPrincipal(context.principal())
                .setSerializedPrincipal(
                        ByteString.copyFrom(PluginPrincipal.of(context.principal(), context.pluginPrincipal())
                                .serialized()))
                .setClientHost(context.clientHost())
                .setClientId(context.clientId())
                .setInternal(context.isInternal())
                .setRequestId(ids.next())
                .build();
        var _ = transport.forward(forward, timeoutMs).whenComplete((answer, failure) -> {
            if (failure != null) {
                then.accept(new Outcome.Failed(
                        ErrorCode.REQUEST_TIMED_OUT, "The active controller did not answer: " + failure.getMessage()));
            } else {
                whenVisible(answer, decode(request.apiKey(), version, answer), then);
            }
        });
    }

    /** A request as controllers take it, but for who asks. */
    public static ForwardRequest.Builder envelope(Request request, short version) {
        ByteBuffer body = ByteBuffer.allocate(request.size(version));
        request.write(new WireWriter(body), version);
        return ForwardRequest.newBuilder()
                .setApiKey(request.apiKey().id())
                .setApiVersion(version)
                .setBody(UnsafeByteOperations.unsafeWrap(body.flip()));
    }

    private void whenVisible(ForwardResponse answer, Outcome outcome, Consumer<Outcome> then) {
        if (answer.getMetadataOffset() == 0) {
            then.accept(outcome);
        } else {
            waits.until(answer.getMetadataOffset(), VISIBLE_MS, () -> then.accept(outcome));
        }
    }

    private static Outcome decode(ApiKey key, short version, ForwardResponse answer) {
        if (answer.getErrorCode() != 0) {
            return new Outcome.Failed(ErrorCode.forCode(answer.getErrorCode()), answer.getErrorMessage());
        }
        WireReader in = new WireReader(answer.getBody().asReadOnlyByteBuffer());
        return new Outcome.Answered(Frames.readResponseBody(in, key, version));
    }
}
