package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.producer.TransactionalClient;
import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.TxnOffsetCommitRequest;
import io.odradek.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.odradek.wire.message.TxnOffsetCommitResponse;
import io.odradek.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition;
import io.odradek.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import java.util.List;
import java.util.Optional;

/** Handles TxnOffsetCommit, by which a producer commits a group's offsets as part of its transaction. */
record TxnOffsetCommitHandler(Coordinators<? extends GroupRequests> coordinators, MetadataView metadata)
        implements ApiHandler<TxnOffsetCommitRequest> {
    private static final short ABORTABLE_ERROR_VERSION = 4;

    /** From this version, the request adds the group's offsets partition to the transaction (KIP-890). */
    private static final short IMPLICIT_ADD_PARTITION_VERSION = 5;

    private static final short TOPIC_ID_VERSION = 6;

    @Override
    public ApiKey key() {
        return ApiKey.TXN_OFFSET_COMMIT;
    }

    @Override
    public void handle(RequestContext context, TxnOffsetCommitRequest request, Responder responder) {
        short version = context.apiVersion();
        OffsetCommitTopics topics = OffsetCommitTopics.of(
                metadata.current(),
                topics(request),
                version >= TOPIC_ID_VERSION,
                context.shard().wallClockMs());
        if (topics.known().isEmpty()) {
            responder.reply(response(topics.errorResponse(ErrorCode.UNKNOWN_SERVER_ERROR)));
            return;
        }
        OffsetCommitRequest commit = OffsetCommitRequest.builder()
                .groupId(request.groupId())
                .generationIdOrMemberEpoch(request.generationIdOrMemberEpoch())
                .memberId(request.memberId())
                .groupInstanceId(request.groupInstanceId())
                .topics(topics.known())
                .build();
        RequestOrigin origin = RequestOrigins.of(context);
        CoordinatorStep<GroupRequests, OffsetCommitResponse> step =
                (groups, to, now, out) -> groups.transactionalCommit(origin, commit, to, now, out);
        TransactionalWriter writer = new TransactionalWriter(
                new TransactionalClient(request.transactionalId(), version >= IMPLICIT_ADD_PARTITION_VERSION),
                request.producerId(),
                request.producerEpoch());
        coordinators.submitTransactional(
                writer,
                request.groupId(),
                step,
                ReplyTo.of(
                        committed -> responder.reply(response(topics.response(committed))),
                        error -> responder.reply(response(topics.errorResponse(toClientError(error, version))))));
    }

    private static List<OffsetCommitRequestTopic> topics(TxnOffsetCommitRequest request) {
        return request.topics().stream()
                .map(topic -> new OffsetCommitRequestTopic(
                        topic.name(),
                        topic.topicId(),
                        topic.partitions().stream()
                                .map(partition -> OffsetCommitRequestPartition.builder()
                                        .partitionIndex(partition.partitionIndex())
                                        .committedOffset(partition.committedOffset())
                                        .committedLeaderEpoch(partition.committedLeaderEpoch())
                                        .committedMetadata(partition.committedMetadata())
                                        .build())
                                .toList()))
                .toList();
    }

    /** Producers handle only a few errors from this API and treat the others as fatal. */
    private static ErrorCode toClientError(ErrorCode error, short version) {
        return switch (error) {
            case CONCURRENT_TRANSACTIONS -> ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
            case NOT_LEADER_OR_FOLLOWER -> ErrorCode.NOT_COORDINATOR;
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> version < ABORTABLE_ERROR_VERSION ? ErrorCode.INVALID_TXN_STATE : error;
            default -> error;
        };
    }

    private static TxnOffsetCommitResponse response(OffsetCommitResponse committed) {
        return TxnOffsetCommitResponse.builder()
                .topics(committed.topics().stream()
                        .map(topic -> new TxnOffsetCommitResponseTopic(
                                topic.name(),
                                topic.topicId(),
                                topic.partitions().stream()
                                        .map(partition -> new TxnOffsetCommitResponsePartition(
                                                partition.partitionIndex(), partition.errorCode()))
                                        .toList()))
                        .toList())
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, TxnOffsetCommitRequest request, ErrorCode error, String message) {
        return Optional.of(TxnOffsetCommitResponse.builder()
                .topics(request.topics().stream()
                        .map(topic -> failed(topic, error))
                        .toList())
                .build());
    }

    private static TxnOffsetCommitResponseTopic failed(TxnOffsetCommitRequestTopic topic, ErrorCode error) {
        return new TxnOffsetCommitResponseTopic(
                topic.name(),
                topic.topicId(),
                topic.partitions().stream()
                        .map(partition ->
                                new TxnOffsetCommitResponsePartition(partition.partitionIndex(), error.code()))
                        .toList());
    }
}
