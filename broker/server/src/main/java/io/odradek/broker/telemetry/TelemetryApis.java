package io.odradek.broker.telemetry;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.common.id.KafkaUuid;
import io.odradek.config.key.ConfigKey;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.GetTelemetrySubscriptionsRequest;
import io.odradek.wire.message.GetTelemetrySubscriptionsResponse;
import io.odradek.wire.message.PushTelemetryRequest;
import io.odradek.wire.message.PushTelemetryResponse;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/**
 * Handles GetTelemetrySubscriptions and PushTelemetry (KIP-714). The APIs are advertised only while a subscription
 * exists. A client may push to any broker, because no broker has to remember what it requested. Thread-safe.
 *
 * @param bytesMax {@code telemetry.max.bytes}
 * @param random must be thread-safe
 */
public record TelemetryApis(
        ClientMetricsSubscriptions subscriptions, ClientTelemetryStore reports, int bytesMax, RandomGenerator random) {
    public List<ApiHandler<?>> handlers() {
        return List.of(
                new Handler<>(ApiKey.GET_TELEMETRY_SUBSCRIPTIONS, subscriptions, this::subscribe),
                new Handler<PushTelemetryRequest>(
                        ApiKey.PUSH_TELEMETRY,
                        subscriptions,
                        (context, request) -> new PushTelemetryResponse(
                                0, push(context, request).code())));
    }

    GetTelemetrySubscriptionsResponse subscribe(RequestContext context, GetTelemetrySubscriptionsRequest request) {
        UUID instance =
                request.clientInstanceId().equals(Uuids.ZERO) ? KafkaUuid.random(random) : request.clientInstanceId();
        ClientMetricsSubscriptions.RequestedMetrics requested = subscriptions.of(context, instance);
        // Offer no compression, so that nothing is decompressed on an event loop, and request cumulative sums, as
        // Prometheus expects.
        return GetTelemetrySubscriptionsResponse.builder()
                .clientInstanceId(instance)
                .subscriptionId(requested.id())
                .pushIntervalMs(requested.intervalMs())
                .telemetryMaxBytes(bytesMax)
                .requestedMetrics(requested.prefixes())
                .build();
    }

    ErrorCode push(RequestContext context, PushTelemetryRequest request) {
        if (request.clientInstanceId().equals(Uuids.ZERO)) {
            return ErrorCode.INVALID_REQUEST;
        }
        ClientMetricsSubscriptions.RequestedMetrics requested = subscriptions.of(context, request.clientInstanceId());
        var client = new ClientTelemetryStore.Client(
                ConfigKey.displayValue(context.principal()),
                ConfigKey.displayValue(context.clientId()),
                request.clientInstanceId());
        long now = context.shard().nanoTime();
        if (request.subscriptionId() != requested.id()) {
            return ErrorCode.UNKNOWN_SUBSCRIPTION_ID;
        }
        if (!request.terminating() && reports.isEarly(client, requested.intervalMs(), now)) {
            return ErrorCode.THROTTLING_QUOTA_EXCEEDED;
        }
        if (request.compressionType() != 0) {
            return ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;
        }
        if (request.metrics().remaining() > bytesMax) {
            return ErrorCode.TELEMETRY_TOO_LARGE;
        }
        try {
            if (!requested.prefixes().isEmpty()) {
                reports.put(
                        client,
                        OtlpReader.read(request.metrics()).stream()
                                .filter(requested::includes)
                                .toList(),
                        requested.intervalMs(),
                        now);
            }
            return ErrorCode.NONE;
        } catch (IOException e) {
            return ErrorCode.INVALID_RECORD;
        }
    }

    private record Handler<Q extends Request>(
            ApiKey key, ClientMetricsSubscriptions subscriptions, BiFunction<RequestContext, Q, Response> respond)
            implements ApiHandler<Q> {
        @Override
        public boolean isAdvertised() {
            return subscriptions.any();
        }

        @Override
        public void handle(RequestContext context, Q request, Responder responder) {
            responder.reply(respond.apply(context, request));
        }
    }
}
