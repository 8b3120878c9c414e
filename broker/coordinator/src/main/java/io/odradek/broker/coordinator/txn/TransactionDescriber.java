package io.odradek.broker.coordinator.txn;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.DescribeTransactionsResponse.TopicData;
import io.odradek.wire.message.DescribeTransactionsResponse.TransactionState;
import java.util.ArrayList;
import java.util.List;

/** Builds the entries of a DescribeTransactions response. */
final class TransactionDescriber {
    private TransactionDescriber() {}

    static TransactionState missing(String id) {
        return TransactionState.builder()
                .transactionalId(id)
                .errorCode(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.code())
                .build();
    }

    static TransactionState describe(String id, TransactionMetadata transaction) {
        List<TopicData> topics = new ArrayList<>();
        transaction.partitions().forEach((topic, ids) -> topics.add(new TopicData(topic, List.copyOf(ids))));
        return TransactionState.builder()
                .transactionalId(id)
                .transactionState(transaction.state().displayName())
                .transactionTimeoutMs(transaction.timeoutMs())
                .transactionStartTimeMs(transaction.startedMs())
                .producerId(transaction.producer().id())
                .producerEpoch(transaction.producer().epoch())
                .topics(topics)
                .build();
    }
}
