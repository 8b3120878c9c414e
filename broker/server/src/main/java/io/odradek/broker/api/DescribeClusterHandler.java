package io.odradek.broker.api;

import io.odradek.broker.metadata.MetadataView;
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

/**
 * Handles DescribeCluster (KIP-700): returns the cluster id and the brokers, including fenced brokers if requested
 * (KIP-1073).
 */
public record DescribeClusterHandler(MetadataView metadata, int nodeId) implements ApiHandler<DescribeClusterRequest> {
    private static final byte BROKERS = 1;

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_CLUSTER;
    }

    @Override
    public void handle(RequestContext context, DescribeClusterRequest request, Responder responder) {
        if (request.endpointType() != BROKERS) {
            responder.reply(error(
                    ErrorCode.MISMATCHED_ENDPOINT_TYPE,
                    "The request was sent to a broker listener; use a controller listener to describe"
                            + " controllers."));
            return;
        }
        ListenerClusterView view = new ListenerClusterView(metadata.current(), context.listener());
        List<ListenerClusterView.Node> nodes = request.includeFencedBrokers() ? view.nodes() : view.alive();
        responder.reply(DescribeClusterResponse.builder()
                .endpointType(BROKERS)
                .clusterId(view.image().clusterId())
                .controllerId(view.controllerId(nodeId))
                .brokers(nodes.stream().map(DescribeClusterHandler::broker).toList())
                .clusterAuthorizedOperations(
                        request.includeClusterAuthorizedOperations()
                                ? AuthorizedOperations.CLUSTER
                                : AuthorizedOperations.OMITTED)
                .build());
    }

    private static DescribeClusterBroker broker(ListenerClusterView.Node node) {
        return DescribeClusterBroker.builder()
                .brokerId(node.id())
                .host(node.endpoint().host())
                .port(node.endpoint().port())
                .rack(node.rack().isEmpty() ? null : node.rack())
                .isFenced(node.fenced())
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
