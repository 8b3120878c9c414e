package io.odradek.broker.api;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.TopicNames;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataRequest.MetadataRequestTopic;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.MetadataResponse.MetadataResponseBroker;
import io.odradek.wire.message.MetadataResponse.MetadataResponsePartition;
import io.odradek.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handles Metadata: returns the brokers, topics and partition leaders, and triggers automatic topic creation. */
public final class MetadataHandler implements ApiHandler<MetadataRequest> {

    private final MetadataView metadata;
    private final AutoTopicCreator autoTopicCreator;
    private final int nodeId;
    private final Consumer<String> onTopicRequested;

    /** @param onTopicRequested receives each topic that a request names, on the request's event loop */
    public MetadataHandler(
            MetadataView metadata, AutoTopicCreator autoTopicCreator, int nodeId, Consumer<String> onTopicRequested) {
        this.onTopicRequested = onTopicRequested;
        this.metadata = metadata;
        this.autoTopicCreator = autoTopicCreator;
        this.nodeId = nodeId;
    }

    @Override
    public ApiKey key() {
        return ApiKey.METADATA;
    }

    @Override
    public void handle(RequestContext context, MetadataRequest request, Responder responder) {
        Set<String> missing = missing(request, metadata.current());
        if (missing.isEmpty()) {
            respond(context, request, Map.of(), responder);
        } else {
            autoTopicCreator.create(
                    context,
                    missing,
                    metadata.current().brokers().size(),
                    failures -> respond(context, request, failures, responder));
        }
    }

    /** Returns the topics to create: those requested by a valid, non-internal name that do not exist. */
    private Set<String> missing(MetadataRequest request, ClusterImage image) {
        Set<String> missing = new LinkedHashSet<>();
        @Nullable List<MetadataRequestTopic> topics = request.topics();
        if (topics == null || !autoTopicCreator.enabled() || !request.allowAutoTopicCreation()) {
            return missing;
        }
        for (MetadataRequestTopic topic : topics) {
            @Nullable String name = topic.name();
            if (name != null
                    && topic.topicId().equals(Limits.ZERO_UUID)
                    && image.topic(name).isEmpty()
                    && TopicNames.isLegal(name)
                    && !TopicNames.isInternal(name)
                    // An empty topic would make the registry assign the deleted topic's ids again.
                    && !(name.equals(SchemasTopic.NAME) && SchemasTopic.isRestorable(image))) {
                missing.add(name);
            }
        }
        return missing;
    }

    private void respond(
            RequestContext context, MetadataRequest request, Map<String, ErrorCode> failures, Responder responder) {
        ListenerClusterView view = new ListenerClusterView(metadata.current(), context.listener());
        short version = context.apiVersion();
        List<MetadataResponseTopic> topics = new ArrayList<>();
        @Nullable List<MetadataRequestTopic> requested = request.topics();
        boolean all = requested == null || (version == 0 && requested.isEmpty());
        int operations =
                request.includeTopicAuthorizedOperations() ? AuthorizedOperations.TOPIC : AuthorizedOperations.OMITTED;
        if (all) {
            for (TopicImage topic : view.image().topics().values()) {
                topics.add(topic(view, topic, version, operations));
            }
        } else if (requested != null) {
            for (MetadataRequestTopic topic : new LinkedHashSet<>(requested)) {
                MetadataResponseTopic described = topic(view, topic, version, operations, failures);
                @Nullable String name = described.name();
                if (name != null) {
                    onTopicRequested.accept(name);
                }
                topics.add(described);
            }
        }
        MetadataResponse response = MetadataResponse.builder()
                .brokers(view.alive().stream().map(MetadataHandler::broker).toList())
                .clusterId(
                        view.image().clusterId().isEmpty() ? null : view.image().clusterId())
                .controllerId(view.controllerId(nodeId))
                .topics(topics)
                .clusterAuthorizedOperations(
                        request.includeClusterAuthorizedOperations()
                                ? AuthorizedOperations.CLUSTER
                                : AuthorizedOperations.OMITTED)
                .build();
        Rebootstrap.reply(context, view.image(), response, all, nodeId, responder);
    }

    private static MetadataResponseBroker broker(ListenerClusterView.Node node) {
        return new MetadataResponseBroker(
                node.id(),
                node.endpoint().host(),
                node.endpoint().port(),
                node.rack().isEmpty() ? null : node.rack());
    }

    private static MetadataResponseTopic topic(
            ListenerClusterView view,
            MetadataRequestTopic requested,
            short version,
            int operations,
            Map<String, ErrorCode> failures) {
        @Nullable String name = requested.name();
        UUID id = requested.topicId();
        if (!id.equals(Limits.ZERO_UUID)) {
            Optional<TopicImage> topic = view.image().topic(id);
            // A Java consumer that has moved here asks for its former cluster's ids, and fails on a null name.
            boolean named = version < 12 || !view.image().mirrors().owners().isEmpty();
            return topic.isPresent()
                    ? topic(view, topic.get(), version, operations)
                    : error(ErrorCode.UNKNOWN_TOPIC_ID, named ? "" : null, id);
        }
        if (name == null || !TopicNames.isLegal(name)) {
            return error(ErrorCode.INVALID_TOPIC_EXCEPTION, name == null && version < 12 ? "" : name, id).toBuilder()
                    .topicAuthorizedOperations(operations)
                    .build();
        }
        Optional<TopicImage> topic = view.image().topic(name);
        return topic.isPresent()
                ? topic(view, topic.get(), version, operations)
                : error(failures.getOrDefault(name, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION), name, id).toBuilder()
                        .topicAuthorizedOperations(operations)
                        .build();
    }

    private static MetadataResponseTopic error(ErrorCode error, @Nullable String name, UUID id) {
        return MetadataResponseTopic.builder()
                .errorCode(error.code())
                .name(name)
                .topicId(id)
                .isInternal(name != null && TopicNames.isInternal(name))
                .build();
    }

    private static MetadataResponseTopic topic(
            ListenerClusterView view, TopicImage topic, short version, int operations) {
        List<MetadataResponsePartition> partitions =
                new ArrayList<>(topic.partitions().size());
        for (PartitionImage partition : topic.partitions()) {
            partitions.add(partition(view, partition, version));
        }
        return MetadataResponseTopic.builder()
                .name(topic.name())
                .topicId(topic.id())
                .isInternal(TopicNames.isInternal(topic.name()))
                .partitions(partitions)
                .topicAuthorizedOperations(operations)
                .build();
    }

    private static MetadataResponsePartition partition(
            ListenerClusterView view, PartitionImage partition, short version) {
        ErrorCode error = PartitionLeaderErrors.leaderError(view, partition, version >= 6);
        List<Integer> replicas = partition.replicas();
        List<Integer> isr = partition.isr();
        if (version == 0) {
            // Version 0 clients fail on replicas that are not in the broker list.
            replicas = view.onlyAlive(replicas);
            isr = view.onlyAlive(isr);
            if (error == ErrorCode.NONE
                    && replicas.size() < partition.replicas().size()) {
                error = ErrorCode.REPLICA_NOT_AVAILABLE;
            }
        }
        return MetadataResponsePartition.builder()
                .errorCode(error.code())
                .partitionIndex(partition.partition())
                .leaderId(
                        error == ErrorCode.LEADER_NOT_AVAILABLE || error == ErrorCode.LISTENER_NOT_FOUND
                                ? PartitionImage.NO_LEADER
                                : partition.leader())
                .leaderEpoch(partition.leaderEpoch())
                .replicaNodes(replicas)
                .isrNodes(isr)
                .offlineReplicas(view.offline(partition.replicas()))
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, MetadataRequest request, ErrorCode error, String message) {
        List<MetadataResponseTopic> topics = new ArrayList<>();
        @Nullable List<MetadataRequestTopic> requested = request.topics();
        if (requested != null) {
            for (MetadataRequestTopic topic : requested) {
                topics.add(error(
                        error, topic.name() == null && context.apiVersion() < 12 ? "" : topic.name(), topic.topicId()));
            }
        }
        return Optional.of(MetadataResponse.builder()
                .topics(topics)
                .errorCode(error.code())
                .build());
    }
}
