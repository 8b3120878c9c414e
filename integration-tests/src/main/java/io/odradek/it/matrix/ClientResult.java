package io.odradek.it.matrix;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What a client's run showed, column by column.
 *
 * <p>Thread-safe: every method is synchronized.
 */
final class ClientResult {
    /** The columns of the table that a run fills. */
    enum Column {
        PRODUCE,
        CONSUME,
        GROUP,
        FAILOVER,
        TRANSACTIONS,
        CROSS
    }

    private final MatrixClient client;
    private final Map<Column, List<String>> faults = new EnumMap<>(Column.class);
    private final List<String> incompleteSteps = new ArrayList<>();
    private boolean incomplete;
    private int attempt = 1;

    ClientResult(MatrixClient client) {
        this.client = client;
    }

    MatrixClient client() {
        return client;
    }

    /** The column was tried and, so far, is well. */
    synchronized void tried(Column column) {
        faults.computeIfAbsent(column, c -> new ArrayList<>());
    }

    synchronized void fault(Column column, String fault) {
        faults.computeIfAbsent(column, c -> new ArrayList<>()).add(fault);
    }

    /** It did not get through a step: its program ended, or kept us waiting. */
    synchronized void stepIncomplete(Column column, String fault) {
        fault(column, fault);
        incompleteSteps.add(fault);
        incomplete = true;
    }

    /**
     * Whether it may try once more: it did not get through, and broke no promise on the way. What
     * it showed so far is forgotten then, but not that it stumbled.
     */
    synchronized boolean startRetry() {
        int all = faults.values().stream().mapToInt(List::size).sum();
        if (!incomplete || attempt > 1 || all > incompleteSteps.size()) {
            return false;
        }
        faults.clear();
        incomplete = false;
        attempt++;
        return true;
    }

    /** 1, or 2 once it tried again. */
    synchronized int attempt() {
        return attempt;
    }

    /** What stood in its way, in this attempt or the first. */
    synchronized List<String> incompleteSteps() {
        return List.copyOf(incompleteSteps);
    }

    synchronized boolean wasTried(Column column) {
        return faults.containsKey(column);
    }

    synchronized boolean passed(Column column) {
        return wasTried(column) && faultsOf(column).isEmpty();
    }

    synchronized boolean allPassed() {
        return faults.values().stream().allMatch(List::isEmpty);
    }

    synchronized List<String> faultsOf(Column column) {
        return List.copyOf(faults.getOrDefault(column, List.of()));
    }
}
