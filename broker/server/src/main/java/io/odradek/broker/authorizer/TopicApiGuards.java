package io.odradek.broker.authorizer;

import static io.odradek.broker.authorizer.acl.AclOperation.ALTER;
import static io.odradek.broker.authorizer.acl.AclOperation.CLUSTER_ACTION;
import static io.odradek.broker.authorizer.acl.AclOperation.CREATE;
import static io.odradek.broker.authorizer.acl.AclOperation.DELETE;
import static io.odradek.broker.authorizer.acl.AclOperation.DESCRIBE;
import static io.odradek.broker.authorizer.acl.AclOperation.DESCRIBE_CONFIGS;
import static io.odradek.broker.authorizer.acl.AclOperation.READ;
import static io.odradek.broker.authorizer.acl.AclOperation.WRITE;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AclResourceType;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreatePartitionsResponse;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.CreateTopicsResponse.CreatableTopicResult;
import io.odradek.wire.message.DeleteRecordsRequest;
import io.odradek.wire.message.DeleteRecordsResponse;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DeleteTopicsResponse;
import io.odradek.wire.message.DescribeProducersRequest;
import io.odradek.wire.message.DescribeProducersResponse;
import io.odradek.wire.message.DescribeTopicPartitionsRequest;
import io.odradek.wire.message.DescribeTopicPartitionsRequest.Cursor;
import io.odradek.wire.message.DescribeTopicPartitionsRequest.TopicRequest;
import io.odradek.wire.message.DescribeTopicPartitionsResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataRequest.MetadataRequestTopic;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.OffsetForLeaderEpochRequest;
import io.odradek.wire.message.OffsetForLeaderEpochResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The permissions required by the topic APIs and by produce and fetch. */
final class TopicApiGuards {
    /** Sorts after every valid topic name. */
    private static final String AFTER_ALL_TOPICS = "~";

    private final Supplier<ClusterImage> metadata;
    private final TopicNameResolver ids;
    private final boolean autoCreateTopics;

    /** @param autoCreateTopics {@code auto.create.topics.enable} */
    TopicApiGuards(Supplier<ClusterImage> metadata, boolean autoCreateTopics) {
        this.metadata = metadata;
        this.ids = new TopicNameResolver(metadata);
        this.autoCreateTopics = autoCreateTopics;
    }

    List<ApiGuard<?, ?>> all() {
        return List.of(
                produce(),
                fetch(),
                listOffsets(),
                offsetForLeaderEpoch(),
                deleteRecords(),
                describeProducers(),
                metadata(),
                describePartitions(),
                createTopics(),
                deleteTopics(),
                createPartitions());
    }

    private ApiGuard<?, ?> produce() {
        return new ApiGuard<ProduceRequest, ProduceResponse>(ApiKey.PRODUCE)
                .requires(request -> {
                    @Nullable String id = request.transactionalId();
                    return id == null ? null : WRITE.transaction(id);
                })
                .requiresPerPart(
                        ProduceRequest::topicData,
                        (request, topic) -> toWrite(ids.name(topic.name(), topic.topicId())),
                        ProduceRequest::withTopicData,
                        ProduceResponse::responses,
                        ProduceResponse::withResponses);
    }

    /** Brokers may produce dead-letter records, and nothing else. */
    private @Nullable AclAction toWrite(@Nullable String topic) {
        if (topic == null) {
            return null;
        }
        Map<String, String> configs = metadata.get().configsOf(ConfigResource.topic(topic));
        return configs.containsKey(TopicKeys.DEAD_LETTER_QUEUE_ENABLE.name())
                        && TopicKeys.DEAD_LETTER_QUEUE_ENABLE.key().in(configs)
                ? WRITE.topic(topic).or(AclAction.BROKER_ONLY)
                : WRITE.topic(topic);
    }

    /**
     * A fetch session would omit denied partitions from later responses, and the client would wait for them without an
     * error. So a request with a denied topic gets no session, and each such request is authorized in full.
     */
    private ApiGuard<?, ?> fetch() {
        return new ApiGuard<FetchRequest, FetchResponse>(ApiKey.FETCH)
                .requires(request -> isBroker(request)
                        ? CLUSTER_ACTION.cluster().deniedAs(ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                        : null)
                .requiresPerPart(
                        FetchRequest::topics,
                        (request, topic) -> isBroker(request) ? null : toRead(ids.name(topic.topic(), topic.topicId())),
                        FetchRequest::withTopics,
                        FetchResponse::responses,
                        FetchResponse::withResponses)
                .rewritesRemainder((request, _) -> withoutSession(request));
    }

    /** Brokers read the schemas as consumers. ClusterAction already allows reading any topic as a follower. */
    private static @Nullable AclAction toRead(@Nullable String topic) {
        return SchemasTopic.NAME.equals(topic)
                ? READ.topic(SchemasTopic.NAME).or(CLUSTER_ACTION.cluster())
                : READ.topicIfKnown(topic);
    }

    /** A full fetch then opens no session, and an incremental fetch does not find its session. */
    static FetchRequest withoutSession(FetchRequest request) {
        return request.toBuilder()
                .sessionId(0)
                .sessionEpoch(request.sessionEpoch() > 0 ? request.sessionEpoch() : -1)
                .build();
    }

    private static boolean isBroker(FetchRequest request) {
        return ReplicaFetchGuard.replica(request) >= 0;
    }

    private static ApiGuard<?, ?> listOffsets() {
        return new ApiGuard<ListOffsetsRequest, ListOffsetsResponse>(ApiKey.LIST_OFFSETS)
                .requiresPerPart(
                        ListOffsetsRequest::topics,
                        (_, topic) -> DESCRIBE.topic(topic.name()).or(AclAction.BROKER_ONLY),
                        ListOffsetsRequest::withTopics,
                        ListOffsetsResponse::topics,
                        ListOffsetsResponse::withTopics);
    }

    private static ApiGuard<?, ?> offsetForLeaderEpoch() {
        return new ApiGuard<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse>(ApiKey.OFFSET_FOR_LEADER_EPOCH)
                .requiresPerPart(
                        OffsetForLeaderEpochRequest::topics,
                        (_, topic) -> DESCRIBE.topic(topic.topic()).or(CLUSTER_ACTION.cluster()),
                        OffsetForLeaderEpochRequest::withTopics,
                        OffsetForLeaderEpochResponse::topics,
                        OffsetForLeaderEpochResponse::withTopics);
    }

    private static ApiGuard<?, ?> deleteRecords() {
        return new ApiGuard<DeleteRecordsRequest, DeleteRecordsResponse>(ApiKey.DELETE_RECORDS)
                .requiresPerPart(
                        DeleteRecordsRequest::topics,
                        (_, topic) -> DELETE.topic(topic.name()),
                        DeleteRecordsRequest::withTopics,
                        DeleteRecordsResponse::topics,
                        DeleteRecordsResponse::withTopics);
    }

    private static ApiGuard<?, ?> describeProducers() {
        return new ApiGuard<DescribeProducersRequest, DescribeProducersResponse>(ApiKey.DESCRIBE_PRODUCERS)
                .requiresPerPart(
                        DescribeProducersRequest::topics,
                        (_, topic) -> READ.topic(topic.name()),
                        DescribeProducersRequest::withTopics,
                        DescribeProducersResponse::topics,
                        DescribeProducersResponse::withTopics);
    }

    /** A client that may not describe any topic still gets the list of brokers. */
    private ApiGuard<?, ?> metadata() {
        return new ApiGuard<MetadataRequest, MetadataResponse>(ApiKey.METADATA)
                .requiresPerPart(
                        MetadataRequest::topics,
                        (_, topic) -> DESCRIBE.topicIfKnown(ids.name(topic.name(), topic.topicId())),
                        MetadataRequest::withTopics,
                        MetadataResponse::topics,
                        MetadataResponse::withTopics)
                .requiresPerPart(
                        MetadataRequest::topics,
                        this::toCreate,
                        MetadataRequest::withTopics,
                        MetadataResponse::topics,
                        MetadataResponse::withTopics)
                .alwaysHandled()
                .filtersResponse((_, response, permissions) -> response.toBuilder()
                        .clusterAuthorizedOperations(
                                ClusterApiGuards.clusterOperations(response.clusterAuthorizedOperations(), permissions))
                        .topics(response.topics().stream()
                                .filter(topic -> topic.name() == null || permissions.has(DESCRIBE.topic(topic.name())))
                                .map(topic -> topic.toBuilder()
                                        .topicAuthorizedOperations(permissions.authorizedOperations(
                                                topic.topicAuthorizedOperations(),
                                                AclResourceType.TOPIC,
                                                Objects.requireNonNullElse(topic.name(), "")))
                                        .build())
                                .toList())
                        .build());
    }

    /** Returns null if the request would not create the topic. */
    private @Nullable AclAction toCreate(MetadataRequest request, MetadataRequestTopic topic) {
        @Nullable String name = ids.name(topic.name(), topic.topicId());
        if (name == null
                || !autoCreateTopics
                || !request.allowAutoTopicCreation()
                || metadata.get().topic(name).isPresent()) {
            return null;
        }
        return CREATE.topic(name).or(CREATE.cluster());
    }

    private ApiGuard<?, ?> describePartitions() {
        return new ApiGuard<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse>(
                        ApiKey.DESCRIBE_TOPIC_PARTITIONS)
                .rewrites((request, permissions) ->
                        request.topics().isEmpty() ? restrictToVisibleTopics(request, permissions) : request)
                .requiresPerPart(
                        DescribeTopicPartitionsRequest::topics,
                        (_, topic) -> DESCRIBE.topic(topic.name()),
                        DescribeTopicPartitionsRequest::withTopics,
                        DescribeTopicPartitionsResponse::topics,
                        DescribeTopicPartitionsResponse::withTopics)
                .filtersResponse((_, response, permissions) -> response.withTopics(response.topics().stream()
                        .map(topic -> topic.toBuilder()
                                .topicAuthorizedOperations(permissions.authorizedOperations(
                                        topic.topicAuthorizedOperations(),
                                        AclResourceType.TOPIC,
                                        Objects.requireNonNullElse(topic.name(), "")))
                                .build())
                        .toList()));
    }

    /** Replaces "all topics" by the visible ones, so that a page's cursor cannot reveal the name of a hidden topic. */
    private DescribeTopicPartitionsRequest restrictToVisibleTopics(
            DescribeTopicPartitionsRequest request, ClientPermissions permissions) {
        @Nullable Cursor cursor = request.cursor();
        List<TopicRequest> visible = metadata.get().topicIds().keySet().stream()
                .filter(name -> cursor == null || name.compareTo(cursor.topicName()) >= 0)
                .filter(name -> permissions.has(DESCRIBE.topic(name)))
                .map(TopicRequest::new)
                .toList();
        // A cursor must name one of the requested topics, and its topic may have been deleted since the last page.
        boolean resumes = cursor != null && visible.contains(new TopicRequest(cursor.topicName()));
        return visible.isEmpty()
                ? request.toBuilder().cursor(new Cursor(AFTER_ALL_TOPICS, 0)).build()
                : request.toBuilder()
                        .topics(visible)
                        .cursor(resumes ? cursor : null)
                        .build();
    }

    private ApiGuard<?, ?> createTopics() {
        var guard = new ApiGuard<CreateTopicsRequest, CreateTopicsResponse>(ApiKey.CREATE_TOPICS);
        List<Function<CreatableTopic, @Nullable AclAction>> requirements = List.of(
                topic -> CREATE.topic(topic.name()).or(CREATE.cluster()),
                DeletedTopicGuards::toRestore,
                DeletedTopicGuards::toRename,
                DeletedTopicGuards::toOverrideConfigs);
        for (Function<CreatableTopic, @Nullable AclAction> requirement : requirements) {
            guard.requiresPerPart(
                    CreateTopicsRequest::topics,
                    (_, topic) -> requirement.apply(topic),
                    CreateTopicsRequest::withTopics,
                    CreateTopicsResponse::topics,
                    CreateTopicsResponse::withTopics);
        }
        return guard.filtersResponse((_, response, permissions) -> response.withTopics(response.topics().stream()
                .map(topic -> permissions.has(DESCRIBE_CONFIGS.topic(topic.name())) ? topic : withoutConfigs(topic))
                .toList()));
    }

    private static CreatableTopicResult withoutConfigs(CreatableTopicResult topic) {
        return CreatableTopicResult.builder()
                .name(topic.name())
                .topicId(topic.topicId())
                .errorCode(topic.errorCode())
                .errorMessage(topic.errorMessage())
                .topicConfigErrorCode(topic.errorCode() == 0 ? ErrorCode.TOPIC_AUTHORIZATION_FAILED.code() : 0)
                .build();
    }

    /**
     * From version 6, topics are identified by name or id. A client that may not describe a topic is not told the name
     * for its id.
     */
    private ApiGuard<?, ?> deleteTopics() {
        var guard = new ApiGuard<DeleteTopicsRequest, DeleteTopicsResponse>(ApiKey.DELETE_TOPICS);
        List<Function<@Nullable String, @Nullable AclAction>> requirements =
                List.of(TopicApiGuards::toDelete, DeletedTopicGuards::toPurge);
        for (Function<@Nullable String, @Nullable AclAction> requirement : requirements) {
            guard.requiresPerPart(
                            DeleteTopicsRequest::topics,
                            (_, topic) -> requirement.apply(ids.name(topic.name(), topic.topicId())),
                            DeleteTopicsRequest::withTopics,
                            DeleteTopicsResponse::responses,
                            DeleteTopicsResponse::withResponses)
                    .requiresPerPart(
                            DeleteTopicsRequest::topicNames,
                            (_, name) -> requirement.apply(name),
                            DeleteTopicsRequest::withTopicNames,
                            DeleteTopicsResponse::responses,
                            DeleteTopicsResponse::withResponses);
        }
        return guard;
    }

    private static @Nullable AclAction toDelete(@Nullable String name) {
        return name == null
                ? null
                : DELETE.topic(DeletedTopicGuards.aclName(name)).or(DELETE.cluster());
    }

    private static ApiGuard<?, ?> createPartitions() {
        return new ApiGuard<CreatePartitionsRequest, CreatePartitionsResponse>(ApiKey.CREATE_PARTITIONS)
                .requiresPerPart(
                        CreatePartitionsRequest::topics,
                        (_, topic) -> ALTER.topic(topic.name()),
                        CreatePartitionsRequest::withTopics,
                        CreatePartitionsResponse::results,
                        CreatePartitionsResponse::withResults);
    }
}
