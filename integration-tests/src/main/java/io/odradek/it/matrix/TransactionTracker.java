package io.odradek.it.matrix;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Tracks the outcomes of one client's transactions, which run in sequence and each write to several partitions.
 *
 * <p>Thread-safe: every method is synchronized.
 */
final class TransactionTracker {
    static final int RECORDS = 6;

    /** Every third transaction is aborted on purpose. */
    private static final int ABORT_EVERY = 3;

    private final String prefix;
    private final List<Outcome> ends = new ArrayList<>();
    private final Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);

    /** The outcome as the client program reports it. */
    enum Outcome {
        OPEN,
        COMMITTED,
        ABORTED,
        /** The client does not know whether the commit succeeded. */
        UNKNOWN
    }

    /**
     * @param prefix the prefix of every value
     */
    TransactionTracker(String prefix) {
        this.prefix = prefix;
    }

    /** The input lines that make the program write and end the next transaction. */
    synchronized List<String> next() {
        int number = ends.size();
        ends.add(Outcome.OPEN);
        var lines = new ArrayList<String>();
        for (int i = 0; i < RECORDS; i++) {
            lines.add("lane-%d %s/%d/%d".formatted(i, prefix, number, i));
        }
        lines.add((number % ABORT_EVERY == ABORT_EVERY - 1 ? "abort " : "commit ") + number);
        return lines;
    }

    /** Processes a line of the program's output. */
    synchronized void onOutput(String line) {
        String[] parts = line.split(" ", 2);
        for (Outcome outcome : Outcome.values()) {
            if (parts.length == 2 && parts[0].equals(outcome.name().toLowerCase(Locale.ROOT))) {
                ends.set(Integer.parseInt(parts[1]), outcome);
                counts.merge(outcome, 1, Integer::sum);
                notifyAll();
            }
        }
    }

    /** Waits until every transaction so far has ended. */
    synchronized void awaitEnds() throws InterruptedException {
        while (ends.contains(Outcome.OPEN)) {
            wait();
        }
    }

    synchronized int count(Outcome outcome) {
        return counts.getOrDefault(outcome, 0);
    }

    /**
     * Returns the violations: a committed transaction that is not present completely, once and in order; an aborted one
     * that is present; or any that is partly present.
     *
     * @param committed what a read_committed consumer sees, by partition
     */
    synchronized List<String> faults(List<List<String>> committed) {
        var faults = new ArrayList<String>();
        var found = new HashMap<Integer, List<Integer>>();
        for (List<String> partition : committed) {
            int last = -1;
            for (String value : partition) {
                String[] parts = value.split("/");
                if (parts.length != 3 || !parts[0].equals(prefix)) {
                    faults.add("an unexpected record: " + value);
                    continue;
                }
                int number = Integer.parseInt(parts[1]);
                if (number < last) {
                    faults.add(value + " appears after transaction " + last);
                }
                last = number;
                found.computeIfAbsent(number, _ -> new ArrayList<>()).add(Integer.valueOf(parts[2]));
            }
        }
        for (int number = 0; number < ends.size(); number++) {
            List<Integer> records = found.getOrDefault(number, List.of());
            boolean complete =
                    records.size() == RECORDS && records.stream().distinct().count() == RECORDS;
            boolean valid = switch (ends.get(number)) {
                case COMMITTED -> complete;
                case ABORTED -> records.isEmpty();
                case OPEN, UNKNOWN -> complete || records.isEmpty();
            };
            if (!valid) {
                faults.add("transaction %d, %s, has the records %s"
                        .formatted(number, ends.get(number).name().toLowerCase(Locale.ROOT), records));
            }
        }
        return faults;
    }
}
