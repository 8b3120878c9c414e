package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.state.PartitionView;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Summarizes the state of one topic's partitions, and detects a hot partition. Pure. */
record TopicRules(ClusterFacts facts) {
    /** Producers without keys stick to one partition per batch, so a few batches prove nothing. */
    private static final long MIN_HOT_BYTES = 256L << 10;

    List<Finding> findings() {
        List<PartitionView> all = facts.partitions();
        long written = all.stream().mapToLong(one -> facts.written(one.id())).sum();
        PartitionView busiest = Collections.max(all, Comparator.comparingLong(one -> facts.written(one.id())));
        String state = all.size() == 1
                ? "%s has %s, replicas %s and the ISR %s."
                        .formatted(
                                busiest,
                                busiest.hasLeader() ? "leader " + busiest.leader() : "no leader",
                                busiest.replicas(),
                                busiest.isr())
                : "Partitions: %d; with a leader: %d; with all replicas in sync: %d."
                        .formatted(
                                all.size(),
                                facts.where(PartitionView::hasLeader).size(),
                                facts.where(one -> one.outOfSync().isEmpty()).size());
        if (facts.after().ends().size() < all.size()) {
            return List.of(Finding.ok("topic-state", state));
        }
        String window = FindingFormat.time(facts.windowMs());
        Finding summary = Finding.ok(
                "topic-state",
                "%s Written in %s: %s.".formatted(state, window, FindingFormat.count(written, "record")));
        long grown = facts.after().size(busiest.leader(), busiest.id())
                - facts.before().size(busiest.leader(), busiest.id());
        long percent = facts.written(busiest.id()) * 100 / Math.max(1, written);
        if (all.size() < 3 || grown < MIN_HOT_BYTES || percent < 80) {
            return List.of(summary);
        }
        return List.of(
                summary,
                Finding.warning(
                        "hot-partition",
                        "%s took %d %% of the topic's records in %s, so broker %d and one consumer of each group do nearly all the work. Probably most records have the same key."
                                .formatted(busiest, percent, window, busiest.leader()),
                        "Use keys that distribute evenly; more partitions do not help a single key."));
    }
}
