package io.odradek.sim.check;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.AckConfirmed;
import io.odradek.sim.client.ShareEvent.AckRejected;
import io.odradek.sim.client.ShareEvent.AckSent;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.Acquired;
import io.odradek.sim.client.ShareEvent.DeadLetter;
import io.odradek.sim.client.ShareEvent.Delivered;
import io.odradek.sim.client.ShareEvent.LeaderTerm;
import io.odradek.sim.client.ShareEvent.RecordPosition;
import io.odradek.sim.client.ShareEvent.RequestInterval;
import io.odradek.sim.client.ShareEvent.StartOffsetSeen;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimPartition;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Each share group checker accepts a synthetic history, and rejects a nearly identical one. */
final class ShareGroupCheckersTest {
    private static final long MS = 1_000_000;
    private static final ShareGroupPlan PLAN = new ShareGroupPlan(1, 2, 1_000, 3, 10, 200, 10, false);
    private static final RecordPosition PLACE = new RecordPosition(new SimPartition(ShareGroupPlan.TOPIC, 0), 0);
    private static final Acquired FIRST = acquired("a", 1, 1, 0);

    @Test
    void aLockHoldsOnItsLeaderUntilItExpires() {
        Supplier<ClusterChecker> checker = () -> new ExclusiveAcquisition(PLAN, 0);
        assertAccepts(checker, FIRST, acquired("b", 2, 1, 1_000));
        assertAccepts(checker, FIRST, acquired("b", 1, 2, 900));
        assertAccepts(checker, FIRST, sent(AckType.RELEASE), acquired("b", 2, 1, 900));
        assertRejects(checker, FIRST, acquired("b", 2, 1, 900));
        assertRejects(checker, FIRST, acquired("b", 1, 1, 1_000));
        assertRejects(checker, FIRST, ackConfirmed(AckType.RENEW), acquired("b", 2, 1, 1_000));
    }

    @Test
    void aConfirmedReleaseIsNotForgotten() {
        Supplier<ClusterChecker> checker = () -> new DeliveryCountsNeverFall(PLAN);
        assertAccepts(checker, FIRST, sent(AckType.RELEASE), acquired("b", 1, 2, 200));
        assertRejects(checker, FIRST, ackConfirmed(AckType.RELEASE), acquired("b", 1, 2, 200));
        assertRejects(checker, acquired("a", 2, 1, 0), acquired("b", 1, 2, 200));
        assertRejects(checker, acquired("a", 4, 1, 0));
    }

    @Test
    void onlyADeposedLeaderDeliversAFinishedRecord() {
        assertAccepts(DoneStaysDone::new, ackConfirmed(AckType.ACCEPT), acquired("b", 1, 0, 200));
        assertRejects(DoneStaysDone::new, ackConfirmed(AckType.ACCEPT), acquired("b", 1, 2, 200));
        assertRejects(DoneStaysDone::new, ackConfirmed(AckType.ACCEPT), ackConfirmed(AckType.REJECT));
    }

    @Test
    void aRecordWhoseAcceptanceFailedIsUnfinished() {
        assertAccepts(NoShareRecordLost::new, FIRST, sent(AckType.ACCEPT));
        assertAccepts(NoShareRecordLost::new, FIRST, deadLetter(3));
        assertRejects(NoShareRecordLost::new, FIRST, sent(AckType.ACCEPT), new AckRejected(sent(AckType.ACCEPT)));
    }

    @Test
    void theStartOffsetPassesOnlyFinishedRecords() {
        Supplier<ClusterChecker> checker = () -> new StartPassesOnlyFinished(0);
        RecordPosition next = new RecordPosition(PLACE.at(), 1);
        assertAccepts(checker, sent(AckType.ACCEPT), new StartOffsetSeen(next, 150 * MS));
        assertAccepts(checker, new StartOffsetSeen(next, 150 * MS), deadLetter(3));
        assertRejects(checker, new StartOffsetSeen(next, 50 * MS), sent(AckType.ACCEPT), deadLetter(3));
    }

    @Test
    void onlyRejectedOrExhaustedRecordsAreDeadLettered() {
        Supplier<ClusterChecker> checker = () -> new DeadLettersWhereDue(PLAN, false);
        assertAccepts(checker, sent(AckType.REJECT), deadLetter(1));
        assertAccepts(checker, deadLetter(3));
        assertRejects(checker, deadLetter(2));
        assertRejects(checker, ackConfirmed(AckType.REJECT));
        assertRejects(checker, ackConfirmed(AckType.ACCEPT), deadLetter(3));
        assertRejects(checker, deadLetter(3), deadLetter(3));
    }

    @Test
    void bothKindsOfDelayAreWaitedFor() {
        Supplier<ClusterChecker> checker = () -> new NoEarlyDelivery(PLAN, 0);
        long begin = ShareGroupPlan.BEGIN_MS;
        assertAccepts(checker, new Delivered(PLACE, new RecordId(1, 0), begin, begin + 500, 500 * MS));
        assertRejects(checker, new Delivered(PLACE, new RecordId(1, 0), begin, begin + 500, 499 * MS));
        assertRejects(checker, new Delivered(PLACE, new RecordId(1, 0), begin, 0, 190 * MS));
    }

    private static void assertAccepts(Supplier<ClusterChecker> checkers, ShareEvent... history) {
        ClusterChecker checker = checkers.get();
        checker.read(PLACE.at(), PLACE.offset(), new RecordId(1, 0));
        List.of(history).forEach(checker::onShareEvent);
        checker.finished(List.of());
    }

    private static void assertRejects(Supplier<ClusterChecker> checkers, ShareEvent... history) {
        assertThrows(ClusterChecker.Violation.class, () -> assertAccepts(checkers, history));
    }

    private static Acquired acquired(String member, int count, int leaderEpoch, long atMs) {
        return new Acquired(PLACE, member, count, when(leaderEpoch, atMs), () -> true);
    }

    /** Sent at 100 ms by the member that acquired the first delivery. */
    private static AckSent sent(AckType ackType) {
        return new AckSent(PLACE, "a", ackType, 1, 100 * MS);
    }

    private static AckConfirmed ackConfirmed(AckType ackType) {
        return new AckConfirmed(sent(ackType), when(1, 100));
    }

    private static DeadLetter deadLetter(int count) {
        return new DeadLetter(PLACE, count, null, ShareGroupPlan.BEGIN_MS + 100);
    }

    private static RequestInterval when(int leaderEpoch, long atMs) {
        return new RequestInterval(new LeaderTerm(1, 1, leaderEpoch), atMs * MS, (atMs + 1) * MS);
    }
}
