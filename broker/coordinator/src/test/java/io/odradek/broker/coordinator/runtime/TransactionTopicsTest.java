package io.odradek.broker.coordinator.runtime;

import static io.odradek.broker.coordinator.runtime.TransactionTopics.HORIZON_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TransactionTopicsTest {
    private static final long START_MS = 10 * HORIZON_MS;

    private final TransactionTopics topics = new TransactionTopics();

    @Test
    void aProducersTopicsAreKeptAcrossItsTransactions() {
        topics.onCommit(1, List.of("a"), START_MS);
        topics.onCommit(1, List.of("b"), START_MS + 400);
        assertEquals(
                new TransactionTopics.History(600, Map.of(1L, Map.of("a", 500L, "b", 100L))),
                topics.history(600, START_MS + 500));
        assertEquals(
                Map.of(1L, Map.of("b", 100L)),
                topics.history(499, START_MS + 500).agesMs());
    }

    @Test
    void aWindowBeyondTheHorizonIsIncomplete() {
        topics.onCommit(1, List.of("a"), START_MS);
        topics.onCommit(2, List.of("b"), START_MS + HORIZON_MS + 1);
        assertEquals(
                new TransactionTopics.History(HORIZON_MS, Map.of(2L, Map.of("b", 0L))),
                topics.history(2 * HORIZON_MS, START_MS + HORIZON_MS + 1));
    }

    @Test
    void tooManyProducersShortenTheCompleteHistory() {
        for (int producer = 0; producer < 10_005; producer++) {
            topics.onCommit(producer, List.of("a"), START_MS + producer);
        }
        TransactionTopics.History history = topics.history(HORIZON_MS, START_MS + 20_000);
        assertEquals(10_000, history.agesMs().size());
        assertEquals(20_000 - 4, history.completeMs());
    }
}
