package io.odradek.broker.api.group;

import io.odradek.broker.api.CoordinatorCallback;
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
import io.odradek.wire.message.OffsetDeleteRequest;
import io.odradek.wire.message.OffsetDeleteRequest.OffsetDeleteRequestPartition;
import io.odradek.wire.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.odradek.wire.message.OffsetDeleteResponse;
import io.odradek.wire.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import io.odradek.wire.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles OffsetDelete. Partitions that do not exist fail here and do not reach the coordinator. */
record OffsetDeleteHandler(Coordinators<? extends GroupRequests> coordinators, MetadataView metadata)
        implements ApiHandler<OffsetDeleteRequest> {

    @Override
    public ApiKey key() {
        return ApiKey.OFFSET_DELETE;
    }

    @Override
    public void handle(RequestContext context, OffsetDeleteRequest request, Responder responder) {
        if (request.groupId().isEmpty()) {
            responder.reply(failed(ErrorCode.INVALID_GROUP_ID));
            return;
        }
        List<OffsetDeleteRequestTopic> known = new ArrayList<>();
        List<OffsetDeleteRequestTopic> missing = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            int partitions = metadata.current()
                    .topic(topic.name())
                    .map(image -> image.partitions().size())
                    .orElse(0);
            Map<Boolean, List<OffsetDeleteRequestPartition>> byExistence = topic.partitions().stream()
                    .collect(
                            Collectors.partitioningBy(p -> p.partitionIndex() >= 0 && p.partitionIndex() < partitions));
            add(known, topic.name(), byExistence.getOrDefault(true, List.of()));
            add(missing, topic.name(), byExistence.getOrDefault(false, List.of()));
        }
        RequestOrigin origin = RequestOrigins.of(context);
        OffsetDeleteRequest knownRequest = new OffsetDeleteRequest(request.groupId(), known);
        CoordinatorStep<GroupRequests, OffsetDeleteResponse> step =
                (groups, to, now, out) -> groups.offsetDelete(origin, knownRequest, to, now, out);
        coordinators.submit(
                request.groupId(),
                CoordinatorAccess.WRITE,
                step,
                new CoordinatorCallback<>(
                        response -> responder.reply(withMissing(response, missing)), OffsetDeleteHandler::failed));
    }

    private static void add(
            List<OffsetDeleteRequestTopic> topics, String name, List<OffsetDeleteRequestPartition> partitions) {
        if (!partitions.isEmpty()) {
            topics.add(new OffsetDeleteRequestTopic(name, partitions));
        }
    }

    private static OffsetDeleteResponseTopic failed(OffsetDeleteRequestTopic topic, ErrorCode error) {
        return new OffsetDeleteResponseTopic(
                topic.name(),
                topic.partitions().stream()
                        .map(p -> new OffsetDeleteResponsePartition(p.partitionIndex(), error.code()))
                        .toList());
    }

    /** Adds the missing partitions, listing each topic only once. */
    private static OffsetDeleteResponse withMissing(
            OffsetDeleteResponse response, List<OffsetDeleteRequestTopic> missing) {
        if (missing.isEmpty() || response.errorCode() != ErrorCode.NONE.code()) {
            return response;
        }
        Map<String, List<OffsetDeleteResponsePartition>> all = new LinkedHashMap<>();
        Stream.concat(
                        response.topics().stream(),
                        missing.stream().map(topic -> failed(topic, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)))
                .forEach(topic -> all.computeIfAbsent(topic.name(), _ -> new ArrayList<>())
                        .addAll(topic.partitions()));
        return OffsetDeleteResponse.builder()
                .topics(all.entrySet().stream()
                        .map(e -> new OffsetDeleteResponseTopic(e.getKey(), e.getValue()))
                        .toList())
                .build();
    }

    private static OffsetDeleteResponse failed(ErrorCode error) {
        return OffsetDeleteResponse.builder().errorCode(error.code()).build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, OffsetDeleteRequest request, ErrorCode error, String message) {
        return Optional.of(
                error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                        ? OffsetDeleteResponse.builder()
                                .topics(request.topics().stream()
                                        .map(topic -> failed(topic, error))
                                        .toList())
                                .build()
                        : failed(error));
    }
}
