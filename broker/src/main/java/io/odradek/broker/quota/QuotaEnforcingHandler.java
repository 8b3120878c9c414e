package io.odradek.broker.quota;

import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.DelegatingHandler;
import io.odradek.broker.net.HandlerRegistry;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
import io.odradek.broker.net.DelegatingResponder;
import io.odradek.controller.image.quota.ClientQuotaLimits;
import io.odradek.controller.image.quota.QuotaType;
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
public final class QuotaEnforcingHandler<Q extends Request> implements DelegatingHandler<Q> {

    /** A hundredth of a second's work. */
    private static final double PERCENT_NANOS = 1e7;

    /** For its work nobody waits longer: it is measured, not counted. */
    private static final long MAX_REQUEST_THROTTLE_NANOS = 1_000_000_000;

    private final ApiHandler<Q> handler;
    private final ClientQuotaManager quotas;

    private QuotaEnforcingHandler(ApiHandler<Q> handler, ClientQuotaManager quotas) {
        this.handler = handler;
        this.quotas = quotas;
    }

    public static HandlerRegistry around(HandlerRegistry handlers, ClientQuotaManager quotas) {
        return handlers.wrap(handler -> new QuotaEnforcingHandler<>(handler, quotas));
    }

    @Override
    public ApiHandler<Q> delegate() {
        return handler;
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        ClientQuotaLimits clientQuotaLimits = quotas.clientQuotaLimits();
        if (clientQuotaLimits.isEmpty() || quotas.isBroker(context.clientId())) {
            handler.handle(context, request, responder);
            return;
        }
        QuotaResponder metered = new QuotaResponder(context, clientQuotaLimits, request, responder);
        if ((metered.requestQuota != null || metered.byteQuota != null) && BrokerClientIds.isReserved(context.clientId())) {
            // A restarted broker whose registration has not arrived here yet reconnects; throttling could mute it for
            // long.
            responder.close("its client id is reserved for brokers, and no registered broker has it");
            return;
        }
        if (metered.requestQuota == null) {
            handler.handle(context, capFetchSize(request, metered.byteQuota), metered);
            return;
        }
        long startNanos = quotas.nanoTime();
        handler.handle(context, capFetchSize(request, metered.byteQuota), metered);
        var _ = quotas.record(QuotaType.WORK, metered.requestQuota, (quotas.nanoTime() - startNanos) / PERCENT_NANOS);
    }

    /** No more than the client may have at once: it would wait for the rest for long. */
    @SuppressWarnings("unchecked") // It is of the same type.
    private Q capFetchSize(Q request, ClientQuotaLimits.@Nullable QuotaLimit quotaLimit) {
        if (quotaLimit != null && request instanceof FetchRequest fetch && fetch.maxBytes() > quotas.maxBurst(quotaLimit)) {
            return (Q) fetch.toBuilder()
                    .maxBytes((int) Math.max(1, quotas.maxBurst(quotaLimit)))
                    .build();
        }
        if (quotaLimit != null && request instanceof ShareFetchRequest fetch && fetch.maxBytes() > quotas.maxBurst(quotaLimit)) {
            return (Q) fetch.toBuilder()
                    .maxBytes((int) Math.max(1, quotas.maxBurst(quotaLimit)))
                    .build();
        }
        return request;
    }

    /** One request. */
    private final class QuotaResponder implements DelegatingResponder {
        private final short version;
        private final Responder responder;
        private final ClientQuotaLimits.@Nullable QuotaLimit byteQuota;
        private final ClientQuotaLimits.@Nullable QuotaLimit requestQuota;
        private final int requestBytes;

        QuotaResponder(RequestContext context, ClientQuotaLimits clientQuotaLimits, Request request, Responder responder) {
            this.version = context.apiVersion();
            this.responder = responder;
            this.requestQuota = clientQuotaLimits.find(QuotaType.WORK, context.principal(), context.clientId());
            this.byteQuota = switch (request) {
                case ProduceRequest _ -> clientQuotaLimits.find(QuotaType.PRODUCED, context.principal(), context.clientId());
                case FetchRequest _, ShareFetchRequest _ ->
                    clientQuotaLimits.find(QuotaType.CONSUMED, context.principal(), context.clientId());
                default -> null;
            };
            this.requestBytes = byteQuota != null && request instanceof ProduceRequest ? request.size(version) : 0;
        }

        /**
         * How long the client has to wait, in milliseconds.
         *
         * @param responseBytes 0 where records came in, not out
         */
        private int recordUsage(int responseBytes) {
            QuotaType byteQuotaType = requestBytes > 0 ? QuotaType.PRODUCED : QuotaType.CONSUMED;
            long byteThrottle = byteQuota == null ? 0 : quotas.record(byteQuotaType, byteQuota, requestBytes + responseBytes);
            long requestThrottle = requestQuota == null ? 0 : Math.min(MAX_REQUEST_THROTTLE_NANOS, quotas.record(QuotaType.WORK, requestQuota, 0));
            long throttleTime = Math.max(byteThrottle, requestThrottle);
            ClientQuotaLimits.QuotaLimit reached = throttleTime == byteThrottle ? byteQuota : requestQuota;
            if (throttleTime > 0 && reached != null) {
                quotas.throttled().add(throttleTime == byteThrottle ? byteQuotaType : QuotaType.WORK, reached.sharedBy(), throttleTime);
            }
            return (int) TimeUnit.NANOSECONDS.toMillis(throttleTime);
        }

        @Override
        public void reply(Response response) {
            // The controller may have found that the client changes too much.
            int throttleTime = Math.max(
                    response.throttleTimeMs(),
                    recordUsage(
                            byteQuota != null
                                            && (response instanceof FetchResponse
                                                    || response instanceof ShareFetchResponse)
                                    ? response.size(version)
                                    : 0));
            if (throttleTime == 0) {
                responder.reply(response);
            } else {
                responder.pause(throttleTime);
                responder.reply(response.throttled(throttleTime));
            }
        }

        @Override
        public void noReply() {
            responder.pause(recordUsage(0));
            responder.noReply();
        }

        @Override
        public Responder delegate() {
            return responder;
        }
    }
}
