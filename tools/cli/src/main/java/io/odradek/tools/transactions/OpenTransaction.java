package io.odradek.tools.transactions;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.common.TopicPartition;

/** A transaction that is open on a partition, and so holds back its last stable offset. Pure. */
record OpenTransaction(TopicPartition partition, ProducerState producer, long startOffset) {

    private static final Comparator<OpenTransaction> ORDER = Comparator.comparing(
                    (OpenTransaction open) -> open.partition.topic())
            .thenComparingInt(open -> open.partition.partition())
            .thenComparingLong(OpenTransaction::startOffset);

    /** The open transactions whose last record is more than {@code minutes} old, sorted by partition. */
    static List<OpenTransaction> olderThan(
            long minutes, Map<TopicPartition, PartitionProducerState> producers, long nowMs) {
        return producers.entrySet().stream()
                .flatMap(entry -> entry.getValue().activeProducers().stream()
                        .filter(producer ->
                                producer.currentTransactionStartOffset().isPresent())
                        .filter(producer -> nowMs - producer.lastTimestamp() > TimeUnit.MINUTES.toMillis(minutes))
                        .map(producer -> new OpenTransaction(
                                entry.getKey(),
                                producer,
                                producer.currentTransactionStartOffset().getAsLong())))
                .sorted(ORDER)
                .toList();
    }

    /**
     * Whether the transaction is hanging: the coordinator does not know the producer, or its current transaction does
     * not include this partition.
     *
     * @param known the coordinators' transactions, by producer id
     */
    boolean hangs(Map<Long, TransactionDescription> known) {
        TransactionDescription transaction = known.get(producer.producerId());
        return transaction == null || !transaction.topicPartitions().contains(partition);
    }

    /** The age of its last record. */
    long minutes(long nowMs) {
        return TimeUnit.MILLISECONDS.toMinutes(nowMs - producer.lastTimestamp());
    }
}
