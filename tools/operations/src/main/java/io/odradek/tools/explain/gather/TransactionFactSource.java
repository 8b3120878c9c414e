package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.TransactionFacts;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the open transactions that block the last stable offset of partitions, and asks their coordinators about them.
 */
record TransactionFactSource(Admin admin, HedgedAdminCalls calls) {
    private static final int MAX_PARTITIONS = 500;
    private static final String WHAT = "open transactions (Read on their topics, Describe on their transactional ids)";

    /**
     * @param blocked the blocked partitions, each with its last stable offset
     */
    List<TransactionFacts> blocking(Map<TopicPartition, Long> blocked) {
        if (blocked.size() > MAX_PARTITIONS) {
            calls.recordMissing(
                    "some open transactions",
                    "one diagnosis covers the transactions of at most " + MAX_PARTITIONS + " partitions");
        }
        Map<TopicPartition, Long> producers =
                producers(blocked.keySet().stream().limit(MAX_PARTITIONS).toList(), blocked);
        if (producers.isEmpty()) {
            return List.of();
        }
        Optional<Collection<TransactionListing>> listed = calls.one(
                WHAT,
                ms -> admin.listTransactions(new ListTransactionsOptions()
                                .filterProducerIds(producers.values())
                                .timeoutMs(ms))
                        .all());
        List<String> ids = listed.orElse(List.of()).stream()
                .map(TransactionListing::transactionalId)
                .distinct()
                .toList();
        Map<String, TransactionDescription> known = calls.each(
                WHAT,
                ids,
                (keys, ms) ->
                        admin.describeTransactions(keys, new DescribeTransactionsOptions().timeoutMs(ms))::description);
        if (listed.isEmpty() || known.size() < ids.size()) {
            return List.of();
        }
        // Check again: a transaction that completed while its coordinator was queried must not be reported as hanging.
        return producers(producers.keySet(), blocked).entrySet().stream()
                .map(open -> transactionFacts(
                        open.getKey(), open.getValue(), blocked.getOrDefault(open.getKey(), 0L), known))
                .sorted(Comparator.comparing(open -> open.partition().toString()))
                .toList();
    }

    private Map<TopicPartition, Long> producers(
            Collection<TopicPartition> partitions, Map<TopicPartition, Long> blocked) {
        Map<TopicPartition, DescribeProducersResult.PartitionProducerState> states = calls.each(
                WHAT,
                partitions,
                (keys, ms) ->
                        admin.describeProducers(keys, new DescribeProducersOptions().timeoutMs(ms))::partitionResult);
        Map<TopicPartition, Long> producers = new HashMap<>();
        states.forEach((partition, state) -> state.activeProducers().stream()
                .filter(producer -> producer.currentTransactionStartOffset().orElse(Long.MAX_VALUE)
                        <= blocked.getOrDefault(partition, -1L))
                .forEach(producer -> producers.put(partition, producer.producerId())));
        return producers;
    }

    private static TransactionFacts transactionFacts(
            TopicPartition partition, long producer, long start, Map<String, TransactionDescription> known) {
        long now = System.currentTimeMillis();
        return known.entrySet().stream()
                .filter(one -> one.getValue().producerId() == producer
                        && one.getValue().topicPartitions().contains(partition))
                .map(one -> new TransactionFacts(
                        partition,
                        producer,
                        start,
                        one.getKey(),
                        now - one.getValue().transactionStartTimeMs().orElse(now),
                        one.getValue().transactionTimeoutMs()))
                .findAny()
                .orElseGet(() -> new TransactionFacts(partition, producer, start, null, 0, 0));
    }
}
