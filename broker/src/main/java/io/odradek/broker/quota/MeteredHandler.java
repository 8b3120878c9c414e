package io.odradek.broker.quota;

import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.HandlerInFront;
import io.odradek.broker.net.HandlerRegistry;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
import io.odradek.broker.net.ResponderInFront;
import io.odradek.controller.image.quota.Limits;
import io.odradek.controller.image.quota.Quota;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ShareFetchRequest;
import io.odradek.wire.message.ShareFetchResponse;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts what a client takes of a handler. Who took more than his share is answered at once, told how
 * long to wait, and not listened to until then (KIP-219).
 */
public final class MeteredHandler<Q extends Request> implements HandlerInFront<Q> {

    /** A hundredth of a second's work. */
    private static final double PERCENT_NANOS = 1e7;

    /** For its work nobody waits longer: it is measured, not counted. */
    private static final long WORK_WAIT_MAX_NANOS = 1_000_000_000;

    private final ApiHandler<Q> handler;
    private final Quotas quotas;

    private MeteredHandler(ApiHandler<Q> handler, Quotas quotas) {
        this.handler = handler;
        this.quotas = quotas;
    }

    public static HandlerRegistry around(HandlerRegistry handlers, Quotas quotas) {
        return handlers.with(handler -> new MeteredHandler<>(handler, quotas));
    }

    @Override
    public ApiHandler<Q> behind() {
        return handler;
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        Limits limits = quotas.limits();
        if (limits.none() || quotas.isBroker(context.clientId())) {
            handler.handle(context, request, responder);
            return;
        }
        Meter meter = new Meter(context, limits, request, responder);
        if ((meter.work != null || meter.bytes != null) && BrokerClientIds.isReserved(context.clientId())) {
            // A restarted broker whose registration has not arrived here yet reconnects; throttling could mute it for
            // long.
            responder.close("its client id is reserved for brokers, and no registered broker has it");
            return;
        }
        if (meter.work == null) {
            handler.handle(context, fitting(request, meter.bytes), meter);
            return;
        }
        long began = quotas.nanoTime();
        handler.handle(context, fitting(request, meter.bytes), meter);
        var _ = quotas.take(Quota.WORK, meter.work, (quotas.nanoTime() - began) / PERCENT_NANOS);
    }

    /** No more than the client may have at once: it would wait for the rest for long. */
    @SuppressWarnings("unchecked") // It is of the same type.
    private Q fitting(Q request, Limits.@Nullable Limit limit) {
        if (limit != null && request instanceof FetchRequest fetch && fetch.maxBytes() > quotas.atOnce(limit)) {
            return (Q) fetch.toBuilder()
                    .maxBytes((int) Math.max(1, quotas.atOnce(limit)))
                    .build();
        }
        if (limit != null && request instanceof ShareFetchRequest fetch && fetch.maxBytes() > quotas.atOnce(limit)) {
            return (Q) fetch.toBuilder()
                    .maxBytes((int) Math.max(1, quotas.atOnce(limit)))
                    .build();
        }
        return request;
    }

    /** One request. */
    private final class Meter implements ResponderInFront {
        private final short version;
        private final Responder responder;
        private final Limits.@Nullable Limit bytes;
        private final Limits.@Nullable Limit work;
        private final int requestBytes;

        Meter(RequestContext context, Limits limits, Request request, Responder responder) {
            this.version = context.apiVersion();
            this.responder = responder;
            this.work = limits.find(Quota.WORK, context.principal(), context.clientId());
            this.bytes = switch (request) {
                case ProduceRequest _ -> limits.find(Quota.PRODUCED, context.principal(), context.clientId());
                case FetchRequest _, ShareFetchRequest _ ->
                    limits.find(Quota.CONSUMED, context.principal(), context.clientId());
                default -> null;
            };
            this.requestBytes = bytes != null && request instanceof ProduceRequest ? request.size(version) : 0;
        }

        /**
         * How long the client has to wait, in milliseconds.
         *
         * @param answerBytes 0 where records came in, not out
         */
        private int take(int answerBytes) {
            Quota volume = requestBytes > 0 ? Quota.PRODUCED : Quota.CONSUMED;
            long forBytes = bytes == null ? 0 : quotas.take(volume, bytes, requestBytes + answerBytes);
            long forWork = work == null ? 0 : Math.min(WORK_WAIT_MAX_NANOS, quotas.take(Quota.WORK, work, 0));
            long wait = Math.max(forBytes, forWork);
            Limits.Limit reached = wait == forBytes ? bytes : work;
            if (wait > 0 && reached != null) {
                quotas.throttled().add(wait == forBytes ? volume : Quota.WORK, reached.holder(), wait);
            }
            return (int) TimeUnit.NANOSECONDS.toMillis(wait);
        }

        @Override
        public void reply(Response response) {
            // The controller may have found that the client changes too much.
            int wait = Math.max(
                    response.throttleTimeMs(),
                    take(
                            bytes != null
                                            && (response instanceof FetchResponse
                                                    || response instanceof ShareFetchResponse)
                                    ? response.size(version)
                                    : 0));
            if (wait == 0) {
                responder.reply(response);
            } else {
                responder.pause(wait);
                responder.reply(response.throttled(wait));
            }
        }

        @Override
        public void noReply() {
            responder.pause(take(0));
            responder.noReply();
        }

        @Override
        public Responder behind() {
            return responder;
        }
    }
}
