package io.odradek.broker.api.streams;

import io.odradek.broker.api.WantedTopics;
import io.odradek.broker.api.group.Origins;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.broker.coordinator.group.streams.HeartbeatOutcome;
import io.odradek.broker.coordinator.group.streams.Status;
import io.odradek.broker.coordinator.runtime.Access;
import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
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

/** StreamsGroupHeartbeat. Internal topics that the group lacks are created in the member's name. */
record StreamsHeartbeatHandler(StreamsGroups groups, WantedTopics topics)
        implements ApiHandler<StreamsGroupHeartbeatRequest> {
    @Override
    public ApiKey key() {
        return ApiKey.STREAMS_GROUP_HEARTBEAT;
    }

    @Override
    public short minVersion() {
        return 0;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, StreamsGroupHeartbeatRequest request, Responder responder) {
        RequestOrigin from = Origins.of(context);
        groups.ask(
                request.groupId(),
                Access.WRITE,
                (protocol, now, out) -> protocol.heartbeat(from, request, now, out),
                HeartbeatOutcome::refusal,
                outcome -> respond(context, outcome, responder));
    }

    private void respond(RequestContext context, HeartbeatOutcome outcome, Responder responder) {
        if (outcome.missing().isEmpty()) {
            responder.reply(outcome.response());
            return;
        }
        context.rights()
                .decideCreation(
                        outcome.missing().stream().map(CreatableTopic::name).toList(),
                        () -> responder.reply(create(context, outcome)));
    }

    /** Does not wait for them: the member is told what has gone wrong so far, and asks again. */
    private StreamsGroupHeartbeatResponse create(RequestContext context, HeartbeatOutcome outcome) {
        List<CreatableTopic> allowed = new ArrayList<>();
        List<String> troubles = new ArrayList<>();
        for (CreatableTopic topic : outcome.missing()) {
            if (context.rights().mayCreate(topic.name())) {
                allowed.add(topic);
                topics.failure(topic.name()).ifPresent(why -> troubles.add(topic.name() + " (" + why + ")"));
            } else {
                troubles.add(topic.name() + " (the client needs the right to create it)");
            }
        }
        topics.create(context, allowed);
        if (troubles.isEmpty()) {
            return outcome.response();
        }
        var why = Status.MISSING_INTERNAL_TOPICS.saying("Internal topics cannot be created: " + Status.some(troubles));
        return outcome.response().toBuilder()
                .status(Objects.requireNonNull(outcome.response().status()).stream()
                        .map(status -> Status.MISSING_INTERNAL_TOPICS.is(status) ? why : status)
                        .toList())
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, StreamsGroupHeartbeatRequest request, ErrorCode error, String message) {
        return Optional.of(HeartbeatOutcome.refusal(error, message).response());
    }
}
