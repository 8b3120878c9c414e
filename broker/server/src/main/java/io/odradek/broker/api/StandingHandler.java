package io.odradek.broker.api;

import io.odradek.broker.fetch.FetchResponses;
import io.odradek.broker.health.BrokerStanding;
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
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.FetchableTopicResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Sends clients away from a broker that may have been replaced. An outdated broker closes their connections, as if it were down. One that
 * is cut off goes on serving, but makes a consumer that gets no records refresh its metadata, because it would otherwise wait here.
 *
 * @param standing called on any thread
 */
public record StandingHandler<Q extends Request>(ApiHandler<Q> delegate, Supplier<BrokerStanding> standing)
        implements DelegatingHandler<Q> {
    /** They let a connection begin, and other brokers and tools learn what is wrong. */
    private static final Set<ApiKey> ALWAYS_SERVED = Set.of(
            ApiKey.API_VERSIONS,
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.PROBE_BROKER,
            ApiKey.DESCRIBE_BROKER_STATUS);

    public static HandlerRegistry around(HandlerRegistry all, Supplier<BrokerStanding> standing) {
        return all.wrap(
                handler -> ALWAYS_SERVED.contains(handler.key()) ? handler : new StandingHandler<>(handler, standing));
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        switch (standing.get()) {
            case SERVING -> delegate.handle(context, request, responder);
            case CUT_OFF ->
                delegate.handle(
                        context,
                        request,
                        request instanceof FetchRequest fetch && context.brokerToken() == null
                                ? DelegatingResponder.mapping(responder, response -> redirectIfIdle(fetch, response))
                                : responder);
            case OUTDATED -> responder.close("this broker has no controller, and its partitions have changed");
        }
    }

    private static Response redirectIfIdle(FetchRequest request, Response response) {
        var fetched = (FetchResponse) response;
        if (request.maxWaitMs() <= 0
                || fetched.errorCode() != ErrorCode.NONE.code()
                || FetchResponses.hasRecords(fetched)) {
            return response;
        }
        if (request.sessionEpoch() > 0) {
            // An incremental response need not list any partition. The client's next request is a full one.
            return new FetchResponse(0, ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code(), 0, List.of(), List.of());
        }
        return fetched.withResponses(fetched.responses().stream()
                .map(topic -> new FetchableTopicResponse(
                        topic.topic(),
                        topic.topicId(),
                        topic.partitions().stream()
                                .map(StandingHandler::notLeader)
                                .toList()))
                .toList());
    }

    private static PartitionData notLeader(PartitionData partition) {
        return partition.errorCode() == ErrorCode.NONE.code()
                ? partition.toBuilder()
                        .errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code())
                        .build()
                : partition;
    }
}
