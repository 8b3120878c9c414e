package io.odradek.broker.api.streams;

import io.odradek.broker.api.StreamsTopicCreator;
import io.odradek.broker.api.group.RequestOrigins;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.streams.StreamsGroupStatus;
import io.odradek.broker.coordinator.group.streams.StreamsHeartbeatResult;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Handles StreamsGroupHeartbeat. The group's missing internal topics are created on behalf of the member's principal.
 */
record StreamsHeartbeatHandler(StreamsGroupRouter groups, StreamsTopicCreator topics)
        implements ApiHandler<StreamsGroupHeartbeatRequest> {
    @Override
    public ApiKey key() {
        return ApiKey.STREAMS_GROUP_HEARTBEAT;
    }

    @Override
    public void handle(RequestContext context, StreamsGroupHeartbeatRequest request, Responder responder) {
        RequestOrigin origin = RequestOrigins.of(context);
        groups.submit(
                request.groupId(),
                CoordinatorAccess.WRITE,
                (protocol, now, out) -> protocol.heartbeat(origin, request, now, out),
                StreamsHeartbeatResult::failure,
                outcome -> respond(context, outcome, responder));
    }

    private void respond(RequestContext context, StreamsHeartbeatResult outcome, Responder responder) {
        if (outcome.missing().isEmpty()) {
            responder.reply(outcome.response());
            return;
        }
        context.permissions()
                .decideCreation(
                        outcome.missing().stream().map(CreatableTopic::name).toList(),
                        () -> responder.reply(create(context, outcome)));
    }

    /**
     * Does not wait for the creation: the response reports the failures so far, and the member sends another heartbeat.
     */
    private StreamsGroupHeartbeatResponse create(RequestContext context, StreamsHeartbeatResult outcome) {
        List<CreatableTopic> allowed = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (CreatableTopic topic : outcome.missing()) {
            if (context.permissions().mayCreate(topic.name())) {
                allowed.add(topic);
                topics.failure(topic.name()).ifPresent(reason -> problems.add(topic.name() + " (" + reason + ")"));
            } else {
                problems.add(topic.name() + " (the client is not authorized to create it)");
            }
        }
        topics.create(context, allowed);
        if (problems.isEmpty()) {
            return outcome.response();
        }
        var reason = StreamsGroupStatus.MISSING_INTERNAL_TOPICS.withDetail(
                "Internal topics cannot be created: " + StreamsGroupStatus.abbreviate(problems));
        return outcome.response().toBuilder()
                .status(Objects.requireNonNull(outcome.response().status()).stream()
                        .map(status -> StreamsGroupStatus.MISSING_INTERNAL_TOPICS.is(status) ? reason : status)
                        .toList())
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, StreamsGroupHeartbeatRequest request, ErrorCode error, String message) {
        return Optional.of(StreamsHeartbeatResult.failure(error, message).response());
    }
}
