package io.odradek.broker.queue.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.share.Delivery;
import io.odradek.broker.coordinator.share.Delivery.State;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.coordinator.share.Span;
import io.odradek.controller.image.config.ShareStart;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LedgerTest {
    private static final int LOCK_MS = 1_000;
    private static final ShareRules RULES =
            new ShareRules(LOCK_MS, 100, 3, new ShareStart(true, null), false, true, "dlq.jobs", false);

    private Ledger ledger = tenRecords(ShareState.NONE);

    @Test
    void aReleasedRecordIsNotDeliveredBeforeThatIsWritten() {
        assertEquals(List.of(span(0, 9, 1)), take("a"));
        assertTrue(say("a", 2, 3, Acknowledgement.Type.RELEASE, 0));
        ShareState changes = ledger.takeChanges(1, 1);
        assertEquals(List.of(), take("b"));
        ledger.written(changes);
        assertEquals(List.of(span(2, 3, 2)), take("b"));
    }

    @Test
    void anAcknowledgementCountsWholeOrNotAtAll() {
        take("a");
        assertFalse(say("b", 0, 0, Acknowledgement.Type.ACCEPT, 0));
        assertTrue(say("a", 4, 4, Acknowledgement.Type.ACCEPT, 0));
        assertFalse(say("a", 0, 4, Acknowledgement.Type.ACCEPT, 0));
        assertEquals(0, ledger.start());
        assertTrue(say("a", 0, 3, Acknowledgement.Type.ACCEPT, 0));
        assertEquals(5, ledger.start());
    }

    @Test
    void aLockEndsAtItsTimeUnlessItIsRenewed() {
        take("a");
        assertTrue(say("a", 0, 1, Acknowledgement.Type.RENEW, 500));
        assertEquals(0, ledger.advance(new Now(LOCK_MS - 1, 0), RULES));
        assertEquals(8, ledger.advance(new Now(LOCK_MS, 0), RULES));
        assertEquals(500, ledger.quietMs(new Now(LOCK_MS, 0)));
        assertFalse(say("a", 2, 2, Acknowledgement.Type.ACCEPT, LOCK_MS));
        assertTrue(say("a", 0, 1, Acknowledgement.Type.ACCEPT, LOCK_MS));
    }

    @Test
    void aRecordHasItsLastDeliveryAloneAndIsDoneWithItsLetter() {
        for (int count = 1; count <= 2; count++) {
            assertEquals(List.of(span(0, 9, count)), take("a"));
            releaseAndWrite("a");
        }
        assertEquals(List.of(span(0, 0, 3)), take("a"));
        releaseAndWrite("a");
        assertEquals(List.of(span(0, 0, 3)), ledger.owedLetters(10));
        assertEquals(0, ledger.start());
        ledger.lettersWritten(ledger.owedLetters(10));
        assertEquals(1, ledger.start());
    }

    @Test
    void theNextLeaderGoesOnFromWhatWasKept() {
        ledger = tenRecords(new ShareState(
                1,
                1,
                2,
                List.of(
                        new Span<>(2, 3, new Delivery(State.AVAILABLE, 1)),
                        new Span<>(4, 5, Delivery.DONE),
                        new Span<>(6, 6, new Delivery(State.ARCHIVING, 2)))));
        assertEquals(List.of(span(2, 3, 2), span(7, 9, 1)), take("a"));
        assertEquals(List.of(span(6, 6, 2)), ledger.owedLetters(10));
    }

    @Test
    void delayedRecordsArePassedOverWhileThereIsRoomToRememberThem() {
        ledger = new Ledger(ShareState.NONE, 0);
        List<Span<Long>> records =
                List.of(new Span<>(0, 0, 700L), new Span<>(1, 1, 0L), new Span<>(2, 2, 900L), new Span<>(3, 3, 0L));
        ledger.learn(new Survey(records, 4, false), 100, 1);
        assertEquals(List.of(span(1, 1, 1)), take("a"));
        assertFalse(ledger.wantsSurvey(RULES));
        ledger.advance(new Now(0, 699), RULES);
        assertEquals(List.of(), take("a"));
        ledger.advance(new Now(0, 900), RULES);
        assertEquals(List.of(span(0, 0, 1)), take("a"));
        assertTrue(ledger.wantsSurvey(RULES));
        assertEquals(2, ledger.surveyed());
    }

    @Test
    void aStandbyDeliversWhatItsLeaderHasLeft() {
        ledger = Ledger.standingBy(0);
        // Offsets 0 to 3 are due; 4 and 5 are not by this clock, though the leader's is ahead; 6 and 7 are not here
        // yet.
        ledger.learn(new Survey(List.of(new Span<>(0, 3, 50L), new Span<>(4, 5, 200L)), 6, false), 100, 9);
        Delivery twice = new Delivery(Delivery.State.AVAILABLE, 1);
        Delivery owed = new Delivery(Delivery.State.ARCHIVING, 3);
        assertTrue(ledger.follow(
                state(1, new Span<>(2, 2, twice), new Span<>(3, 4, Delivery.DONE), new Span<>(6, 6, owed)), 100));
        assertFalse(ledger.canLead());
        ledger.learn(new Survey(List.of(new Span<>(6, 7, 0L)), 8, false), 100, 9);
        assertTrue(ledger.canLead());

        assertEquals(List.of(span(1, 1, 1), span(2, 2, 2), span(7, 7, 1)), take("a"));
        ledger.advance(new Now(0, 200), RULES);
        assertEquals(List.of(span(5, 5, 1)), take("a"));
        assertEquals(List.of(span(6, 6, 3)), ledger.owedLetters(10));
        assertFalse(ledger.hasChanges());
    }

    @Test
    void aStandbyOwesALetterForARecordThatItsLogHasLostUntilThatIsWritten() {
        ledger = Ledger.standingBy(0);
        assertTrue(ledger.follow(state(0, new Span<>(1, 1, new Delivery(Delivery.State.ARCHIVING, 3))), 0));
        ledger.learn(new Survey(List.of(new Span<>(0, 0, 0L), new Span<>(3, 3, 0L)), 4, false), 0, 0);
        assertEquals(List.of(span(1, 1, 3)), ledger.owedLetters(10));
        assertEquals(
                List.of(new Span<>(2, 2, Delivery.DONE)),
                ledger.takeChanges(1, 1).records());
        assertTrue(ledger.follow(state(0, new Span<>(1, 1, Delivery.DONE)), 0));
        assertFalse(ledger.owesLetters());
    }

    @Test
    void aStandbyDoesNotFollowBackwards() {
        assertFalse(Ledger.standingBy(5).follow(state(4), 0));
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    private static ShareState state(long start, Span<Delivery>... records) {
        return new ShareState(1, 1, start, List.of(records));
    }

    private static Ledger tenRecords(ShareState kept) {
        Ledger ledger = new Ledger(kept, 0);
        ledger.learn(new Survey(List.of(new Span<>(0, 9, DeliveryTime.AT_ONCE)), 10, false), 0, 0);
        return ledger;
    }

    private List<Span<Integer>> take(String member) {
        Span<Boolean> next = ledger.next(0, 100, RULES);
        return next == null ? List.of() : ledger.acquire(member, next.first(), next.last(), 100, RULES, 0);
    }

    private boolean say(String member, long first, long last, Acknowledgement.Type type, long nowMs) {
        return ledger.acknowledge(member, List.of(new Span<>(first, last, type)), RULES, nowMs);
    }

    private void releaseAndWrite(String member) {
        ledger.releaseAll(member, RULES);
        ledger.written(ledger.takeChanges(1, 1));
    }

    private static Span<Integer> span(long first, long last, int count) {
        return new Span<>(first, last, count);
    }
}
