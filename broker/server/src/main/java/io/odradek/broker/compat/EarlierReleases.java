package io.odradek.broker.compat;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.DelegatingResponder;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.config.BrokerKeys;
import io.odradek.config.PerGroupKeys;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.compat.ClientIds;
import io.odradek.wire.compat.ConditionalProduce;
import io.odradek.wire.compat.ConfigQueries;
import io.odradek.wire.message.AlterConfigsResponse;
import io.odradek.wire.message.AppendSchemasRequest;
import io.odradek.wire.message.AppendSchemasResponse;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.DescribeConfigsRequest;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.ProduceRequest;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates the requests of earlier releases into those of this one, and explains the refusals of their controllers. Thread-safe. */
public record EarlierReleases<Q extends Request>(
        ApiHandler<Q> delegate, HandlerRegistry all, int nodeId, MetadataView metadata)
        implements DelegatingHandler<Q> {
    private static final Pattern UNKNOWN_CONFIG =
            Pattern.compile("Unknown (topic|broker|group) config name: (\\S*\\w).*");

    public static HandlerRegistry around(HandlerRegistry all, int nodeId, MetadataView metadata) {
        return all.wrap(handler -> switch (handler.key()) {
            case PRODUCE, FETCH, METADATA, DESCRIBE_CONFIGS, CREATE_TOPICS, ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS ->
                new EarlierReleases<>(handler, all, nodeId, metadata);
            default -> handler;
        });
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        switch (request) {
            case ProduceRequest produce -> produce(context, produce, responder);
            case DescribeConfigsRequest describe -> describe(context, describe, responder);
            case FetchRequest fetch ->
                dispatch(
                        context,
                        context.clientId().equals(ClientIds.PROBE)
                                ? fetch.toBuilder().probe(true).build()
                                : fetch,
                        responder);
            case MetadataRequest topics ->
                dispatch(
                        context,
                        context.clientId().equals(ClientIds.REST_PROXY)
                                ? topics.toBuilder()
                                        .allowAutoTopicCreation(false)
                                        .build()
                                : topics,
                        responder);
            default -> dispatch(context, request, DelegatingResponder.mapping(responder, EarlierReleases::explain));
        }
    }

    private void produce(RequestContext context, ProduceRequest request, Responder responder) {
        @Nullable AppendSchemasRequest append = ConditionalProduce.unwrap(request);
        if (append != null && isSchemas(append)) {
            translate(
                    context,
                    append,
                    responder,
                    response -> ConditionalProduce.wrap(append.topicId(), (AppendSchemasResponse) response));
        } else {
            dispatch(context, request, responder);
        }
    }

    private void describe(RequestContext context, DescribeConfigsRequest request, Responder responder) {
        @Nullable Request query = ConfigQueries.unwrap(request, nodeId);
        if (query != null) {
            translate(context, query, responder, response -> ConfigQueries.wrap(request, response));
        } else {
            dispatch(context, request, responder);
        }
    }

    private boolean isSchemas(AppendSchemasRequest append) {
        return metadata.current()
                .topic(append.topicId())
                .filter(topic -> topic.name().equals(SchemasTopic.NAME))
                .isPresent();
    }

    private void translate(RequestContext context, Request request, Responder responder, UnaryOperator<Response> back) {
        dispatch(context.withApiVersion((short) 0), request, DelegatingResponder.mapping(responder, back));
    }

    @SuppressWarnings("unchecked") // The handler is that of the request's API.
    private void dispatch(RequestContext context, Request request, Responder responder) {
        ((ApiHandler<Request>) Objects.requireNonNull(all.find(request.apiKey().id())))
                .handle(context, request, responder);
    }

    private static Response explain(Response response) {
        return switch (response) {
            case CreateTopicsResponse it ->
                it.withTopics(it.topics().stream()
                        .map(one -> one.toBuilder()
                                .errorMessage(explain(one.errorMessage()))
                                .build())
                        .toList());
            case AlterConfigsResponse it ->
                it.withResponses(it.responses().stream()
                        .map(one -> one.toBuilder()
                                .errorMessage(explain(one.errorMessage()))
                                .build())
                        .toList());
            case IncrementalAlterConfigsResponse it ->
                it.withResponses(it.responses().stream()
                        .map(one -> one.toBuilder()
                                .errorMessage(explain(one.errorMessage()))
                                .build())
                        .toList());
            default -> response;
        };
    }

    /** Only an earlier controller calls a config of this release unknown. */
    private static @Nullable String explain(@Nullable String message) {
        Matcher unknown = UNKNOWN_CONFIG.matcher(Objects.requireNonNullElse(message, ""));
        boolean isNew = unknown.matches()
                && switch (unknown.group(1)) {
                    case "topic" -> TopicKeys.all().containsKey(unknown.group(2));
                    case "group" -> PerGroupKeys.all().containsKey(unknown.group(2));
                    default -> BrokerKeys.all().containsKey(unknown.group(2));
                };
        return isNew
                ? "The active controller runs a release without the %s config %s: finish the upgrade first."
                        .formatted(unknown.group(1), unknown.group(2))
                : message;
    }
}
