package io.odradek.broker.api.txn;

import io.odradek.broker.api.InternalTopicCreator;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.txn.ProducerIdAndEpoch;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.coordinator.txn.TransactionCoordinator.VerificationResult;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AddOffsetsToTxnRequest;
import io.odradek.wire.message.AddOffsetsToTxnResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Handles AddOffsetsToTxn, which adds a group's partition of {@code __consumer_offsets} to a transaction. */
final class AddOffsetsToTxnHandler implements ApiHandler<AddOffsetsToTxnRequest> {
    private static final int PRODUCER_FENCED_VERSION = 2;

    private final Coordinators<TransactionCoordinator> coordinators;
    private final MetadataView metadata;
    private final InternalTopicCreator topics;
    private final InternalTopicCreator.TopicSpec groups;

    /**
     * @param groups the internal topic for group state
     */
    AddOffsetsToTxnHandler(
            Coordinators<TransactionCoordinator> coordinators,
            MetadataView metadata,
            InternalTopicCreator topics,
            InternalTopicCreator.TopicSpec groups) {
        this.coordinators = coordinators;
        this.metadata = metadata;
        this.topics = topics;
        this.groups = groups;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ADD_OFFSETS_TO_TXN;
    }

    @Override
    public void handle(RequestContext context, AddOffsetsToTxnRequest request, Responder responder) {
        short version = context.apiVersion();
        ClusterImage image = metadata.current();
        Optional<TopicImage> topic = image.topic(groups.name());
        if (topic.isEmpty()) {
            topics.create(context, groups, image.brokers().size());
            responder.reply(response(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code()));
            return;
        }
        int partition = CoordinatorTopics.partitionOf(
                request.groupId(), topic.get().partitions().size());
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
        CoordinatorStep<TransactionCoordinator, VerificationResult> step =
                (coordinator, to, now, out) -> coordinator.addPartitions(
                        request.transactionalId(),
                        producer,
                        Map.of(groups.name(), List.of(partition)),
                        TransactionCoordinator.BEFORE_KIP_890,
                        to,
                        now,
                        out);
        coordinators.submit(
                request.transactionalId(),
                CoordinatorAccess.WRITE,
                step,
                ReplyTo.of(
                        verified -> responder.reply(response(
                                ProducerFencedErrors.code(verified.error(), version, PRODUCER_FENCED_VERSION))),
                        error -> responder.reply(response(error.code()))));
    }

    private static AddOffsetsToTxnResponse response(short error) {
        return AddOffsetsToTxnResponse.builder().errorCode(error).build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, AddOffsetsToTxnRequest request, ErrorCode error, String message) {
        return Optional.of(response(error.code()));
    }
}
