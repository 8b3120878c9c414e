package io.odradek.it.chaos.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The schedule of a chaos run: which faults, in what order and for how long. The same seed and kinds give the same
 * plan. A fault's target is drawn from its own seed at injection time, among the suitable nodes. Pure.
 */
public record FaultPlan(List<Round> rounds) {
    /** How many of ten rounds have two overlapping faults. */
    private static final int OVERLAPS_PER_TEN = 3;

    /** How many of ten rounds are followed by a wait until the cluster is healthy. */
    private static final int RECOVERIES_PER_TEN = 6;

    private static final int LONGEST_REST_MS = 2_000;

    /**
     * @param afterMs the start time, relative to the start of its round
     * @param seed determines the remaining random choices, such as the target
     */
    public record PlannedFault(FaultKind kind, long afterMs, long holdMs, long seed) {}

    /**
     * A group of overlapping faults.
     *
     * @param awaitRecovery whether to wait for a healthy cluster before the next round
     * @param restMs the minimum pause before the next round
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

    /**
     * One fault at a time, each injected into a healthy cluster and held for {@code holdMs}. Every kind occurs once per
     * cycle.
     */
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

    /** Draws without replacement: every kind occurs as often as its weight before the deck is refilled. */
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
