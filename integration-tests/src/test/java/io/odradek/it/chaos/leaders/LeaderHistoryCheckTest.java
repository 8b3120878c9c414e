package io.odradek.it.chaos.leaders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.chaos.fault.FaultKind;
import io.odradek.it.chaos.leaders.LeaderHistoryCheck.Verdict;
import io.odradek.it.chaos.leaders.LeaderObserver.Sighting;
import io.odradek.it.chaos.leaders.RecordedLeaders.Change;
import io.odradek.it.chaos.leaders.RecordedLeaders.Period;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LeaderHistoryCheckTest {
    /** Node 1 leads, and at 100 s node 2 does. */
    private static final List<Sighting> SEEN = List.of(new Sighting(0, 2, 2, 100_200), new Sighting(0, 0, 1, 10_000));

    private static final TimedFault KILL = fault(FaultKind.KILL, 1);
    private static final List<Period> GAP = List.of(new Period(90_000, 110_000));

    @Test
    void aChangeWithItsFaultsCauseMatches() {
        assertEquals(new Verdict(Map.of("session-closed", 1), 0, List.of()), check(KILL, change("session-closed")));
        assertEquals(
                List.of(),
                check(fault(FaultKind.TERMINATE, 1), change("controlled-shutdown"))
                        .violations());
    }

    @Test
    void leadersThatNobodySawMayLieBetween() {
        Verdict verdict = check(
                KILL,
                new Change(0, 1, 1, -1, "session-closed", 100_050),
                new Change(0, 2, -1, 2, "broker-returned", 100_100));

        assertEquals(new Verdict(Map.of("session-closed", 1, "broker-returned", 1), 0, List.of()), verdict);
    }

    @Test
    void aMissingWrongDuplicateOrLateEntryIsAViolation() {
        assertViolates("the history has []", check(KILL));
        assertViolates("the history has", check(KILL, new Change(0, 1, 1, 3, "session-closed", 100_100)));
        assertViolates("the history has", check(KILL, change("session-closed"), change("session-closed")));
        assertViolates("before the time", check(KILL, new Change(0, 1, 1, 2, "session-closed", 104_000)));
    }

    @Test
    void aCauseThatNoFaultExplainsIsAViolation() {
        for (String cause : List.of("unknown", "", "controlled-shutdown", "preferred-election", "reassignment")) {
            assertViolates("no fault explains", check(KILL, change(cause)));
        }
        assertViolates("no fault explains", check(fault(FaultKind.TERMINATE, 3), change("controlled-shutdown")));
    }

    @Test
    void aFaultUnderAnotherCauseIsAViolation() {
        assertViolates("not session-closed", check(KILL, change("heartbeat-timeout")));
        assertViolates("not controlled-shutdown", check(fault(FaultKind.TERMINATE, 1), change("session-closed")));
        assertViolates("not heartbeat-timeout", check(fault(FaultKind.FREEZE, 1), change("session-closed")));
    }

    @Test
    void aGapExcusesAnEntryOnlyIfEveryCopyWasDestroyed() {
        var withGap = new RecordedLeaders(List.of(), GAP, 0);
        List<TimedFault> disks = List.of(
                fault(FaultKind.EXCHANGE_DISK, 1),
                fault(FaultKind.EXCHANGE_DISK, 2),
                fault(FaultKind.SET_BACK_DISK, 3));

        assertEquals(new Verdict(Map.of(), 1, List.of()), LeaderHistoryCheck.check(SEEN, withGap, disks, 3));
        assertViolates("the history has", LeaderHistoryCheck.check(SEEN, withGap, disks.subList(0, 2), 3));
        assertViolates(
                "the history has",
                LeaderHistoryCheck.check(SEEN, new RecordedLeaders(List.of(), List.of(), 0), disks, 3));
    }

    private static TimedFault fault(FaultKind kind, int node) {
        return new TimedFault(kind, node, 100_000, 105_000, true);
    }

    private static Change change(String cause) {
        return new Change(0, 1, 1, 2, cause, 100_100);
    }

    private static Verdict check(TimedFault fault, Change... changes) {
        return LeaderHistoryCheck.check(SEEN, new RecordedLeaders(List.of(changes), List.of(), 0), List.of(fault), 3);
    }

    private static void assertViolates(String expected, Verdict verdict) {
        assertTrue(verdict.violations().toString().contains(expected), verdict::toString);
    }
}
