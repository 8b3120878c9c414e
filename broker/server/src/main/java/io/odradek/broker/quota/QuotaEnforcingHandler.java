package io.odradek.broker.quota;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.DelegatingResponder;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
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
 * Enforces client quotas on the requests of one API. A client above its quota gets an immediate response with
 * {@code throttle_time_ms}, and its connection is muted for that time (KIP-219).
 */
public final class QuotaEnforcingHandler<Q extends Request> implements DelegatingHandler<Q> {

    /** One percent of a second, the unit of {@code request_percentage}. */
    static final double PERCENT_NANOS = 1e7;

    /**
     * Caps the throttle time for {@code request_percentage}, because request time is only an approximate measurement.
     */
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
        if (clientQuotaLimits.isEmpty() || quotas.isBroker(context.brokerToken())) {
            handler.handle(context, request, responder);
            return;
        }
        QuotaResponder metered = new QuotaResponder(context, clientQuotaLimits, request, responder);
        if ((metered.requestQuota != null || metered.byteQuota != null) && context.brokerToken() != null) {
            // Closing makes a restarted broker, whose registration has not arrived here yet, reconnect; throttling
            // could mute it for a long time.
            responder.close("its broker token matches no registered broker");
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

    /** Caps a fetch at the client's burst allowance; a larger response would cause a long throttle. */
    @SuppressWarnings("unchecked") // The copy has the same type as the request.
    private Q capFetchSize(Q request, ClientQuotaLimits.@Nullable QuotaLimit quotaLimit) {
        if (quotaLimit != null
                && request instanceof FetchRequest fetch
                && fetch.maxBytes() > quotas.maxBurst(quotaLimit)) {
            return (Q) fetch.toBuilder()
                    .maxBytes((int) Math.max(1, quotas.maxBurst(quotaLimit)))
                    .build();
        }
        if (quotaLimit != null
                && request instanceof ShareFetchRequest fetch
                && fetch.maxBytes() > quotas.maxBurst(quotaLimit)) {
            return (Q) fetch.toBuilder()
                    .maxBytes((int) Math.max(1, quotas.maxBurst(quotaLimit)))
                    .build();
        }
        return request;
    }

    /** Records the usage of one request and applies the throttle time to its response. */
    private final class QuotaResponder implements DelegatingResponder {
        private final short version;
        private final Responder responder;
        private final ClientQuotaLimits.@Nullable QuotaLimit byteQuota;
        private final ClientQuotaLimits.@Nullable QuotaLimit requestQuota;
        private final int requestBytes;

        QuotaResponder(
                RequestContext context, ClientQuotaLimits clientQuotaLimits, Request request, Responder responder) {
            this.version = context.apiVersion();
            this.responder = responder;
            this.requestQuota = clientQuotaLimits.find(QuotaType.WORK, context.principal(), context.clientId());
            this.byteQuota = switch (request) {
                case ProduceRequest _ ->
                    clientQuotaLimits.find(QuotaType.PRODUCED, context.principal(), context.clientId());
                case FetchRequest _, ShareFetchRequest _ ->
                    clientQuotaLimits.find(QuotaType.CONSUMED, context.principal(), context.clientId());
                default -> null;
            };
            this.requestBytes = byteQuota != null && request instanceof ProduceRequest ? request.size(version) : 0;
        }

        /**
         * Records the usage and returns the throttle time in milliseconds.
         *
         * @param responseBytes the size of a fetch response; 0 for other requests
         */
        private int recordUsage(int responseBytes) {
            QuotaType byteQuotaType = requestBytes > 0 ? QuotaType.PRODUCED : QuotaType.CONSUMED;
            long byteThrottle =
                    byteQuota == null ? 0 : quotas.record(byteQuotaType, byteQuota, requestBytes + responseBytes);
            long requestThrottle = requestQuota == null
                    ? 0
                    : Math.min(MAX_REQUEST_THROTTLE_NANOS, quotas.record(QuotaType.WORK, requestQuota, 0));
            long throttleTime = Math.max(byteThrottle, requestThrottle);
            ClientQuotaLimits.QuotaLimit reached = throttleTime == byteThrottle ? byteQuota : requestQuota;
            if (throttleTime > 0 && reached != null) {
                quotas.throttled()
                        .add(
                                throttleTime == byteThrottle ? byteQuotaType : QuotaType.WORK,
                                reached.sharedBy(),
                                throttleTime);
            }
            return (int) TimeUnit.NANOSECONDS.toMillis(throttleTime);
        }

        @Override
        public void reply(Response response) {
            // The controller may already have set a throttle time for the controller mutation quota.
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
