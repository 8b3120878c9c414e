package io.odradek.broker.replica;

import io.odradek.broker.net.peer.BrokerCaller;
import io.odradek.broker.replica.partition.ShardBrokerView;
import io.odradek.broker.replica.producer.TransactionVerifier;
import io.odradek.broker.replica.producer.TransactionalClient;
import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.config.TransactionKeys;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.owner.ProducerIdRanges;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.odradek.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.odradek.wire.message.AddPartitionsToTxnResponse;
import io.odradek.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Verifies with the transaction coordinator that a partition is part of a producer's transaction, or adds it, by
 * sending AddPartitionsToTxn as Apache Kafka's brokers do (KIP-890). Confined to its event loop.
 */
final class AddPartitionsToTxnVerifier implements TransactionVerifier {
    private static final short VERSION = 5;

    private final ShardBrokerView brokers;
    private final BrokerCaller calls;
    private final TopicConfigs configs;

    AddPartitionsToTxnVerifier(ShardBrokerView brokers, BrokerCaller calls, TopicConfigs configs) {
        this.configs = configs;
        this.brokers = brokers;
        this.calls = calls;
    }

    @Override
    public void verify(
            TransactionalClient client,
            TransactionalWriter writer,
            String topic,
            int partition,
            Consumer<VerificationResult> callback) {
        if (!client.addsPartition() && !configs.ofThisBroker(brokers.image(), TransactionKeys.VERIFICATION)) {
            callback.accept(new VerificationResult(ErrorCode.NONE, -1));
            return;
        }
        int coordinator = CoordinatorTopics.partitionFor(
                        brokers.image(), CoordinatorTopics.TRANSACTIONS, client.transactionalId())
                .map(PartitionImage::leader)
                .orElse(-1);
        if (coordinator < 0) {
            // A producer that has moved here from another cluster would wait for a topic that nobody creates.
            boolean unknown =
                    brokers.image().topic(CoordinatorTopics.TRANSACTIONS).isEmpty()
                            && ProducerIdRanges.isOutsideOwn(brokers.image(), writer.producerId());
            callback.accept(new VerificationResult(
                    unknown ? ErrorCode.INVALID_PRODUCER_ID_MAPPING : ErrorCode.COORDINATOR_NOT_AVAILABLE, -1));
            return;
        }
        var transaction = new AddPartitionsToTxnTransaction(
                client.transactionalId(),
                writer.producerId(),
                writer.producerEpoch(),
                !client.addsPartition(),
                List.of(new AddPartitionsToTxnTopic(topic, List.of(partition))));
        AddPartitionsToTxnRequest request = AddPartitionsToTxnRequest.builder()
                .transactions(List.of(transaction))
                .build();
        calls.call(coordinator, request, VERSION, response -> callback.accept(verificationResult(response)));
    }

    private static VerificationResult verificationResult(@Nullable Response response) {
        if (!(response instanceof AddPartitionsToTxnResponse answer)) {
            return new VerificationResult(ErrorCode.COORDINATOR_NOT_AVAILABLE, -1);
        }
        if (answer.errorCode() != ErrorCode.NONE.code()) {
            return new VerificationResult(ErrorCode.forCode(answer.errorCode()), -1);
        }
        AddPartitionsToTxnResult result = answer.resultsByTransaction().getFirst();
        short error =
                result.topicResults().getFirst().resultsByPartition().getFirst().partitionErrorCode();
        return new VerificationResult(ErrorCode.forCode(error), result.startedMs());
    }
}
