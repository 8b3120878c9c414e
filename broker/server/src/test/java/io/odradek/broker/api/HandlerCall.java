package io.odradek.broker.api;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.support.ManualShard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Invokes a handler as a listener would, and round-trips the response through the wire format of the request's version.
 */
public final class HandlerCall implements Responder {
    public final List<Response> replies = new ArrayList<>();
    final ManualShard connection = new ManualShard();
    int disconnectMs;

    static RequestContext context(int version) {
        return context(version, new ManualShard());
    }

    private static RequestContext context(int version, ManualShard shard) {
        return new RequestContext((short) version, "client", "127.0.0.1", "User:ANONYMOUS", "PLAINTEXT", shard);
    }

    static <Q extends Request> HandlerCall of(ApiHandler<Q> handler, int version, Q request) {
        HandlerCall call = new HandlerCall();
        handler.handle(context(version, call.connection), request, call);
        return call;
    }

    static <Q extends Request, R extends Response> R now(ApiHandler<Q> handler, int version, Q request, Class<R> type) {
        HandlerCall call = of(handler, version, request);
        if (call.replies.size() != 1) {
            throw new AssertionError(call.replies.size() + " responses");
        }
        return type.cast(roundTrip(call.replies.getFirst(), version));
    }

    public static Response roundTrip(Response response, int version) {
        ApiKey key = response.apiKey();
        WireReader in = new WireReader(OutFrame.response(1, response, (short) version)
                .toBuffer()
                .position(4)
                .slice());
        var _ = Frames.readResponseHeader(in, key, (short) version);
        return Frames.readResponseBody(in, key, (short) version);
    }

    @Override
    public void reply(@Nullable Response response) {
        replies.add(java.util.Objects.requireNonNull(response));
    }

    @Override
    public void disconnectAfter(int milliseconds) {
        disconnectMs = milliseconds;
    }

    @Override
    public void close(String reason) {
        throw new AssertionError("expected a response");
    }

    @Override
    public void noReply() {
        throw new AssertionError("expected a response");
    }
}
