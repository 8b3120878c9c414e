package io.odradek.it.history;

import java.util.List;

/** Runs all anomaly checks on a history. */
public final class HistoryChecker {
    private static final List<AnomalyCheck> CHECKS = List.of(
            new LostWriteCheck(),
            new DuplicateCheck(),
            new ReorderingCheck(),
            new InconsistentOffsetCheck(),
            new PollOrderCheck(),
            new SendOrderCheck(),
            new IsolationCheck(),
            new TornTransactionCheck(),
            new ExactlyOnceCheck(),
            new PhantomCheck(),
            new GroupOffsetCheck());

    private HistoryChecker() {}

    /** Counts the duplicates that producers caused themselves; see {@link ProducerEpochBump}. */
    public static long countProducerDuplicates(History history) {
        return DuplicateCheck.all(history, Observations.of(history)).stream()
                .filter(a -> ProducerEpochBump.explainsDuplicate(
                        history, a.records().getLast().value()))
                .count();
    }

    /** Returns every anomaly in the history; none if all guarantees held. */
    public static List<Anomaly> check(History history) {
        Observations observations = Observations.of(history);
        return CHECKS.stream()
                .flatMap(c -> c.find(history, observations).stream())
                .toList();
    }
}
