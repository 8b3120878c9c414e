package io.odradek.broker.coordinator.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sentence for each rule. */
final class TransactionCoordinatorTest {
    private static final String ID = "copier";

    private final LoneCoordinator coordinator = new LoneCoordinator();

    private Producer begin() {
        var taken = coordinator.take(ID, Producer.NONE);
        assertEquals(ErrorCode.NONE, taken.error());
        return taken.producer();
    }

    private Producer write(Producer by, int version) {
        assertEquals(ErrorCode.NONE, coordinator.add(ID, by, version, "t", 1, 2));
        return by;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void whatIsCommittedIsMarkedInEveryPartition(int version) {
        Producer first = write(begin(), version);
        assertEquals(ErrorCode.NONE, coordinator.add(ID, first, version, "u", 0));
        var ended = coordinator.end(ID, first, true, version);
        assertEquals(ErrorCode.NONE, ended.error());
        assertEquals(version == 2 ? first.next() : first, ended.producer());
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, coordinator.add(ID, ended.producer(), version, "t", 1));
        MarkerOrder order = coordinator.mark();
        assertTrue(order.commit());
        assertEquals(ended.producer(), order.producer());
        assertEquals(
                new TreeMap<>(Map.of("t", new TreeSet<>(Set.of(1, 2)), "u", new TreeSet<>(Set.of(0)))),
                order.partitions());
        write(ended.producer(), version);
    }

    /** As @platformatic/kafka does. Leaders must not take a marker without a new epoch for an old one. */
    @Test
    void partitionsMayBeNamedByTheNewerProtocolAndTheEndAskedForByTheOlder() {
        Producer first = write(begin(), 2);
        assertEquals(first, coordinator.end(ID, first, true, 1).producer());
        MarkerOrder order = coordinator.mark();
        assertEquals(first, order.producer());
        assertEquals(1, order.version());
        write(first, 2);
        coordinator.end(ID, first, true, 2);
        assertEquals(2, coordinator.mark().version());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRepeatedEndIsAnsweredAlikeAndDoesNothing(int version) {
        Producer first = write(begin(), version);
        var ended = coordinator.end(ID, first, true, version);
        assertEquals(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                coordinator.end(ID, first, true, version).error());
        assertEquals(
                ErrorCode.INVALID_TXN_STATE,
                coordinator.end(ID, first, false, version).error());
        coordinator.mark();
        assertEquals(ended, coordinator.end(ID, first, true, version));
        assertEquals(
                ErrorCode.INVALID_TXN_STATE,
                coordinator.end(ID, first, false, version).error());
        assertTrue(coordinator.orders.isEmpty());
    }

    @Test
    void aLateEndOfTheTransactionBeforeTouchesNotThisOne() {
        Producer first = write(begin(), 2);
        Producer second = coordinator.end(ID, first, true, 2).producer();
        coordinator.mark();
        write(second, 2);
        assertEquals(
                ErrorCode.PRODUCER_FENCED, coordinator.end(ID, first, false, 2).error());
        assertEquals(ErrorCode.NONE, coordinator.verify(ID, second, "t", 1).error());
    }

    @Test
    void whoTakesTheIdShutsOutWhoHadItAndAbortsWhatItWrote() {
        Producer old = write(begin(), 1);
        assertEquals(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                coordinator.take(ID, Producer.NONE).error());
        assertEquals(
                ErrorCode.PRODUCER_FENCED, coordinator.end(ID, old, true, 1).error());
        MarkerOrder order = coordinator.mark();
        assertTrue(!order.commit() && order.producer().epoch() > old.epoch(), order::toString);
        Producer fresh = begin();
        assertTrue(fresh.epoch() > order.producer().epoch());
        assertEquals(ErrorCode.PRODUCER_FENCED, coordinator.add(ID, old, 1, "t", 1));
        assertEquals(ErrorCode.PRODUCER_FENCED, coordinator.take(ID, old).error());
    }

    @Test
    void whoGoesOnAfterAnErrorMayAskTwice() {
        Producer first = begin();
        Producer second = coordinator.take(ID, first).producer();
        assertEquals(first.next(), second);
        assertEquals(second, coordinator.take(ID, first).producer());
        write(second, 1);
        assertEquals(ErrorCode.PRODUCER_FENCED, coordinator.take(ID, first).error());
    }

    @Test
    void aTransactionWhoseTimeIsUpIsAborted() {
        Producer slow = coordinator.take(ID, 5000, Producer.NONE).producer();
        write(slow, 2);
        coordinator.pass(4999);
        assertTrue(coordinator.orders.isEmpty());
        coordinator.failOver();
        coordinator.pass(2);
        assertEquals(
                ErrorCode.INVALID_TXN_STATE, coordinator.end(ID, slow, true, 2).error());
        assertTrue(!coordinator.mark().commit());
        assertEquals(slow.next(), coordinator.end(ID, slow, false, 2).producer(), "it may abort, and go on");
    }

    @Test
    void whatWasDecidedIsCarriedOutByTheNextCoordinator() {
        Producer first = write(begin(), 2);
        Producer second = coordinator.end(ID, first, true, 2).producer();
        coordinator.marked(coordinator.orders.element(), "t", 1);
        coordinator.failOver();
        assertEquals(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                coordinator.end(ID, first, true, 2).error());
        assertTrue(coordinator.mark().commit());
        assertEquals(second, coordinator.end(ID, first, true, 2).producer());
        write(second, 2);
    }

    @Test
    void whoeverComesWhileATransactionEndsWaitsForTheEndButNotForEver() {
        LoneCoordinator patient = new LoneCoordinator(500);
        Producer first = patient.take(ID, Producer.NONE).producer();
        patient.add(ID, first, 2, "t", 1);
        Producer second = patient.end(ID, first, true, 2).producer();
        var soon = patient.ask(ID, second, 2, "t", 2);
        var late = patient.ask(ID, second, 2, "t", 2);
        assertNull(soon.answer);
        patient.mark();
        assertEquals(ErrorCode.NONE, soon.get().error());
        assertEquals(ErrorCode.NONE, late.get().error());

        Producer third = patient.end(ID, second, true, 2).producer();
        var never = patient.ask(ID, third, 2, "t", 3);
        patient.pass(499);
        assertNull(never.answer);
        patient.pass(1);
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, never.get().error());
    }

    @Test
    void theLastEpochOfAnIdIsFollowedByAnotherId() {
        Producer by = begin();
        Producer last = by;
        for (int i = 0; i < 40_000 && by.id() == last.id(); i++) {
            last = by;
            write(by, 2);
            by = coordinator.end(ID, by, false, 2).producer();
            // Who has just been told who it is must not be sent away for good.
            assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, coordinator.add(ID, by, 2, "t", 1));
            assertEquals(
                    ErrorCode.CONCURRENT_TRANSACTIONS, coordinator.take(ID, by).error());
            assertEquals(
                    ErrorCode.CONCURRENT_TRANSACTIONS,
                    coordinator.end(ID, by, false, 2).error());
            assertEquals(last.next(), coordinator.mark().producer());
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
        Producer first = begin();
        assertEquals(
                ErrorCode.INVALID_TXN_STATE, coordinator.end(ID, first, true, 2).error());
        Producer second = coordinator.end(ID, first, false, 2).producer();
        assertEquals(first.next(), second);
        assertTrue(coordinator.orders.isEmpty());
        write(second, 2);
    }

    @Test
    void idsThatNobodyUsesAreForgotten() {
        Producer first = begin();
        coordinator.pass(LoneCoordinator.ID_EXPIRATION_MS - 1);
        assertEquals(ErrorCode.NONE, coordinator.add(ID, first, 1, "t", 1));
        coordinator.end(ID, first, true, 1);
        coordinator.mark();
        coordinator.failOver();
        coordinator.pass(LoneCoordinator.ID_EXPIRATION_MS);
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING, coordinator.add(ID, first, 1, "t", 1));
        coordinator.failOver();
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING, coordinator.add(ID, first, 1, "t", 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aProducerThatReinitializesDuringItsTransactionIsNotFenced(int version) {
        Producer first = write(begin(), version);
        assertEquals(
                ErrorCode.CONCURRENT_TRANSACTIONS, coordinator.take(ID, first).error());
        assertTrue(!coordinator.mark().commit());
        assertEquals(first.next(), coordinator.take(ID, first).producer());
        write(first.next(), version);
        assertEquals(ErrorCode.PRODUCER_FENCED, coordinator.take(ID, first).error());
    }

    @Test
    void aProducerThatMissedTheResponseToEndTxnCanReinitializeUntilItIsReplaced() {
        Producer first = write(begin(), 2);
        coordinator.end(ID, first, true, 2);
        coordinator.mark();
        assertEquals(first.next(), coordinator.take(ID, first).producer());
        begin();
        assertEquals(ErrorCode.PRODUCER_FENCED, coordinator.take(ID, first).error());
    }
}
