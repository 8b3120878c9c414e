package io.odradek.broker.api.streams;

import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateResponse;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles StreamsGroupTopologyDescriptionUpdate (KIP-1331), by which a member sends its topology description at the
 * coordinator's request.
 */
record TopologyDescriptionHandler(StreamsGroupRouter groups)
        implements ApiHandler<StreamsGroupTopologyDescriptionUpdateRequest> {
    @Override
    public ApiKey key() {
        return ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE;
    }

    @Override
    public void handle(
            RequestContext context, StreamsGroupTopologyDescriptionUpdateRequest request, Responder responder) {
        groups.submit(
                request.groupId(),
                CoordinatorAccess.WRITE,
                (protocol, _, _) -> protocol.updateDescription(request),
                TopologyDescriptionHandler::failed,
                responder::reply);
    }

    private static StreamsGroupTopologyDescriptionUpdateResponse failed(ErrorCode error, @Nullable String message) {
        return new StreamsGroupTopologyDescriptionUpdateResponse(0, error.code(), message);
    }

    @Override
    public Optional<Response> failure(
            RequestContext context,
            StreamsGroupTopologyDescriptionUpdateRequest request,
            ErrorCode error,
            String message) {
        return Optional.of(failed(error, message));
    }
}
