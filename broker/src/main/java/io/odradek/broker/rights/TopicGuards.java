package io.odradek.broker.rights;

import static io.odradek.broker.rights.Operation.ALTER;
import static io.odradek.broker.rights.Operation.CLUSTER_ACTION;
import static io.odradek.broker.rights.Operation.CREATE;
import static io.odradek.broker.rights.Operation.DELETE;
import static io.odradek.broker.rights.Operation.DESCRIBE;
import static io.odradek.broker.rights.Operation.DESCRIBE_CONFIGS;
import static io.odradek.broker.rights.Operation.READ;
import static io.odradek.broker.rights.Operation.WRITE;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.config.TopicKeys;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreatePartitionsResponse;
import io.odradek.wire.message.CreateTopicsRequest;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What topics and their records need. */
final class TopicGuards {
    /** No topic's name begins so, and every name that can be is before it. */
    private static final String BEHIND_ALL = "~";

    private final Supplier<ClusterImage> metadata;
    private final TopicIds ids;
    private final boolean createsTopics;

    /**
     * @param createsTopics whether a topic comes into being by being asked for
     */
    TopicGuards(Supplier<ClusterImage> metadata, boolean createsTopics) {
        this.metadata = metadata;
        this.ids = new TopicIds(metadata);
        this.createsTopics = createsTopics;
    }

    List<Guard<?, ?>> all() {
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

    private Guard<?, ?> produce() {
        return new Guard<ProduceRequest, ProduceResponse>(ApiKey.PRODUCE)
                .needs(request -> {
                    @Nullable String id = request.transactionalId();
                    return id == null ? null : WRITE.transaction(id);
                })
                .each(
                        ProduceRequest::topicData,
                        (_, topic) -> toWrite(ids.name(topic.name(), topic.topicId())),
                        (request, some) -> request.toBuilder().topicData(some).build(),
                        ProduceResponse::responses,
                        (answer, all) -> answer.toBuilder().responses(all).build());
    }

    /** Brokers write dead letters, and nothing else. */
    private @Nullable Right toWrite(@Nullable String topic) {
        if (topic == null) {
            return null;
        }
        Map<String, String> configs = metadata.get().configsOf(ConfigResource.topic(topic));
        return configs.containsKey(TopicKeys.TAKES_DEAD_LETTERS.name())
                        && TopicKeys.TAKES_DEAD_LETTERS.key().in(configs)
                ? WRITE.topic(topic).or(Right.OF_BROKERS)
                : WRITE.topic(topic);
    }

    /**
     * A session would hold back what is refused: the client would wait for it in silence. So there is
     * none as long as something is, and each request is judged as a whole.
     */
    private Guard<?, ?> fetch() {
        return new Guard<FetchRequest, FetchResponse>(ApiKey.FETCH)
                .needs(request -> isBroker(request)
                        ? CLUSTER_ACTION.cluster().refusedAs(ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                        : null)
                .each(
                        FetchRequest::topics,
                        (request, topic) ->
                                isBroker(request) ? null : READ.topicIfKnown(ids.name(topic.topic(), topic.topicId())),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        FetchResponse::responses,
                        (answer, all) -> answer.toBuilder().responses(all).build())
                .asksForRest((request, _) -> withoutSession(request));
    }

    /** A full fetch opens no session, and an incremental one does not find its own. */
    static FetchRequest withoutSession(FetchRequest request) {
        return request.toBuilder()
                .sessionId(0)
                .sessionEpoch(request.sessionEpoch() > 0 ? request.sessionEpoch() : -1)
                .build();
    }

    private static boolean isBroker(FetchRequest request) {
        return Followers.replica(request) >= 0;
    }

    private static Guard<?, ?> listOffsets() {
        return new Guard<ListOffsetsRequest, ListOffsetsResponse>(ApiKey.LIST_OFFSETS)
                .each(
                        ListOffsetsRequest::topics,
                        (_, topic) -> DESCRIBE.topic(topic.name()).or(Right.OF_BROKERS),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        ListOffsetsResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build());
    }

    private static Guard<?, ?> offsetForLeaderEpoch() {
        return new Guard<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse>(ApiKey.OFFSET_FOR_LEADER_EPOCH)
                .each(
                        OffsetForLeaderEpochRequest::topics,
                        (_, topic) -> DESCRIBE.topic(topic.topic()).or(CLUSTER_ACTION.cluster()),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        OffsetForLeaderEpochResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build());
    }

    private static Guard<?, ?> deleteRecords() {
        return new Guard<DeleteRecordsRequest, DeleteRecordsResponse>(ApiKey.DELETE_RECORDS)
                .each(
                        DeleteRecordsRequest::topics,
                        (_, topic) -> DELETE.topic(topic.name()),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        DeleteRecordsResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build());
    }

    private static Guard<?, ?> describeProducers() {
        return new Guard<DescribeProducersRequest, DescribeProducersResponse>(ApiKey.DESCRIBE_PRODUCERS)
                .each(
                        DescribeProducersRequest::topics,
                        (_, topic) -> READ.topic(topic.name()),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        DescribeProducersResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build());
    }

    /** Whoever may ask for no topic is still told the brokers. */
    private Guard<?, ?> metadata() {
        return new Guard<MetadataRequest, MetadataResponse>(ApiKey.METADATA)
                .each(
                        MetadataRequest::topics,
                        (_, topic) -> DESCRIBE.topicIfKnown(ids.name(topic.name(), topic.topicId())),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        MetadataResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build())
                .each(
                        MetadataRequest::topics,
                        this::toCreate,
                        (request, some) -> request.toBuilder().topics(some).build(),
                        MetadataResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build())
                .askedAnyway()
                .shows((_, answer, rights) -> answer.toBuilder()
                        .clusterAuthorizedOperations(
                                ClusterGuards.clusterOperations(answer.clusterAuthorizedOperations(), rights))
                        .topics(answer.topics().stream()
                                .filter(topic -> topic.name() == null || rights.has(DESCRIBE.topic(topic.name())))
                                .map(topic -> topic.toBuilder()
                                        .topicAuthorizedOperations(rights.among(
                                                topic.topicAuthorizedOperations(),
                                                Resource.TOPIC,
                                                Objects.requireNonNullElse(topic.name(), "")))
                                        .build())
                                .toList())
                        .build());
    }

    /** Null where nothing comes into being. */
    private @Nullable Right toCreate(MetadataRequest request, MetadataRequestTopic topic) {
        @Nullable String name = ids.name(topic.name(), topic.topicId());
        if (name == null
                || !createsTopics
                || !request.allowAutoTopicCreation()
                || metadata.get().topic(name).isPresent()) {
            return null;
        }
        return CREATE.topic(name).or(CREATE.cluster());
    }

    private Guard<?, ?> describePartitions() {
        return new Guard<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse>(
                        ApiKey.DESCRIBE_TOPIC_PARTITIONS)
                .asks((request, rights) -> request.topics().isEmpty() ? ofAll(request, rights) : request)
                .each(
                        DescribeTopicPartitionsRequest::topics,
                        (_, topic) -> DESCRIBE.topic(topic.name()),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        DescribeTopicPartitionsResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build())
                .shows((_, answer, rights) -> answer.toBuilder()
                        .topics(answer.topics().stream()
                                .map(topic -> topic.toBuilder()
                                        .topicAuthorizedOperations(rights.among(
                                                topic.topicAuthorizedOperations(),
                                                Resource.TOPIC,
                                                Objects.requireNonNullElse(topic.name(), "")))
                                        .build())
                                .toList())
                        .build());
    }

    /** Names what may be seen: a page must not end with the name of what may not. */
    private DescribeTopicPartitionsRequest ofAll(DescribeTopicPartitionsRequest request, Rights rights) {
        @Nullable Cursor cursor = request.cursor();
        List<TopicRequest> visible = metadata.get().topicIds().keySet().stream()
                .filter(name -> cursor == null || name.compareTo(cursor.topicName()) >= 0)
                .filter(name -> rights.has(DESCRIBE.topic(name)))
                .map(TopicRequest::new)
                .toList();
        // A cursor must name one of the topics, and its own may have been deleted since the last page.
        boolean resumes = cursor != null && visible.contains(new TopicRequest(cursor.topicName()));
        return visible.isEmpty()
                ? request.toBuilder().cursor(new Cursor(BEHIND_ALL, 0)).build()
                : request.toBuilder()
                        .topics(visible)
                        .cursor(resumes ? cursor : null)
                        .build();
    }

    private static Guard<?, ?> createTopics() {
        return new Guard<CreateTopicsRequest, CreateTopicsResponse>(ApiKey.CREATE_TOPICS)
                .each(
                        CreateTopicsRequest::topics,
                        (_, topic) -> CREATE.topic(topic.name()).or(CREATE.cluster()),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        CreateTopicsResponse::topics,
                        (answer, all) -> answer.toBuilder().topics(all).build())
                .shows((_, answer, rights) -> answer.toBuilder()
                        .topics(answer.topics().stream()
                                .map(topic -> rights.has(DESCRIBE_CONFIGS.topic(topic.name())) ? topic : bare(topic))
                                .toList())
                        .build());
    }

    private static CreatableTopicResult bare(CreatableTopicResult topic) {
        return CreatableTopicResult.builder()
                .name(topic.name())
                .topicId(topic.topicId())
                .errorCode(topic.errorCode())
                .errorMessage(topic.errorMessage())
                .topicConfigErrorCode(topic.errorCode() == 0 ? ErrorCode.TOPIC_AUTHORIZATION_FAILED.code() : 0)
                .build();
    }

    /** Since version 6 by name or id. Who may not even describe a topic is not told the name of an id. */
    private Guard<?, ?> deleteTopics() {
        return new Guard<DeleteTopicsRequest, DeleteTopicsResponse>(ApiKey.DELETE_TOPICS)
                .each(
                        DeleteTopicsRequest::topics,
                        (_, topic) -> toDelete(ids.name(topic.name(), topic.topicId())),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        DeleteTopicsResponse::responses,
                        (answer, all) -> answer.toBuilder().responses(all).build())
                .each(
                        DeleteTopicsRequest::topicNames,
                        (_, name) -> toDelete(name),
                        (request, some) -> request.toBuilder().topicNames(some).build(),
                        DeleteTopicsResponse::responses,
                        (answer, all) -> answer.toBuilder().responses(all).build());
    }

    private static @Nullable Right toDelete(@Nullable String name) {
        return name == null ? null : DELETE.topic(name).or(DELETE.cluster());
    }

    private static Guard<?, ?> createPartitions() {
        return new Guard<CreatePartitionsRequest, CreatePartitionsResponse>(ApiKey.CREATE_PARTITIONS)
                .each(
                        CreatePartitionsRequest::topics,
                        (_, topic) -> ALTER.topic(topic.name()),
                        (request, some) -> request.toBuilder().topics(some).build(),
                        CreatePartitionsResponse::results,
                        (answer, all) -> answer.toBuilder().results(all).build());
    }
}
