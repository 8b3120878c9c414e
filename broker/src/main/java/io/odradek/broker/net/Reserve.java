package io.odradek.broker.net;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;

/**
 * Connections above {@code max.connections}, so that clients who
 * fill it never shut out brokers or the administrator who could change it. Thread-safe: one
 * lock guards the queues.
 *
 * <p>Each {@link Rank} has its own places, and where they are full the one that has held its place
 * for longest gives way: no number of strangers costs an administrator or a broker the place it
 * has.
 */
final class Reserve {
    /** What a connection's requests have shown of who it is. */
    enum Rank {
        STRANGER(256),
        ADMINISTRATOR(64),
        BROKER(1024);

        private final int places;

        Rank(int places) {
            this.places = places;
        }
    }

    private final Map<Rank, ArrayDeque<Guest>> guests = new EnumMap<>(Rank.class);

    Reserve() {
        for (Rank rank : Rank.values()) {
            guests.put(rank, new ArrayDeque<>());
        }
    }

    private ArrayDeque<Guest> of(Rank rank) {
        return java.util.Objects.requireNonNull(guests.get(rank));
    }

    /** Gives {@code guest} a place among {@code rank}, whatever that costs the oldest there. */
    void enter(Guest guest, Rank rank) {
        Guest oldest = null;
        synchronized (guests) {
            ArrayDeque<Guest> same = of(rank);
            if (same.size() >= rank.places) {
                oldest = same.poll();
            }
            same.add(guest);
        }
        if (oldest != null) {
            oldest.giveWay();
        }
    }

    /** False when {@code guest} had to give way before. */
    boolean leave(Guest guest, Rank rank) {
        synchronized (guests) {
            return of(rank).remove(guest);
        }
    }
}
