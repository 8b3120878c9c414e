package io.odradek.it.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.history.Anomaly.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests where a partition's new owner may start, after acknowledged and unacknowledged commits. */
final class GroupOffsetCheckTest {
    private final HistoryBuilder history = new HistoryBuilder();
    private final GroupHistory group = history.group();

    @Test
    void aNewOwnerBeginsWhereTheLastOneCommitted() {
        commit(10, 1, 2, true);
        commit(20, 3, 4, true);
        begin(5, 20);
        assertEquals(List.of(), history.anomalies());
    }

    @Test
    void withoutACommitItBeginsAtTheBeginning() {
        begin(5, 0);
        assertEquals(List.of(), history.anomalies());
    }

    @Test
    void startingBeforeTheCommitIsALostCommit() {
        commit(10, 1, 2, true);
        commit(20, 3, 4, true);
        begin(5, 10);
        assertEquals(List.of(Kind.LOST_COMMIT), history.kinds());
    }

    @Test
    void beginningPastEveryCommitSkips() {
        commit(10, 1, 2, true);
        begin(5, 11);
        assertEquals(List.of(Kind.GROUP_SKIP), history.kinds());
    }

    @Test
    void commitWithoutAResponseMayOrMayNotTakeEffect() {
        commit(10, 1, 2, true);
        commit(20, 3, 100, false);
        begin(5, 10);
        begin(6, 20);
        assertEquals(List.of(), history.anomalies());
    }

    @Test
    void eitherOfTwoConcurrentCommitsMayWin() {
        commit(20, 1, 4, true);
        commit(10, 2, 3, true);
        begin(5, 10);
        begin(6, 20);
        assertEquals(List.of(), history.anomalies());
    }

    @Test
    void aCommitAfterTheOwnersBeginningDoesNotCount() {
        commit(10, 1, 2, true);
        commit(20, 6, 7, true);
        begin(5, 10);
        assertEquals(List.of(), history.anomalies());
    }

    private void commit(long offset, long start, long done, boolean acknowledged) {
        group.add(new GroupHistory.Commit("m", HistoryBuilder.P, offset, start, done, acknowledged));
    }

    private void begin(long ownedNanos, long offset) {
        group.add(new GroupHistory.Start("m", HistoryBuilder.P, ownedNanos, offset));
    }
}
