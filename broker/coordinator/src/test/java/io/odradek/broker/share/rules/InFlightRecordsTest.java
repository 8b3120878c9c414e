package io.odradek.broker.share.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.share.DeliveryStatus;
import io.odradek.broker.coordinator.share.DeliveryStatus.State;
import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.share.rules.ReadAheadResult.DeliveryTime;
import io.odradek.config.ShareAutoOffsetReset;
import java.util.List;
import org.junit.jupiter.api.Test;

final class InFlightRecordsTest {
    private static final int LOCK_MS = 1_000;
    private static final ShareGroupConfig RULES =
            new ShareGroupConfig(LOCK_MS, 100, 3, new ShareAutoOffsetReset(true, null), false, true, "dlq.jobs", false);

    private InFlightRecords inFlight = tenRecords(ShareState.NONE);

    @Test
    void aReleasedRecordIsNotDeliveredBeforeThatIsWritten() {
        assertEquals(List.of(span(0, 9, 1)), acquire("a"));
        assertTrue(acknowledge("a", 2, 3, Acknowledgement.Type.RELEASE, 0));
        ShareState changes = inFlight.takeChanges(1, 1);
        assertEquals(List.of(), acquire("b"));
        inFlight.written(changes);
        assertEquals(List.of(span(2, 3, 2)), acquire("b"));
    }

    @Test
    void anAcknowledgementAppliesEntirelyOrNotAtAll() {
        acquire("a");
        assertFalse(acknowledge("b", 0, 0, Acknowledgement.Type.ACCEPT, 0));
        assertTrue(acknowledge("a", 4, 4, Acknowledgement.Type.ACCEPT, 0));
        assertFalse(acknowledge("a", 0, 4, Acknowledgement.Type.ACCEPT, 0));
        assertEquals(0, inFlight.start());
        assertTrue(acknowledge("a", 0, 3, Acknowledgement.Type.ACCEPT, 0));
        assertEquals(5, inFlight.start());
    }

    @Test
    void aLockExpiresUnlessItIsRenewed() {
        acquire("a");
        assertTrue(acknowledge("a", 0, 1, Acknowledgement.Type.RENEW, 500));
        assertEquals(0, inFlight.advance(new StepTime(LOCK_MS - 1, 0), RULES));
        assertEquals(8, inFlight.advance(new StepTime(LOCK_MS, 0), RULES));
        assertEquals(500, inFlight.idleMs(new StepTime(LOCK_MS, 0)));
        assertFalse(acknowledge("a", 2, 2, Acknowledgement.Type.ACCEPT, LOCK_MS));
        assertTrue(acknowledge("a", 0, 1, Acknowledgement.Type.ACCEPT, LOCK_MS));
    }

    @Test
    void theLastDeliveryIsAloneAndTheRecordIsDoneAfterItsDeadLetter() {
        for (int count = 1; count <= 2; count++) {
            assertEquals(List.of(span(0, 9, count)), acquire("a"));
            releaseAndWrite("a");
        }
        assertEquals(List.of(span(0, 0, 3)), acquire("a"));
        releaseAndWrite("a");
        assertEquals(List.of(span(0, 0, 3)), inFlight.pendingDeadLetters(10));
        assertEquals(0, inFlight.start());
        inFlight.deadLettersWritten(inFlight.pendingDeadLetters(10));
        assertEquals(1, inFlight.start());
    }

    @Test
    void theNextLeaderResumesFromThePersistedState() {
        inFlight = tenRecords(new ShareState(
                1,
                1,
                2,
                List.of(
                        new OffsetSpan<>(2, 3, new DeliveryStatus(State.AVAILABLE, 1)),
                        new OffsetSpan<>(4, 5, DeliveryStatus.DONE),
                        new OffsetSpan<>(6, 6, new DeliveryStatus(State.ARCHIVING, 2)))));
        assertEquals(List.of(span(2, 3, 2), span(7, 9, 1)), acquire("a"));
        assertEquals(List.of(span(6, 6, 2)), inFlight.pendingDeadLetters(10));
    }

    @Test
    void delayedRecordsAreSkippedUpToTheLimit() {
        inFlight = new InFlightRecords(ShareState.NONE, 0);
        List<OffsetSpan<Long>> records = List.of(
                new OffsetSpan<>(0, 0, 700L),
                new OffsetSpan<>(1, 1, 0L),
                new OffsetSpan<>(2, 2, 900L),
                new OffsetSpan<>(3, 3, 0L));
        inFlight.applyScan(new ReadAheadResult(records, 4, false), 100, 1);
        assertEquals(List.of(span(1, 1, 1)), acquire("a"));
        assertFalse(inFlight.needsScan(RULES));
        inFlight.advance(new StepTime(0, 699), RULES);
        assertEquals(List.of(), acquire("a"));
        inFlight.advance(new StepTime(0, 900), RULES);
        assertEquals(List.of(span(0, 0, 1)), acquire("a"));
        assertTrue(inFlight.needsScan(RULES));
        assertEquals(2, inFlight.scannedOffset());
    }

    @Test
    void aStandbyDeliversWhatItsLeaderLeftUnfinished() {
        inFlight = InFlightRecords.forStandby(0);
        // Offsets 0 to 3 are due; 4 and 5 are not by this clock, though the leader's is ahead; 6 and 7 are not here
        // yet.
        inFlight.applyScan(
                new ReadAheadResult(List.of(new OffsetSpan<>(0, 3, 50L), new OffsetSpan<>(4, 5, 200L)), 6, false),
                100,
                9);
        DeliveryStatus twice = new DeliveryStatus(DeliveryStatus.State.AVAILABLE, 1);
        DeliveryStatus archiving = new DeliveryStatus(DeliveryStatus.State.ARCHIVING, 3);
        assertTrue(inFlight.follow(
                state(
                        1,
                        new OffsetSpan<>(2, 2, twice),
                        new OffsetSpan<>(3, 4, DeliveryStatus.DONE),
                        new OffsetSpan<>(6, 6, archiving)),
                100));
        assertFalse(inFlight.canLead());
        inFlight.applyScan(new ReadAheadResult(List.of(new OffsetSpan<>(6, 7, 0L)), 8, false), 100, 9);
        assertTrue(inFlight.canLead());

        assertEquals(List.of(span(1, 1, 1), span(2, 2, 2), span(7, 7, 1)), acquire("a"));
        inFlight.advance(new StepTime(0, 200), RULES);
        assertEquals(List.of(span(5, 5, 1)), acquire("a"));
        assertEquals(List.of(span(6, 6, 3)), inFlight.pendingDeadLetters(10));
        assertFalse(inFlight.hasChanges());
    }

    @Test
    void aStandbyKeepsADeadLetterPendingForADeletedRecordUntilItIsWritten() {
        inFlight = InFlightRecords.forStandby(0);
        assertTrue(inFlight.follow(
                state(0, new OffsetSpan<>(1, 1, new DeliveryStatus(DeliveryStatus.State.ARCHIVING, 3))), 0));
        inFlight.applyScan(
                new ReadAheadResult(List.of(new OffsetSpan<>(0, 0, 0L), new OffsetSpan<>(3, 3, 0L)), 4, false), 0, 0);
        assertEquals(List.of(span(1, 1, 3)), inFlight.pendingDeadLetters(10));
        assertEquals(
                List.of(new OffsetSpan<>(2, 2, DeliveryStatus.DONE)),
                inFlight.takeChanges(1, 1).records());
        assertTrue(inFlight.follow(state(0, new OffsetSpan<>(1, 1, DeliveryStatus.DONE)), 0));
        assertFalse(inFlight.hasPendingDeadLetters());
    }

    @Test
    void aStandbyDoesNotFollowBackwards() {
        assertFalse(InFlightRecords.forStandby(5).follow(state(4), 0));
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    private static ShareState state(long start, OffsetSpan<DeliveryStatus>... records) {
        return new ShareState(1, 1, start, List.of(records));
    }

    private static InFlightRecords tenRecords(ShareState stored) {
        InFlightRecords inFlight = new InFlightRecords(stored, 0);
        inFlight.applyScan(
                new ReadAheadResult(List.of(new OffsetSpan<>(0, 9, DeliveryTime.IMMEDIATE)), 10, false), 0, 0);
        return inFlight;
    }

    private List<OffsetSpan<Integer>> acquire(String member) {
        OffsetSpan<Boolean> next = inFlight.next(0, 100, RULES);
        return next == null ? List.of() : inFlight.acquire(member, next.first(), next.last(), 100, RULES, 0);
    }

    private boolean acknowledge(String member, long first, long last, Acknowledgement.Type type, long nowMs) {
        return inFlight.acknowledge(member, List.of(new OffsetSpan<>(first, last, type)), RULES, nowMs);
    }

    private void releaseAndWrite(String member) {
        inFlight.releaseAll(member, RULES);
        inFlight.written(inFlight.takeChanges(1, 1));
    }

    private static OffsetSpan<Integer> span(long first, long last, int count) {
        return new OffsetSpan<>(first, last, count);
    }
}
