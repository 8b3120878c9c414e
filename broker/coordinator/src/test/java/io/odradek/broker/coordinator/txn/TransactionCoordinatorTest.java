package io.odradek.broker.coordinator.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One test for each rule of the transaction coordinator. */
final class TransactionCoordinatorTest {
    private static final String ID = "copier";

    private final TestTransactionCoordinator coordinator = new TestTransactionCoordinator();

    private ProducerIdAndEpoch begin() {
        var taken = coordinator.initProducerId(ID, ProducerIdAndEpoch.NONE);
        assertEquals(ErrorCode.NONE, taken.error());
        return taken.producer();
    }

    private ProducerIdAndEpoch write(ProducerIdAndEpoch by, int version) {
        assertEquals(ErrorCode.NONE, coordinator.add(ID, by, version, "t", 1, 2));
        return by;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aCommitWritesAMarkerToEveryPartition(int version) {
        ProducerIdAndEpoch first = write(begin(), version);
        assertEquals(ErrorCode.NONE, coordinator.add(ID, first, version, "u", 0));
        var ended = coordinator.end(ID, first, true, version);
        assertEquals(ErrorCode.NONE, ended.error());
        assertEquals(version == 2 ? first.next() : first, ended.producer());
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, coordinator.add(ID, ended.producer(), version, "t", 1));
        PendingMarkers order = coordinator.writeMarkers();
        assertTrue(order.commit());
        assertEquals(ended.producer(), order.producer());
        assertEquals(
                new TreeMap<>(Map.of("t", new TreeSet<>(Set.of(1, 2)), "u", new TreeSet<>(Set.of(0)))),
                order.partitions());
        write(ended.producer(), version);
    }

    /** As @platformatic/kafka does. Leaders must not mistake a marker without a new epoch for a stale one. */
    @Test
    void partitionsMayBeAddedWithVersion2AndTheTransactionEndedWithVersion1() {
        ProducerIdAndEpoch first = write(begin(), 2);
        assertEquals(first, coordinator.end(ID, first, true, 1).producer());
        PendingMarkers order = coordinator.writeMarkers();
        assertEquals(first, order.producer());
        assertEquals(1, order.version());
        write(first, 2);
        coordinator.end(ID, first, true, 2);
        assertEquals(2, coordinator.writeMarkers().version());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRetriedEndTxnGetsTheSameResponseAndDoesNothing(int version) {
        ProducerIdAndEpoch first = write(begin(), version);
        var ended = coordinator.end(ID, first, true, version);
        assertEquals(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                coordinator.end(ID, first, true, version).error());
        assertEquals(
                ErrorCode.INVALID_TXN_STATE,
                coordinator.end(ID, first, false, version).error());
        coordinator.writeMarkers();
        assertEquals(ended, coordinator.end(ID, first, true, version));
        assertEquals(
                ErrorCode.INVALID_TXN_STATE,
                coordinator.end(ID, first, false, version).error());
        assertTrue(coordinator.pendingMarkers.isEmpty());
    }

    @Test
    void aHoldWaitsForEarlierMarkersAndKeepsLaterOnes() {
        var second = coordinator.end(ID, write(begin(), 2), true, 2).producer();
        var drained = coordinator.hold(7, 1000);
        assertNull(drained.response);
        coordinator.writeMarkers();
        assertTrue(drained.get());

        assertEquals(
                ErrorCode.NONE, coordinator.end(ID, write(second, 2), true, 2).error());
        assertFalse(coordinator.release(6));
        assertTrue(coordinator.pendingMarkers.isEmpty());
        assertTrue(coordinator.release(7));
        assertEquals(second.next(), coordinator.writeMarkers().producer());
    }

    @Test
    void aHoldEndsWithItsLeaseOrItsCoordinatorAndIsRefusedBehindAStuckTransaction() {
        ProducerIdAndEpoch first = write(begin(), 2);
        assertTrue(coordinator.hold(7, 1000).get());
        coordinator.end(ID, first, true, 2);
        coordinator.advanceMs(1000);
        assertEquals(1, coordinator.pendingMarkers.size());
        assertFalse(coordinator.release(7));

        assertNull(coordinator.hold(8, 1000).response);
        coordinator.failOver();
        assertFalse(coordinator.release(8));

        coordinator.advanceMs(5000);
        assertFalse(coordinator.hold(9, 1000).get());
    }

    @Test
    void aLateEndTxnOfThePreviousTransactionDoesNotAffectThisOne() {
        ProducerIdAndEpoch first = write(begin(), 2);
        ProducerIdAndEpoch second = coordinator.end(ID, first, true, 2).producer();
        coordinator.writeMarkers();
        write(second, 2);
        assertEquals(
                ErrorCode.PRODUCER_FENCED, coordinator.end(ID, first, false, 2).error());
        assertEquals(ErrorCode.NONE, coordinator.verify(ID, second, "t", 1).error());
    }

    @Test
    void aNewProducerFencesThePreviousOneAndAbortsItsTransaction() {
        ProducerIdAndEpoch old = write(begin(), 1);
        assertEquals(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                coordinator.initProducerId(ID, ProducerIdAndEpoch.NONE).error());
        assertEquals(
                ErrorCode.PRODUCER_FENCED, coordinator.end(ID, old, true, 1).error());
        PendingMarkers order = coordinator.writeMarkers();
        assertTrue(!order.commit() && order.producer().epoch() > old.epoch(), order::toString);
        ProducerIdAndEpoch fresh = begin();
        assertTrue(fresh.epoch() > order.producer().epoch());
        assertEquals(ErrorCode.PRODUCER_FENCED, coordinator.add(ID, old, 1, "t", 1));
        assertEquals(
                ErrorCode.PRODUCER_FENCED, coordinator.initProducerId(ID, old).error());
    }

    @Test
    void reinitializationAfterAnErrorMayBeRetried() {
        ProducerIdAndEpoch first = begin();
        ProducerIdAndEpoch second = coordinator.initProducerId(ID, first).producer();
        assertEquals(first.next(), second);
        assertEquals(second, coordinator.initProducerId(ID, first).producer());
        write(second, 1);
        assertEquals(
                ErrorCode.PRODUCER_FENCED, coordinator.initProducerId(ID, first).error());
    }

    @Test
    void aTransactionThatTimesOutIsAborted() {
        ProducerIdAndEpoch slow =
                coordinator.initProducerId(ID, 5000, ProducerIdAndEpoch.NONE).producer();
        write(slow, 2);
        coordinator.advanceMs(4999);
        assertTrue(coordinator.pendingMarkers.isEmpty());
        coordinator.failOver();
        coordinator.advanceMs(2);
        assertEquals(
                ErrorCode.INVALID_TXN_STATE, coordinator.end(ID, slow, true, 2).error());
        assertTrue(!coordinator.writeMarkers().commit());
        assertEquals(slow.next(), coordinator.end(ID, slow, false, 2).producer(), "it may abort and continue");
    }

    @Test
    void theNextCoordinatorCompletesAPreparedTransaction() {
        ProducerIdAndEpoch first = write(begin(), 2);
        ProducerIdAndEpoch second = coordinator.end(ID, first, true, 2).producer();
        coordinator.marked(coordinator.pendingMarkers.element(), "t", 1);
        coordinator.failOver();
        assertEquals(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                coordinator.end(ID, first, true, 2).error());
        assertTrue(coordinator.writeMarkers().commit());
        assertEquals(second, coordinator.end(ID, first, true, 2).producer());
        write(second, 2);
    }

    @Test
    void requestsWaitForACompletingTransactionUpToATimeout() {
        TestTransactionCoordinator waiting = new TestTransactionCoordinator(500);
        ProducerIdAndEpoch first =
                waiting.initProducerId(ID, ProducerIdAndEpoch.NONE).producer();
        waiting.add(ID, first, 2, "t", 1);
        ProducerIdAndEpoch second = waiting.end(ID, first, true, 2).producer();
        var soon = waiting.submitAdd(ID, second, 2, "t", 2);
        var late = waiting.submitAdd(ID, second, 2, "t", 2);
        assertNull(soon.response);
        waiting.writeMarkers();
        assertEquals(ErrorCode.NONE, soon.get().error());
        assertEquals(ErrorCode.NONE, late.get().error());

        ProducerIdAndEpoch third = waiting.end(ID, second, true, 2).producer();
        var never = waiting.submitAdd(ID, third, 2, "t", 3);
        waiting.advanceMs(499);
        assertNull(never.response);
        waiting.advanceMs(1);
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, never.get().error());
    }

    @Test
    void theLastEpochOfAnIdIsFollowedByAnotherId() {
        ProducerIdAndEpoch by = begin();
        ProducerIdAndEpoch last = by;
        for (int i = 0; i < 40_000 && by.id() == last.id(); i++) {
            last = by;
            write(by, 2);
            by = coordinator.end(ID, by, false, 2).producer();
            // A producer that has just received its id and epoch must not get a fatal error.
            assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, coordinator.add(ID, by, 2, "t", 1));
            assertEquals(
                    ErrorCode.CONCURRENT_TRANSACTIONS,
                    coordinator.initProducerId(ID, by).error());
            assertEquals(
                    ErrorCode.CONCURRENT_TRANSACTIONS,
                    coordinator.end(ID, by, false, 2).error());
            assertEquals(last.next(), coordinator.writeMarkers().producer());
        }
        assertNotEquals(last.id(), by.id());
        assertEquals(0, by.epoch());
        assertEquals(Short.MAX_VALUE - 1, last.epoch());
        assertEquals(by, coordinator.end(ID, last, false, 2).producer());
        write(by, 2);
        assertEquals(
                ErrorCode.PRODUCER_FENCED, coordinator.end(ID, last, false, 2).error());
    }

    @Test
    void abortingNothingGivesANewEpochAtOnce() {
        ProducerIdAndEpoch first = begin();
        assertEquals(
                ErrorCode.INVALID_TXN_STATE, coordinator.end(ID, first, true, 2).error());
        ProducerIdAndEpoch second = coordinator.end(ID, first, false, 2).producer();
        assertEquals(first.next(), second);
        assertTrue(coordinator.pendingMarkers.isEmpty());
        write(second, 2);
    }

    @Test
    void unusedTransactionalIdsExpire() {
        ProducerIdAndEpoch first = begin();
        coordinator.advanceMs(TestTransactionCoordinator.ID_EXPIRATION_MS - 1);
        assertEquals(ErrorCode.NONE, coordinator.add(ID, first, 1, "t", 1));
        coordinator.end(ID, first, true, 1);
        coordinator.writeMarkers();
        coordinator.failOver();
        coordinator.advanceMs(TestTransactionCoordinator.ID_EXPIRATION_MS);
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING, coordinator.add(ID, first, 1, "t", 1));
        coordinator.failOver();
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING, coordinator.add(ID, first, 1, "t", 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aProducerThatReinitializesDuringItsTransactionIsNotFenced(int version) {
        ProducerIdAndEpoch first = write(begin(), version);
        assertEquals(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                coordinator.initProducerId(ID, first).error());
        assertTrue(!coordinator.writeMarkers().commit());
        assertEquals(first.next(), coordinator.initProducerId(ID, first).producer());
        write(first.next(), version);
        assertEquals(
                ErrorCode.PRODUCER_FENCED, coordinator.initProducerId(ID, first).error());
    }

    @Test
    void aProducerThatMissedTheResponseToEndTxnCanReinitializeUntilItIsReplaced() {
        ProducerIdAndEpoch first = write(begin(), 2);
        coordinator.end(ID, first, true, 2);
        coordinator.writeMarkers();
        assertEquals(first.next(), coordinator.initProducerId(ID, first).producer());
        begin();
        assertEquals(
                ErrorCode.PRODUCER_FENCED, coordinator.initProducerId(ID, first).error());
    }

    @Test
    void requestsBeyondThoseThatMayWaitAreToldToRetry() {
        TestTransactionCoordinator waiting = new TestTransactionCoordinator(500);
        ProducerIdAndEpoch first =
                waiting.initProducerId(ID, ProducerIdAndEpoch.NONE).producer();
        waiting.add(ID, first, 2, "t", 1);
        ProducerIdAndEpoch second = waiting.end(ID, first, true, 2).producer();
        var adds = IntStream.range(0, 1_000)
                .mapToObj(partition -> waiting.submitAdd(ID, second, 2, "t", partition))
                .toList();
        adds.subList(100, 1_000)
                .forEach(add -> assertEquals(
                        ErrorCode.CONCURRENT_TRANSACTIONS, add.get().error()));
        waiting.writeMarkers();
        adds.subList(0, 100)
                .forEach(add -> assertEquals(ErrorCode.NONE, add.get().error()));
        assertEquals(ErrorCode.NONE, waiting.add(ID, second, 2, "t", 999));
    }
}
