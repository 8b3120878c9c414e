package io.odradek.broker.schemas.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.schemas.SchemaLogException;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LogContinuityTest {
    private static final UUID TOPIC = new UUID(1, 1);
    private static final UUID OTHER = new UUID(2, 2);
    private static final long RETENTION_MS = 1000;

    private final LogContinuity continuity = new LogContinuity();

    private void fetched(long end, boolean reachedEnd, long sentMs, long nowMs) {
        continuity.onFetched(TOPIC, new LogPosition(end, 3), reachedEnd, sentMs, nowMs, RETENTION_MS);
    }

    @Test
    void onlyAnEmptyTopicMayBeReplaced() {
        continuity.onCommittedEnd(OTHER, 0, 0);
        continuity.onCommitted(TOPIC, 1);
        assertThrows(SchemaLogException.class, () -> continuity.checkTopic(OTHER));
        assertThrows(SchemaLogException.class, () -> continuity.checkTopic(TOPIC));
    }

    @Test
    void endIsComparedWithWhatWasKnownWhenItWasRequested() {
        continuity.onCommitted(TOPIC, 6);
        continuity.onCommittedEnd(TOPIC, 5, 5);
        assertThrows(SchemaLogException.class, () -> continuity.onCommittedEnd(TOPIC, 5, continuity.knownEnd()));
    }

    @Test
    void ownAppendsAreFetchedAndALostChunkIsFetchedAgain() {
        fetched(5, true, 0, 0);
        assertEquals(new LogPosition(5, 3), continuity.fetchPosition(7));
        assertEquals(LogPosition.at(2), continuity.fetchPosition(2));
    }

    @Test
    void nodeThatWasBehindForLongerThanTombstonesLastMustReload() {
        fetched(5, false, 50_000, 50_000);
        fetched(9, true, 50_900, 50_900);
        fetched(10, false, 51_800, 51_800);
        assertThrows(SchemaLogException.class, () -> fetched(11, true, 52_000, 52_000));
        assertTrue(continuity.broken().isDone());
    }

    @Test
    void longPauseIsHarmlessIfNothingWasWritten() {
        fetched(5, true, 0, 0);
        fetched(5, true, 90_000, 90_000);
        fetched(6, true, 90_100, 90_100);
        assertFalse(continuity.broken().isDone());
    }
}
