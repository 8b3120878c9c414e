package io.odradek.broker.api;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeClusterRequest;
import io.odradek.wire.message.DescribeClusterResponse;
import io.odradek.wire.message.DescribeClusterResponse.DescribeClusterBroker;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Handles DescribeCluster on a controller listener, which is how an admin client with {@code bootstrap.controllers} finds
 * the active controller (KIP-919). During an election the response waits for up to 2 s: once Apache's client has heard
 * that no controller is active, calls such as DescribeQuorum time out without asking again.
 */
public record DescribeControllersHandler(String clusterId, Supplier<CompletableFuture<Controllers>> controllers)
        implements ApiHandler<DescribeClusterRequest> {
    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;
    private static final int ELECTION_CHECKS = 40;
    private static final long CHECK_INTERVAL_NANOS = 50_000_000;

    /** @param activeId -1 if unknown */
    public record Controllers(int activeId, List<DescribeClusterBroker> nodes) {}

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_CLUSTER;
    }

    @Override
    public void handle(RequestContext context, DescribeClusterRequest request, Responder responder) {
        if (request.endpointType() == CONTROLLERS) {
            describe(context, request, responder, ELECTION_CHECKS);
        } else if (request.endpointType() == BROKERS) {
            // Version 0 has neither endpoint types nor their errors.
            responder.reply(error(
                    context.apiVersion() == 0 ? ErrorCode.INVALID_REQUEST : ErrorCode.MISMATCHED_ENDPOINT_TYPE,
                    "The request was sent to a controller listener; use a broker listener to describe brokers."));
        } else {
            responder.reply(
                    error(ErrorCode.UNSUPPORTED_ENDPOINT_TYPE, "Unsupported endpoint type " + request.endpointType()));
        }
    }

    private void describe(RequestContext context, DescribeClusterRequest request, Responder responder, int checksLeft) {
        var _ = controllers
                .get()
                .whenCompleteAsync(
                        (known, failure) -> {
                            if (failure != null) {
                                responder.close("the controller did not describe its quorum");
                            } else if (known.activeId < 0 && checksLeft > 0) {
                                var _ = context.shard()
                                        .schedule(
                                                () -> describe(context, request, responder, checksLeft - 1),
                                                CHECK_INTERVAL_NANOS);
                            } else {
                                responder.reply(response(request, known));
                            }
                        },
                        context.shard()::execute);
    }

    private DescribeClusterResponse response(DescribeClusterRequest request, Controllers known) {
        boolean listed = known.nodes.stream().anyMatch(node -> node.brokerId() == known.activeId);
        return DescribeClusterResponse.builder()
                .endpointType(CONTROLLERS)
                .clusterId(clusterId)
                .controllerId(listed ? known.activeId : -1)
                .brokers(known.nodes)
                .clusterAuthorizedOperations(
                        request.includeClusterAuthorizedOperations()
                                ? AuthorizedOperations.CLUSTER
                                : AuthorizedOperations.OMITTED)
                .build();
    }

    private static DescribeClusterResponse error(ErrorCode error, String message) {
        return DescribeClusterResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeClusterRequest request, ErrorCode error, String message) {
        return Optional.of(error(error, message));
    }
}
