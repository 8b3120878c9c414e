package io.odradek.tools.balance.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evens out leaderships, which copies nothing. Where a broker with too many shares no partition with one that has
 * too few, leaderships are handed along the shortest chain of brokers between them.
 */
final class LeaderSearch {
    private final Draft draft;
    private final int[] counts;
    private final BitSet[] led;
    private final double mean;
    private final double slack;

    LeaderSearch(Draft draft, double tolerance) {
        this.draft = draft;
        counts = new int[draft.brokers.size()];
        led = Stream.generate(BitSet::new).limit(counts.length).toArray(BitSet[]::new);
        for (int p = 0; p < draft.partitions.size(); p++) {
            int leader = draft.leader(p);
            if (leader != Draft.AWAY) {
                counts[leader]++;
                led[leader].set(p, !draft.isPinned(p));
            }
        }
        mean = Arrays.stream(draft.open).map(b -> counts[b]).average().orElse(0);
        slack = Math.max(1, mean * tolerance);
    }

    void even() {
        if (draft.touched().isEmpty() && Arrays.stream(draft.open).allMatch(b -> Math.abs(counts[b] - mean) <= slack)) {
            return;
        }
        restorePreferred();
        boolean handed = true;
        while (handed && !draft.isFull()) {
            handed = Arrays.stream(draft.open)
                    .boxed()
                    .sorted(Comparator.comparingInt(b -> -counts[b]))
                    .anyMatch(this::relieve);
        }
    }

    /** The controller would do so sooner or later, and spoil a balance that counted on other leaders. */
    private void restorePreferred() {
        for (int from : draft.open) {
            for (int p : led[from].stream().toArray()) {
                int preferred = draft.replicas(p)[0];
                if (preferred != from && draft.brokers.get(preferred).isOpen() && !draft.isFull()) {
                    hand(p, from, preferred);
                }
            }
        }
    }

    private boolean relieve(int source) {
        List<Integer> unseen = Arrays.stream(draft.open)
                .filter(b -> b != source)
                .boxed()
                .sorted(Comparator.comparingInt(b -> counts[b]))
                .collect(Collectors.toCollection(ArrayList::new));
        if (unseen.isEmpty() || !helps(source, unseen.getFirst())) {
            return false;
        }
        int[] giver = new int[counts.length];
        Queue<Integer> reached = new ArrayDeque<>(List.of(source));
        while (!reached.isEmpty()) {
            int from = reached.remove();
            for (var others = unseen.iterator(); others.hasNext(); ) {
                int to = others.next();
                if (led[from].intersects(draft.movable(to))) {
                    giver[to] = from;
                    if (helps(source, to)) {
                        for (int at = to; at != source && !draft.isFull(); at = giver[at]) {
                            hand(shared(giver[at], at), giver[at], at);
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

    /** One that moves anyway, if there is one; taken from all over, so that no topic loses all its leaders here. */
    private int shared(int from, int to) {
        var both = (BitSet) led[from].clone();
        both.and(draft.movable(to));
        if (both.intersects(draft.touched())) {
            both.and(draft.touched());
        }
        return both.nextSetBit(Math.floorMod(counts[from] * 0x9E3779B9, both.length()));
    }

    private void hand(int partition, int from, int to) {
        draft.lead(partition, to);
        led[from].clear(partition);
        led[to].set(partition);
        counts[from]--;
        counts[to]++;
    }
}
