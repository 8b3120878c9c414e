package io.odradek.broker.api.txn;

import io.odradek.broker.api.Answer;
import io.odradek.broker.api.Gather;
import io.odradek.broker.coordinator.runtime.Access;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.Step;
import io.odradek.broker.coordinator.txn.Producer;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.coordinator.txn.TransactionCoordinator.Verified;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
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
 * AddPartitionsToTxn: clients name the partitions they are going to write to; from version 4 on
 * partitions' leaders ask, for several transactions at once, whether they may take records.
 */
final class AddPartitionsToTxnHandler implements ApiHandler<AddPartitionsToTxnRequest> {
    private static final int KNOWS_FENCED = 2;
    private static final int BY_BROKERS = 4;
    private static final int KNOWS_ABORTABLE = 5;

    private final Coordinators<TransactionCoordinator> coordinators;
    private final MetadataView metadata;

    AddPartitionsToTxnHandler(Coordinators<TransactionCoordinator> coordinators, MetadataView metadata) {
        this.coordinators = coordinators;
        this.metadata = metadata;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ADD_PARTITIONS_TO_TXN;
    }

    @Override
    public short minVersion() {
        return 0;
    }

    @Override
    public short maxVersion() {
        return 5;
    }

    @Override
    public void handle(RequestContext context, AddPartitionsToTxnRequest request, Responder responder) {
        short version = context.apiVersion();
        if (version >= BY_BROKERS) {
            fromBroker(request, version, responder);
            return;
        }
        List<AddPartitionsToTxnTopic> topics = request.v3AndBelowTopics();
        ClusterImage image = metadata.current();
        if (!topics.stream().allMatch(topic -> exists(image, topic))) {
            responder.reply(client(
                    topics.stream().map(topic -> notAttempted(image, topic)).toList()));
            return;
        }
        Producer by = new Producer(request.v3AndBelowProducerId(), request.v3AndBelowProducerEpoch());
        String id = request.v3AndBelowTransactionalId();
        Step<TransactionCoordinator, Verified> step = (coordinator, to, now, out) ->
                coordinator.add(id, by, byTopic(topics), TransactionCoordinator.BEFORE_KIP_890, to, now, out);
        ReplyTo<Verified> to = ReplyTo.of(
                verified -> responder.reply(client(all(topics, Fenced.code(verified.error(), version, KNOWS_FENCED)))),
                why -> responder.reply(client(all(topics, why.code()))));
        coordinators.ask(id, Access.WRITE, step, to);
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
        Gather.<AddPartitionsToTxnTransaction, AddPartitionsToTxnResult>each(
                request.transactions(),
                (transaction, to) -> coordinators.ask(
                        transaction.transactionalId(),
                        Access.WRITE,
                        step(transaction),
                        new Answer<>(
                                verified -> to.send(result(transaction, verified, version)),
                                why -> new Verified(why, -1))),
                transaction -> why -> result(transaction, new Verified(why, -1), version),
                results -> responder.reply(AddPartitionsToTxnResponse.builder()
                        .resultsByTransaction(results)
                        .build()));
    }

    private static AddPartitionsToTxnResult result(
            AddPartitionsToTxnTransaction transaction, Verified verified, short version) {
        return new AddPartitionsToTxnResult(
                transaction.transactionalId(),
                all(transaction.topics(), code(verified.error(), version)),
                verified.startedMs());
    }

    private static Step<TransactionCoordinator, Verified> step(AddPartitionsToTxnTransaction transaction) {
        Producer by = new Producer(transaction.producerId(), transaction.producerEpoch());
        Map<String, List<Integer>> partitions = byTopic(transaction.topics());
        String id = transaction.transactionalId();
        return transaction.verifyOnly()
                ? (coordinator, to, _, out) -> coordinator.verify(id, by, partitions, to, out)
                : (coordinator, to, now, out) ->
                        coordinator.add(id, by, partitions, TransactionCoordinator.SINCE_KIP_890, to, now, out);
    }

    private static short code(ErrorCode error, short version) {
        return (error == ErrorCode.TRANSACTION_ABORTABLE && version < KNOWS_ABORTABLE
                        ? ErrorCode.INVALID_TXN_STATE
                        : error)
                .code();
    }

    private static AddPartitionsToTxnResponse client(List<AddPartitionsToTxnTopicResult> topics) {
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
                context.apiVersion() >= BY_BROKERS
                        ? AddPartitionsToTxnResponse.builder()
                                .errorCode(error.code())
                                .build()
                        : client(all(request.v3AndBelowTopics(), error.code())));
    }
}
