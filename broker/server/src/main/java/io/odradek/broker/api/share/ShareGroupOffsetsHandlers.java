package io.odradek.broker.api.share;

import io.odradek.broker.api.RequestCauses;
import io.odradek.broker.api.ResponseCollector;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.offsets.OffsetEvents;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.EndOffsetLookup;
import io.odradek.broker.share.SharePartitionManager;
import io.odradek.broker.share.ShareStateClient;
import io.odradek.broker.share.ShareStateClient.Summary;
import io.odradek.common.history.EventKind;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterShareGroupOffsetsRequest;
import io.odradek.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.odradek.wire.message.AlterShareGroupOffsetsResponse;
import io.odradek.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.odradek.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import io.odradek.wire.message.DeleteShareGroupOffsetsRequest;
import io.odradek.wire.message.DeleteShareGroupOffsetsRequest.DeleteShareGroupOffsetsRequestTopic;
import io.odradek.wire.message.DeleteShareGroupOffsetsResponse;
import io.odradek.wire.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import io.odradek.wire.message.DescribeShareGroupOffsetsRequest;
import io.odradek.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.odradek.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeShareGroupOffsets, AlterShareGroupOffsets and DeleteShareGroupOffsets. The group coordinator
 * validates the request and supplies the group's topics; the share coordinators then read or change the offsets.
 * Thread-safe.
 */
public final class ShareGroupOffsetsHandlers {
    private final ShareGroupHandlers groups;
    private final ShareStateAdminClient stateClient;
    private final EndOffsetLookup ends;
    private final MetadataView metadata;

    public ShareGroupOffsetsHandlers(
            ShareGroupHandlers groups,
            SharePartitionManager sharePartitions,
            EndOffsetLookup ends,
            MetadataView metadata) {
        this.groups = groups;
        this.stateClient = new ShareStateAdminClient(sharePartitions);
        this.ends = ends;
        this.metadata = metadata;
    }

    // ------------------------------------------------------------------ describe

    void describe(RequestContext context, DescribeShareGroupOffsetsRequest request, Responder responder) {
        ResponseCollector.<DescribeShareGroupOffsetsRequestGroup, DescribeShareGroupOffsetsResponseGroup>collect(
                request.groups(),
                this::describe,
                requested -> error -> described(requested, List.of(), error, null),
                all -> responder.reply(new DescribeShareGroupOffsetsResponse(0, all)));
    }

    private void describe(
            DescribeShareGroupOffsetsRequestGroup requested, ReplyTo<DescribeShareGroupOffsetsResponseGroup> to) {
        String group = requested.groupId();
        groups.topics(group, CoordinatorAccess.READ, (protocol, _, _) -> protocol.groupTopics(group, false), known -> {
            // A group that does not exist has no offsets.
            if (known.error() != ErrorCode.NONE && known.error() != ErrorCode.GROUP_ID_NOT_FOUND) {
                to.fail(known.error());
                return;
            }
            ClusterImage image = metadata.current();
            List<DescribeShareGroupOffsetsRequestTopic> topics = requested.topics() != null
                    ? requested.topics()
                    : known.topics().stream()
                            .map(topic -> new DescribeShareGroupOffsetsRequestTopic(topic.name(), partitions(topic)))
                            .toList();
            Map<String, Set<Integer>> wanted = new TreeMap<>();
            List<SharePartitionKey> keys = new ArrayList<>();
            topics.forEach(topic -> topic.partitions()
                    .forEach(index -> key(image, group, topic.topicName(), index)
                            .ifPresent(key -> {
                                keys.add(key);
                                wanted.computeIfAbsent(topic.topicName(), _ -> new TreeSet<>())
                                        .add(index);
                            })));
            stateClient.forEachPartition(keys, ShareStateClient::summary, Summary::error, summaries -> {
                var _ = ends.of(image, wanted)
                        .whenComplete((found, _) -> to.send(described(
                                requested,
                                topics.stream()
                                        .map(topic -> described(
                                                image, group, topic, summaries, found == null ? Map.of() : found))
                                        .toList(),
                                ErrorCode.NONE,
                                null)));
            });
        });
    }

    private static DescribeShareGroupOffsetsResponseTopic described(
            ClusterImage image,
            String group,
            DescribeShareGroupOffsetsRequestTopic topic,
            Map<SharePartitionKey, Summary> summaries,
            Map<String, Map<Integer, Long>> ends) {
        List<DescribeShareGroupOffsetsResponsePartition> partitions = new ArrayList<>();
        for (int index : topic.partitions()) {
            Summary summary = key(image, group, topic.topicName(), index)
                    .map(summaries::get)
                    .orElse(Summary.without(ErrorCode.NONE));
            @Nullable Long end = ends.getOrDefault(topic.topicName(), Map.of()).get(index);
            long lag =
                    end == null || summary.done() < 0 ? -1 : Math.max(0, end - summary.startOffset() - summary.done());
            partitions.add(new DescribeShareGroupOffsetsResponsePartition(
                    index,
                    summary.startOffset(),
                    summary.leaderEpoch(),
                    lag,
                    summary.error().code(),
                    null));
        }
        return new DescribeShareGroupOffsetsResponseTopic(
                topic.topicName(), idOf(image, topic.topicName()), partitions);
    }

    private static DescribeShareGroupOffsetsResponseGroup described(
            DescribeShareGroupOffsetsRequestGroup requested,
            List<DescribeShareGroupOffsetsResponseTopic> topics,
            ErrorCode error,
            @Nullable String message) {
        return new DescribeShareGroupOffsetsResponseGroup(requested.groupId(), topics, error.code(), message);
    }

    static Response describeError(DescribeShareGroupOffsetsRequest request, ErrorCode error, @Nullable String message) {
        return new DescribeShareGroupOffsetsResponse(
                0,
                request.groups().stream()
                        .map(requested -> described(requested, List.of(), error, message))
                        .toList());
    }

    // ------------------------------------------------------------------ alter

    void alter(RequestContext context, AlterShareGroupOffsetsRequest request, Responder responder) {
        String group = request.groupId();
        ClusterImage image = metadata.current();
        List<String> names = request.topics().stream()
                .map(AlterShareGroupOffsetsRequestTopic::topicName)
                .toList();
        Map<SharePartitionKey, Long> starts = new LinkedHashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> key(image, group, topic.topicName(), partition.partitionIndex())
                                .ifPresent(key -> starts.put(key, partition.startOffset()))));
        setStartOffsets(
                group,
                names,
                starts,
                (error, message) -> responder.reply(alterError(request, error, message)),
                errors -> {
                    BiFunction<String, Integer, ErrorCode> outcome = (topic, index) -> key(image, group, topic, index)
                            .map(errors::get)
                            .orElse(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
                    reportReset(context, request, outcome);
                    responder.reply(altered(image, request, outcome));
                });
    }

    /**
     * Creates the group if it is missing. One of the callbacks runs.
     *
     * @param refused receives the error and the message if the group cannot be changed, such as while it has members
     */
    public void setStartOffsets(
            String group,
            List<String> topics,
            Map<SharePartitionKey, Long> starts,
            BiConsumer<ErrorCode, @Nullable String> refused,
            Consumer<Map<SharePartitionKey, ErrorCode>> done) {
        groups.topics(
                group, CoordinatorAccess.WRITE, (protocol, _, out) -> protocol.addTopics(group, topics, out), known -> {
                    if (known.error() != ErrorCode.NONE) {
                        refused.accept(known.error(), known.message());
                        return;
                    }
                    stateClient.<ErrorCode>forEachPartition(
                            starts.keySet(),
                            (states, key, callback) -> states.initialize(
                                    key, starts.getOrDefault(key, ShareState.UNINITIALIZED), callback),
                            error -> error,
                            done);
                });
    }

    /** The former start offsets are in the share coordinators, and are not fetched for the event. */
    private void reportReset(
            RequestContext context,
            AlterShareGroupOffsetsRequest request,
            BiFunction<String, Integer, ErrorCode> errors) {
        Cause cause = RequestCauses.of(CauseCode.ADMIN_REQUEST, ApiKey.ALTER_SHARE_GROUP_OFFSETS, context);
        for (AlterShareGroupOffsetsRequestTopic topic : request.topics()) {
            SortedMap<Integer, Long> offsets = new TreeMap<>();
            topic.partitions().stream()
                    .filter(partition -> errors.apply(topic.topicName(), partition.partitionIndex()) == ErrorCode.NONE)
                    .forEach(partition -> offsets.put(partition.partitionIndex(), partition.startOffset()));
            if (!offsets.isEmpty()) {
                report(
                        request.groupId(),
                        topic.topicName(),
                        EventKind.OFFSETS_RESET,
                        "its start offsets",
                        OffsetEvents.describe(topic.topicName(), offsets),
                        cause);
            }
        }
    }

    private void report(String group, String topic, EventKind kind, String oldValue, String newValue, Cause cause) {
        groups.topics(
                group,
                CoordinatorAccess.READ,
                (protocol, _, out) -> {
                    new GroupEvents(group, out).report(kind, oldValue, newValue, cause, List.of(topic));
                    return protocol.groupTopics(group, false);
                },
                _ -> {});
    }

    private static AlterShareGroupOffsetsResponse altered(
            ClusterImage image, AlterShareGroupOffsetsRequest request, BiFunction<String, Integer, ErrorCode> errors) {
        return new AlterShareGroupOffsetsResponse(
                0,
                ErrorCode.NONE.code(),
                null,
                request.topics().stream()
                        .map(topic -> new AlterShareGroupOffsetsResponseTopic(
                                topic.topicName(),
                                idOf(image, topic.topicName()),
                                topic.partitions().stream()
                                        .map(partition -> new AlterShareGroupOffsetsResponsePartition(
                                                partition.partitionIndex(),
                                                errors.apply(topic.topicName(), partition.partitionIndex())
                                                        .code(),
                                                null))
                                        .toList()))
                        .toList());
    }

    static Response alterError(AlterShareGroupOffsetsRequest request, ErrorCode error, @Nullable String message) {
        return error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                ? altered(ClusterImage.EMPTY, request, (_, _) -> error)
                : new AlterShareGroupOffsetsResponse(0, error.code(), message, List.of());
    }

    // ------------------------------------------------------------------ delete

    void delete(RequestContext context, DeleteShareGroupOffsetsRequest request, Responder responder) {
        String group = request.groupId();
        ClusterImage image = metadata.current();
        Set<String> names = request.topics().stream()
                .map(DeleteShareGroupOffsetsRequestTopic::topicName)
                .collect(Collectors.toSet());
        groups.topics(group, CoordinatorAccess.WRITE, (protocol, _, _) -> protocol.groupTopics(group, true), known -> {
            if (known.error() != ErrorCode.NONE) {
                responder.reply(deleteError(request, known.error(), known.message()));
                return;
            }
            List<TopicImage> topics = known.topics().stream()
                    .filter(topic -> names.contains(topic.name()))
                    .toList();
            delete(group, topics, errors -> {
                Set<UUID> deletedTopics = topics.stream()
                        .map(TopicImage::id)
                        .filter(id -> errors.get(id) == ErrorCode.NONE)
                        .collect(Collectors.toSet());
                Cause cause = RequestCauses.of(CauseCode.ADMIN_REQUEST, ApiKey.DELETE_SHARE_GROUP_OFFSETS, context);
                topics.stream()
                        .filter(topic -> deletedTopics.contains(topic.id()))
                        .forEach(topic ->
                                report(group, topic.name(), EventKind.OFFSETS_DELETED, topic.name(), "", cause));
                // A member that joined in the meantime reinitializes these topics, so it is not an error if the group
                // keeps them.
                groups.topics(
                        group,
                        CoordinatorAccess.WRITE,
                        (protocol, _, out) -> protocol.removeTopics(group, deletedTopics, out),
                        _ -> responder.reply(new DeleteShareGroupOffsetsResponse(
                                0,
                                ErrorCode.NONE.code(),
                                null,
                                request.topics().stream()
                                        .map(topic ->
                                                deleted(topic.topicName(), idOf(image, topic.topicName()), errors))
                                        .toList())));
            });
        });
    }

    private static DeleteShareGroupOffsetsResponseTopic deleted(String topic, UUID id, Map<UUID, ErrorCode> errors) {
        @Nullable ErrorCode error = errors.get(id);
        return error != null
                ? new DeleteShareGroupOffsetsResponseTopic(topic, id, error.code(), null)
                : new DeleteShareGroupOffsetsResponseTopic(
                        topic,
                        id,
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                        id.equals(Uuids.ZERO) ? null : "There is no offset information to delete.");
    }

    static Response deleteError(DeleteShareGroupOffsetsRequest request, ErrorCode error, @Nullable String message) {
        return error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                ? new DeleteShareGroupOffsetsResponse(
                        0,
                        ErrorCode.NONE.code(),
                        null,
                        request.topics().stream()
                                .map(topic -> new DeleteShareGroupOffsetsResponseTopic(
                                        topic.topicName(), Uuids.ZERO, error.code(), message))
                                .toList())
                : new DeleteShareGroupOffsetsResponse(0, error.code(), message, List.of());
    }

    /**
     * Called before a group is deleted. If it is an empty share group, deletes all its start offsets. Passes the
     * resulting error to the callback.
     */
    public void deleteAll(String group, Consumer<ErrorCode> callback) {
        groups.topics(group, CoordinatorAccess.READ, (protocol, _, _) -> protocol.topicsToClear(group), known -> {
            if (known.error() == ErrorCode.NONE) {
                delete(
                        group,
                        known.topics(),
                        errors -> callback.accept(errors.values().stream()
                                .reduce(ErrorCode.NONE, ShareGroupOffsetsHandlers::firstError)));
            } else {
                boolean notShareGroup =
                        known.error() == ErrorCode.GROUP_ID_NOT_FOUND || known.error() == ErrorCode.INVALID_GROUP_ID;
                callback.accept(notShareGroup ? ErrorCode.NONE : known.error());
            }
        });
    }

    /**
     * @param callback receives the error of each topic
     */
    private void delete(String group, List<TopicImage> topics, Consumer<Map<UUID, ErrorCode>> callback) {
        List<SharePartitionKey> keys = topics.stream()
                .flatMap(topic ->
                        partitions(topic).stream().map(index -> new SharePartitionKey(group, topic.id(), index)))
                .toList();
        stateClient.<ErrorCode>forEachPartition(
                keys,
                ShareStateClient::delete,
                error -> error,
                errors -> callback.accept(errors.entrySet().stream()
                        .collect(Collectors.toMap(
                                one -> one.getKey().topicId(),
                                Map.Entry::getValue,
                                ShareGroupOffsetsHandlers::firstError))));
    }

    private static ErrorCode firstError(ErrorCode one, ErrorCode other) {
        return one == ErrorCode.NONE ? other : one;
    }

    private static List<Integer> partitions(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size()).boxed().toList();
    }

    private static UUID idOf(ClusterImage image, String topic) {
        return image.topic(topic).map(TopicImage::id).orElse(Uuids.ZERO);
    }

    private static Optional<SharePartitionKey> key(ClusterImage image, String group, String topic, int partition) {
        return image.topic(topic)
                .filter(found ->
                        partition >= 0 && partition < found.partitions().size())
                .map(found -> new SharePartitionKey(group, found.id(), partition));
    }
}
