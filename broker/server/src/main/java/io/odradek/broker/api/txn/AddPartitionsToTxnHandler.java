package io.odradek.broker.api.txn;

import io.odradek.broker.api.CoordinatorCallback;
import io.odradek.broker.api.ResponseCollector;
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
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.odradek.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.odradek.wire.message.AddPartitionsToTxnResponse;
import io.odradek.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.odradek.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import io.odradek.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Handles AddPartitionsToTxn. Up to version 3, producers register the partitions they are about to write to. From
 * version 4, partition leaders verify, for several transactions at once, that they may append records.
 */
record AddPartitionsToTxnHandler(Coordinators<TransactionCoordinator> coordinators, MetadataView metadata)
        implements ApiHandler<AddPartitionsToTxnRequest> {
    private static final int PRODUCER_FENCED_VERSION = 2;
    private static final int INTER_BROKER_VERSION = 4;
    private static final int ABORTABLE_ERROR_VERSION = 5;

    @Override
    public ApiKey key() {
        return ApiKey.ADD_PARTITIONS_TO_TXN;
    }

    @Override
    public void handle(RequestContext context, AddPartitionsToTxnRequest request, Responder responder) {
        short version = context.apiVersion();
        if (version >= INTER_BROKER_VERSION) {
            fromBroker(request, version, responder);
            return;
        }
        List<AddPartitionsToTxnTopic> topics = request.v3AndBelowTopics();
        ClusterImage image = metadata.current();
        if (!topics.stream().allMatch(topic -> exists(image, topic))) {
            responder.reply(clientResponse(
                    topics.stream().map(topic -> notAttempted(image, topic)).toList()));
            return;
        }
        ProducerIdAndEpoch producer =
                new ProducerIdAndEpoch(request.v3AndBelowProducerId(), request.v3AndBelowProducerEpoch());
        String id = request.v3AndBelowTransactionalId();
        CoordinatorStep<TransactionCoordinator, VerificationResult> step =
                (coordinator, to, now, out) -> coordinator.addPartitions(
                        id, producer, byTopic(topics), TransactionCoordinator.BEFORE_KIP_890, to, now, out);
        ReplyTo<VerificationResult> to = ReplyTo.of(
                verified -> responder.reply(clientResponse(
                        all(topics, ProducerFencedErrors.code(verified.error(), version, PRODUCER_FENCED_VERSION)))),
                cause -> responder.reply(clientResponse(all(topics, cause.code()))));
        coordinators.submit(id, CoordinatorAccess.WRITE, step, to);
    }

    private static boolean exists(ClusterImage image, AddPartitionsToTxnTopic topic) {
        return image.topic(topic.name()).isPresent()
                && topic.partitions().stream().allMatch(p -> exists(image, topic.name(), p));
    }

    private static boolean exists(ClusterImage image, String topic, int partition) {
        return partition >= 0
                && partition
                        < image.topic(topic).map(it -> it.partitions().size()).orElse(0);
    }

    private static AddPartitionsToTxnTopicResult notAttempted(ClusterImage image, AddPartitionsToTxnTopic topic) {
        return new AddPartitionsToTxnTopicResult(
                topic.name(),
                topic.partitions().stream()
                        .map(p -> new AddPartitionsToTxnPartitionResult(
                                p,
                                exists(image, topic.name(), p)
                                        ? ErrorCode.OPERATION_NOT_ATTEMPTED.code()
                                        : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()))
                        .toList());
    }

    private static Map<String, List<Integer>> byTopic(List<AddPartitionsToTxnTopic> topics) {
        Map<String, List<Integer>> all = new TreeMap<>();
        topics.forEach(topic ->
                all.computeIfAbsent(topic.name(), _ -> new ArrayList<>()).addAll(topic.partitions()));
        return all;
    }

    private void fromBroker(AddPartitionsToTxnRequest request, short version, Responder responder) {
        ResponseCollector.<AddPartitionsToTxnTransaction, AddPartitionsToTxnResult>collect(
                request.transactions(),
                (transaction, to) -> coordinators.submit(
                        transaction.transactionalId(),
                        CoordinatorAccess.WRITE,
                        step(transaction),
                        new CoordinatorCallback<>(
                                verified -> to.send(result(transaction, verified, version)),
                                cause -> new VerificationResult(cause, -1))),
                transaction -> cause -> result(transaction, new VerificationResult(cause, -1), version),
                results -> responder.reply(AddPartitionsToTxnResponse.builder()
                        .resultsByTransaction(results)
                        .build()));
    }

    private static AddPartitionsToTxnResult result(
            AddPartitionsToTxnTransaction transaction, VerificationResult verificationResult, short version) {
        return new AddPartitionsToTxnResult(
                transaction.transactionalId(),
                all(transaction.topics(), code(verificationResult.error(), version)),
                verificationResult.startedMs());
    }

    private CoordinatorStep<TransactionCoordinator, VerificationResult> step(
            AddPartitionsToTxnTransaction transaction) {
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(transaction.producerId(), transaction.producerEpoch());
        Map<String, List<Integer>> partitions = byTopic(transaction.topics());
        String id = transaction.transactionalId();
        ClusterImage image = metadata.current();
        // A leader that has missed the deletion would add the records to a transaction whose marker was deferred.
        if (transaction.topics().stream().anyMatch(topic -> isDeleted(image, topic.name()))) {
            return (_, to, _, out) -> out.reply(to, new VerificationResult(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, -1));
        }
        return transaction.verifyOnly()
                ? (coordinator, to, _, out) -> coordinator.verify(id, producer, partitions, to, out)
                : (coordinator, to, now, out) -> coordinator.addPartitions(
                        id, producer, partitions, TransactionCoordinator.SINCE_KIP_890, to, now, out);
    }

    private static boolean isDeleted(ClusterImage image, String topic) {
        return image.topic(topic).isEmpty()
                && !image.deletedTopics().formerlyNamed(topic).isEmpty();
    }

    private static short code(ErrorCode error, short version) {
        return (error == ErrorCode.TRANSACTION_ABORTABLE && version < ABORTABLE_ERROR_VERSION
                        ? ErrorCode.INVALID_TXN_STATE
                        : error)
                .code();
    }

    private static AddPartitionsToTxnResponse clientResponse(List<AddPartitionsToTxnTopicResult> topics) {
        return AddPartitionsToTxnResponse.builder()
                .resultsByTopicV3AndBelow(topics)
                .build();
    }

    private static List<AddPartitionsToTxnTopicResult> all(List<AddPartitionsToTxnTopic> topics, short error) {
        return topics.stream().map(topic -> result(topic, error)).toList();
    }

    private static AddPartitionsToTxnTopicResult result(AddPartitionsToTxnTopic topic, short error) {
        return new AddPartitionsToTxnTopicResult(
                topic.name(),
                topic.partitions().stream()
                        .map(partition -> new AddPartitionsToTxnPartitionResult(partition, error))
                        .toList());
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, AddPartitionsToTxnRequest request, ErrorCode error, String message) {
        return Optional.of(
                context.apiVersion() >= INTER_BROKER_VERSION
                        ? AddPartitionsToTxnResponse.builder()
                                .errorCode(error.code())
                                .build()
                        : clientResponse(all(request.v3AndBelowTopics(), error.code())));
    }
}
