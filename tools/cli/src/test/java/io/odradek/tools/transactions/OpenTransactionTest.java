package io.odradek.tools.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Tests the detection of hanging transactions. */
final class OpenTransactionTest {

    private static final TopicPartition WOOL = new TopicPartition("wool", 1);
    private static final TopicPartition SILK = new TopicPartition("silk", 0);
    private static final long MINUTE_MS = 60_000;
    private static final long NOW_MS = 100 * MINUTE_MS;

    private static ProducerState producer(long id, long ageMs, OptionalLong start) {
        return new ProducerState(id, 0, 0, NOW_MS - ageMs, OptionalInt.empty(), start);
    }

    private static OpenTransaction open(long producerId) {
        return new OpenTransaction(WOOL, producer(producerId, 0, OptionalLong.of(5)), 5);
    }

    private static TransactionDescription transaction(long producerId, Set<TopicPartition> partitions) {
        return new TransactionDescription(
                1, TransactionState.ONGOING, producerId, 0, MINUTE_MS, OptionalLong.of(0), partitions);
    }

    @Test
    void onlyOpenTransactionsWithoutARecentRecordAreCandidates() {
        var found = OpenTransaction.olderThan(
                15,
                Map.of(
                        WOOL,
                        new PartitionProducerState(List.of(
                                producer(1, 15 * MINUTE_MS + 1, OptionalLong.of(9)),
                                producer(2, 15 * MINUTE_MS, OptionalLong.of(3)),
                                producer(3, 90 * MINUTE_MS, OptionalLong.empty()),
                                producer(4, 90 * MINUTE_MS, OptionalLong.of(2)))),
                        SILK,
                        new PartitionProducerState(List.of(producer(5, 20 * MINUTE_MS, OptionalLong.of(7))))),
                NOW_MS);
        assertEquals(
                List.of(5L, 4L, 1L),
                found.stream().map(open -> open.producer().producerId()).toList());
        assertEquals(
                List.of(7L, 2L, 9L),
                found.stream().map(OpenTransaction::startOffset).toList());
    }

    @Test
    void aTransactionHangsWhenItsCoordinatorWillNotEndItHere() {
        Map<Long, TransactionDescription> known =
                Map.of(1L, transaction(1, Set.of(WOOL, SILK)), 2L, transaction(2, Set.of(SILK)));
        assertFalse(open(1).hangs(known));
        assertTrue(open(2).hangs(known));
        assertTrue(open(3).hangs(known));
    }
}
