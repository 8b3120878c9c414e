package io.odradek.sim.mixed.model;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the runs in which two features met, meaning that both had an effect on the same partition of one topic id
 * within 3 s.
 */
public final class FeatureCoverage {
    static final long WINDOW_MS = 3_000;

    /** State that refers to a topic at the moment of its deletion. */
    enum TopicState {
        COMMITTED_OFFSETS,
        PENDING_OFFSETS,
        OPEN_TRANSACTION,
        SHARE_STATE,
        REASSIGNMENT,
        FETCH_SESSION,
        ACL,
        CHANGED_CONFIG
    }

    private record Pair(Feature first, Feature second) {
        static Pair of(Feature a, Feature b) {
            return a.compareTo(b) < 0 ? new Pair(a, b) : new Pair(b, a);
        }

        @Override
        public String toString() {
            return first + " + " + second;
        }
    }

    private final Map<Pair, Integer> pairs = new HashMap<>();
    private final Map<TopicState, Integer> deletions = new EnumMap<>(TopicState.class);

    void met(Feature a, Feature b) {
        pairs.putIfAbsent(Pair.of(a, b), 1);
    }

    void deletedWith(TopicState state) {
        deletions.putIfAbsent(state, 1);
    }

    /** Adds the counts of other runs. */
    public void add(FeatureCoverage other) {
        other.pairs.forEach((pair, runs) -> pairs.merge(pair, runs, Integer::sum));
        other.deletions.forEach((state, runs) -> deletions.merge(state, runs, Integer::sum));
    }

    /** The pairs that never met, and the kinds of state with which no topic was deleted. */
    public List<String> missing() {
        List<String> missing = new ArrayList<>();
        for (Feature a : Feature.values()) {
            for (Feature b : Feature.values()) {
                if (a.compareTo(b) < 0 && !pairs.containsKey(new Pair(a, b))) {
                    missing.add(new Pair(a, b).toString());
                }
            }
        }
        for (TopicState state : TopicState.values()) {
            if (!deletions.containsKey(state)) {
                missing.add("topic deletion with " + state);
            }
        }
        return missing;
    }

    /** A triangular table; the name at the end of a row also heads the column below it. */
    @Override
    public String toString() {
        if (pairs.isEmpty()) {
            return "No mixed workload ran.";
        }
        StringBuilder text = new StringBuilder("Runs in which two features met:\n");
        for (Feature row : Feature.values()) {
            for (Feature column : Feature.values()) {
                if (column.compareTo(row) < 0) {
                    text.append("%5d".formatted(pairs.getOrDefault(new Pair(column, row), 0)));
                }
            }
            text.append("   ").append(row).append('\n');
        }
        return text + "Runs that deleted a topic with: " + deletions + "\nNever met: " + missing();
    }
}
