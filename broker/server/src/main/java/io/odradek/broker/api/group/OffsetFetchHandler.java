package io.odradek.broker.api.group;

import io.odradek.broker.api.CoordinatorCallback;
import io.odradek.broker.api.ResponseCollector;
import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.odradek.wire.message.OffsetFetchResponse;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import java.util.List;
import java.util.Optional;

/**
 * Handles OffsetFetch by querying each group's coordinator separately; {@link OffsetFetchTopics} translates between
 * topic names and ids. Version 0, which read from ZooKeeper, is treated like version 1.
 */
record OffsetFetchHandler(Coordinators<? extends GroupRequests> coordinators, MetadataView metadata)
        implements ApiHandler<OffsetFetchRequest> {
    private static final short BATCHED_VERSION = 8;

    @Override
    public ApiKey key() {
        return ApiKey.OFFSET_FETCH;
    }

    @Override
    public void handle(RequestContext context, OffsetFetchRequest request, Responder responder) {
        short version = context.apiVersion();
        RequestOrigin origin = RequestOrigins.of(context);
        ResponseCollector.<OffsetFetchRequestGroup, OffsetFetchResponseGroup>collect(
                groups(request, version),
                (group, to) -> {
                    OffsetFetchTopics topics = OffsetFetchTopics.of(metadata.current(), group, version);
                    CoordinatorStep<GroupRequests, OffsetFetchResponseGroup> step = (groups, reply, now, out) ->
                            groups.offsetFetch(origin, topics.known(), request.requireStable(), reply, now, out);
                    coordinators.submit(
                            group.groupId(),
                            CoordinatorAccess.READ,
                            step,
                            new CoordinatorCallback<>(
                                    result -> to.send(topics.response(metadata.current(), result)),
                                    error -> failed(group, error)));
                },
                group -> error -> failed(group, error),
                results -> responder.reply(response(request, version, results)));
    }

    private static List<OffsetFetchRequestGroup> groups(OffsetFetchRequest request, short version) {
        return version >= BATCHED_VERSION ? request.groups() : List.of(LegacyOffsetFetch.group(request));
    }

    private static OffsetFetchResponse response(
            OffsetFetchRequest request, short version, List<OffsetFetchResponseGroup> results) {
        return version >= BATCHED_VERSION
                ? OffsetFetchResponse.builder().groups(results).build()
                : LegacyOffsetFetch.response(request, version, results.getFirst());
    }

    private static OffsetFetchResponseGroup failed(OffsetFetchRequestGroup group, ErrorCode error) {
        return new OffsetFetchResponseGroup(group.groupId(), List.of(), error.code());
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, OffsetFetchRequest request, ErrorCode error, String message) {
        short version = context.apiVersion();
        return Optional.of(response(
                request,
                version,
                groups(request, version).stream().map(g -> failed(g, error)).toList()));
    }
}
