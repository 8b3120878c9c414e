package io.odradek.tools.transactions;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.TopicPartition;

/** The headers and rows of the tables of {@code kafka-transactions}, with Apache's columns. Pure. */
final class TransactionText {

    static final List<String> LISTING = List.of("TransactionalId", "Coordinator", "ProducerId", "TransactionState");

    static final List<String> DESCRIPTION = List.of(
            "CoordinatorId",
            "TransactionalId",
            "ProducerId",
            "ProducerEpoch",
            "TransactionState",
            "TransactionTimeoutMs",
            "CurrentTransactionStartTimeMs",
            "TransactionDurationMs",
            "TopicPartitions");

    static final List<String> PRODUCERS = List.of(
            "ProducerId",
            "ProducerEpoch",
            "LatestCoordinatorEpoch",
            "LastSequence",
            "LastTimestamp",
            "CurrentTransactionStartOffset");

    static final List<String> HANGING = List.of(
            "Topic",
            "Partition",
            "ProducerId",
            "ProducerEpoch",
            "CoordinatorEpoch",
            "StartOffset",
            "LastTimestamp",
            "Duration(min)");

    /** Printed for an absent value. */
    private static final String NONE = "None";

    private static final int NO_EPOCH = -1;

    private TransactionText() {}

    /**
     * Sorted by transactional id.
     *
     * @param byBroker the transactions by coordinator
     */
    static List<List<String>> listing(Map<Integer, Collection<TransactionListing>> byBroker) {
        return byBroker.entrySet().stream()
                .flatMap(broker -> broker.getValue().stream()
                        .map(listing -> List.of(
                                listing.transactionalId(),
                                String.valueOf(broker.getKey()),
                                String.valueOf(listing.producerId()),
                                listing.state().toString())))
                .sorted(Comparator.comparing(List::getFirst))
                .toList();
    }

    static List<String> description(String id, TransactionDescription transaction, long nowMs) {
        OptionalLong start = transaction.transactionStartTimeMs();
        return List.of(
                String.valueOf(transaction.coordinatorId()),
                id,
                String.valueOf(transaction.producerId()),
                String.valueOf(transaction.producerEpoch()),
                transaction.state().toString(),
                String.valueOf(transaction.transactionTimeoutMs()),
                start.isPresent() ? String.valueOf(start.getAsLong()) : NONE,
                start.isPresent() ? String.valueOf(nowMs - start.getAsLong()) : NONE,
                transaction.topicPartitions().stream()
                        .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                        .map(TopicPartition::toString)
                        .collect(Collectors.joining(",")));
    }

    /** Sorted by producer id. */
    static List<List<String>> producers(List<ProducerState> producers) {
        return producers.stream()
                .sorted(Comparator.comparingLong(ProducerState::producerId))
                .map(TransactionText::producer)
                .toList();
    }

    private static List<String> producer(ProducerState producer) {
        OptionalLong start = producer.currentTransactionStartOffset();
        return List.of(
                String.valueOf(producer.producerId()),
                String.valueOf(producer.producerEpoch()),
                String.valueOf(producer.coordinatorEpoch().orElse(NO_EPOCH)),
                String.valueOf(producer.lastSequence()),
                String.valueOf(producer.lastTimestamp()),
                start.isPresent() ? String.valueOf(start.getAsLong()) : NONE);
    }

    static List<String> hanging(OpenTransaction open, long nowMs) {
        ProducerState producer = open.producer();
        return List.of(
                open.partition().topic(),
                String.valueOf(open.partition().partition()),
                String.valueOf(producer.producerId()),
                String.valueOf(producer.producerEpoch()),
                String.valueOf(producer.coordinatorEpoch().orElse(NO_EPOCH)),
                String.valueOf(open.startOffset()),
                String.valueOf(producer.lastTimestamp()),
                String.valueOf(open.minutes(nowMs)));
    }
}
