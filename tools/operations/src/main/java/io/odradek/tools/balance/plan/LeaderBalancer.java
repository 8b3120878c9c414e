package io.odradek.tools.balance.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Balances partition leaders across brokers, which copies no data. If a broker with too many leaders shares no
 * partition with one that has too few, leadership is passed along the shortest chain of brokers between them.
 */
final class LeaderBalancer {
    private final AssignmentDraft draft;
    private final int[] counts;
    private final BitSet[] led;
    private final BitSet[] leadable;
    private final double mean;
    private final double slack;

    LeaderBalancer(AssignmentDraft draft, double tolerance) {
        this.draft = draft;
        counts = new int[draft.brokers.size()];
        led = Stream.generate(BitSet::new).limit(counts.length).toArray(BitSet[]::new);
        leadable = IntStream.range(0, counts.length).mapToObj(draft::leadable).toArray(BitSet[]::new);
        for (int p = 0; p < draft.partitions.size(); p++) {
            int leader = draft.leader(p);
            if (leader != AssignmentDraft.FENCED) {
                counts[leader]++;
                led[leader].set(p, !draft.isPinned(p));
            }
        }
        mean = Arrays.stream(draft.eligible).map(b -> counts[b]).average().orElse(0);
        slack = Math.max(1, mean * tolerance);
    }

    void balance() {
        if (draft.touched().isEmpty()
                && Arrays.stream(draft.eligible).allMatch(b -> Math.abs(counts[b] - mean) <= slack)) {
            return;
        }
        restorePreferred();
        boolean transferred = true;
        while (transferred && !draft.isFull()) {
            transferred = Arrays.stream(draft.eligible)
                    .boxed()
                    .sorted(Comparator.comparingInt(b -> -counts[b]))
                    .anyMatch(this::offload);
        }
    }

    /** The controller would eventually elect the preferred leaders, and undo a balance that relied on other leaders. */
    private void restorePreferred() {
        for (int from : draft.eligible) {
            for (int p : led[from].stream().toArray()) {
                int preferred = draft.replicas(p)[0];
                if (preferred != from && draft.brokers.get(preferred).acceptsReplicas() && !draft.isFull()) {
                    transfer(p, from, preferred);
                }
            }
        }
    }

    private boolean offload(int source) {
        List<Integer> unvisited = Arrays.stream(draft.eligible)
                .filter(b -> b != source)
                .boxed()
                .sorted(Comparator.comparingInt(b -> counts[b]))
                .collect(Collectors.toCollection(ArrayList::new));
        if (unvisited.isEmpty() || !helps(source, unvisited.getFirst())) {
            return false;
        }
        int[] predecessor = new int[counts.length];
        Queue<Integer> reached = new ArrayDeque<>(List.of(source));
        while (!reached.isEmpty()) {
            int from = reached.remove();
            for (var others = unvisited.iterator(); others.hasNext(); ) {
                int to = others.next();
                if (led[from].intersects(leadable[to])) {
                    predecessor[to] = from;
                    if (helps(source, to)) {
                        for (int at = to; at != source && !draft.isFull(); at = predecessor[at]) {
                            transfer(sharedPartition(predecessor[at], at), predecessor[at], at);
                        }
                        return true;
                    }
                    others.remove();
                    reached.add(to);
                }
            }
        }
        return false;
    }

    private boolean helps(int from, int to) {
        return counts[from] - counts[to] > 1 && (counts[from] > mean + slack / 2 || counts[to] < mean - slack / 2);
    }

    /**
     * Prefers a partition that moves anyway. The choice is scattered over all topics, so that no topic loses all its
     * leaders on this broker.
     */
    private int sharedPartition(int from, int to) {
        var both = (BitSet) led[from].clone();
        both.and(leadable[to]);
        if (both.intersects(draft.touched())) {
            both.and(draft.touched());
        }
        return both.nextSetBit(Math.floorMod(counts[from] * 0x9E3779B9, both.length()));
    }

    private void transfer(int partition, int from, int to) {
        draft.setLeader(partition, to);
        led[from].clear(partition);
        led[to].set(partition);
        counts[from]--;
        counts[to]++;
    }
}
