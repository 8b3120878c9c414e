package io.odradek.broker.api;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.DelegatingResponder;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeConfigsResponse;
import io.odradek.wire.message.DescribeTopicPartitionsResponse;
import io.odradek.wire.message.MetadataResponse;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Prevents a broker that has lost contact with the controllers from reporting a topic as unknown, since it may have
 * been created in the meantime. Clients get the retriable LEADER_NOT_AVAILABLE instead, because librdkafka fails all
 * records of a topic that is reported unknown.
 *
 * @param current whether the broker's metadata is current; called on any thread
 */
public record StaleMetadataHandler<Q extends Request>(ApiHandler<Q> delegate, BooleanSupplier current)
        implements DelegatingHandler<Q> {
    /** For the other APIs that a broker serves itself, clients react to an unknown topic by requesting Metadata. */
    private static final Set<ApiKey> LOOKUPS =
            Set.of(ApiKey.METADATA, ApiKey.DESCRIBE_TOPIC_PARTITIONS, ApiKey.DESCRIBE_CONFIGS);

    private static final short UNAVAILABLE = ErrorCode.LEADER_NOT_AVAILABLE.code();

    public static HandlerRegistry around(HandlerRegistry all, BooleanSupplier current) {
        return all.wrap(
                handler -> LOOKUPS.contains(handler.key()) ? new StaleMetadataHandler<>(handler, current) : handler);
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        boolean wasCurrent = current.getAsBoolean();
        delegate.handle(
                context,
                request,
                DelegatingResponder.mapping(
                        responder,
                        response -> wasCurrent && current.getAsBoolean() ? response : withRetriableErrors(response)));
    }

    private static Response withRetriableErrors(Response response) {
        return switch (response) {
            case MetadataResponse it ->
                it.withTopics(it.topics().stream()
                        .map(topic -> isUnknownTopic(topic.errorCode())
                                ? topic.toBuilder().errorCode(UNAVAILABLE).build()
                                : topic)
                        .toList());
            case DescribeTopicPartitionsResponse it ->
                it.withTopics(it.topics().stream()
                        .map(topic -> isUnknownTopic(topic.errorCode())
                                ? topic.toBuilder().errorCode(UNAVAILABLE).build()
                                : topic)
                        .toList());
            case DescribeConfigsResponse it ->
                it.withResults(it.results().stream()
                        .map(result -> isUnknownTopic(result.errorCode())
                                ? result.toBuilder()
                                        .errorCode(UNAVAILABLE)
                                        .errorMessage("This broker's metadata may be out of date; retry.")
                                        .build()
                                : result)
                        .toList());
            default -> response;
        };
    }

    private static boolean isUnknownTopic(short error) {
        return error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code() || error == ErrorCode.UNKNOWN_TOPIC_ID.code();
    }
}
