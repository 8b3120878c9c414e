package io.odradek.it.matrix;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The result of one client, for each column of the table.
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

    /** Marks the column as tested, so far without a failure. */
    synchronized void tried(Column column) {
        faults.computeIfAbsent(column, c -> new ArrayList<>());
    }

    synchronized void fault(Column column, String fault) {
        faults.computeIfAbsent(column, c -> new ArrayList<>()).add(fault);
    }

    /** Records that the client did not complete a step: its program exited or timed out. */
    synchronized void stepIncomplete(Column column, String fault) {
        fault(column, fault);
        incompleteSteps.add(fault);
        incomplete = true;
    }

    /**
     * Starts a second attempt if the client failed to complete a step but violated no guarantee, and returns whether it
     * did. The results so far are cleared, except for the list of incomplete steps.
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

    /** 1, or 2 after a retry. */
    synchronized int attempt() {
        return attempt;
    }

    /** The steps that the client did not complete, in either attempt. */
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
