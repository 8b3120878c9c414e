package io.odradek.it.chaos.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What will be broken, in what order and for how long; the same for the same seed and kinds. Which
 * node it hits is drawn from a fault's own seed when the time has come, from the nodes that fit.
 * Pure.
 */
public record FaultPlan(List<Round> rounds) {
    /** Of ten rounds, how many break two things at once. */
    private static final int OVERLAPS_PER_TEN = 3;

    /** Of ten rounds, after how many the cluster is left in peace until it is whole. */
    private static final int RECOVERIES_PER_TEN = 6;

    private static final int LONGEST_REST_MS = 2_000;

    /**
     * @param afterMs when it begins, from the beginning of its round
     * @param seed decides all that is not decided yet
     */
    public record PlannedFault(FaultKind kind, long afterMs, long holdMs, long seed) {}

    /**
     * Faults that overlap.
     *
     * @param awaitRecovery whether the cluster is whole again before the next round
     * @param restMs until the next round, at least
     */
    public record Round(List<PlannedFault> faults, boolean awaitRecovery, long restMs) {}

    public static FaultPlan draw(long seed, Set<FaultKind> kinds, int rounds) {
        var random = new Random(seed);
        var deck = new Deck(kinds, random);
        var all = new ArrayList<Round>();
        for (int i = 0; i < rounds; i++) {
            var faults = new ArrayList<PlannedFault>();
            FaultKind first = deck.next();
            faults.add(planned(first, 0, random));
            boolean second = random.nextInt(10) < OVERLAPS_PER_TEN;
            long after = random.nextLong(faults.getFirst().holdMs() + 500);
            if (second && !first.isExclusive()) {
                FaultKind other = deck.next();
                if (other.isExclusive()) {
                    deck.putBack(other);
                } else {
                    faults.add(planned(other, after, random));
                }
            }
            boolean awaitRecovery = random.nextInt(10) < RECOVERIES_PER_TEN;
            all.add(new Round(List.copyOf(faults), awaitRecovery, random.nextInt(LONGEST_REST_MS)));
        }
        return new FaultPlan(List.copyOf(all));
    }

    /** One fault at a time, each held for {@code holdMs} in a cluster that was whole before. Every kind comes up once per cycle. */
    public static FaultPlan longRunning(long seed, Set<FaultKind> kinds, int rounds, long holdMs) {
        var random = new Random(seed);
        var order = new ArrayList<>(EnumSet.copyOf(kinds));
        Collections.shuffle(order, random);
        var all = new ArrayList<Round>();
        for (int i = 0; i < rounds; i++) {
            all.add(new Round(
                    List.of(new PlannedFault(order.get(i % order.size()), 0, holdMs, random.nextLong())),
                    true,
                    LONGEST_REST_MS));
        }
        return new FaultPlan(List.copyOf(all));
    }

    private static PlannedFault planned(FaultKind kind, long after, Random random) {
        long hold = random.nextInt(kind.shortestMs(), kind.longestMs() + 1);
        return new PlannedFault(kind, after, hold, random.nextLong());
    }

    /** Every kind comes up, as often as its weight, before any comes up again. */
    private static final class Deck {
        private final Set<FaultKind> kinds;
        private final Random random;
        private final List<FaultKind> cards = new ArrayList<>();

        Deck(Set<FaultKind> kinds, Random random) {
            this.kinds = EnumSet.copyOf(kinds);
            this.random = random;
        }

        FaultKind next() {
            if (cards.isEmpty()) {
                kinds.stream()
                        .flatMap(k -> Stream.generate(() -> k).limit(k.weight()))
                        .forEach(cards::add);
            }
            return cards.remove(random.nextInt(cards.size()));
        }

        void putBack(FaultKind card) {
            cards.add(card);
        }
    }
}
