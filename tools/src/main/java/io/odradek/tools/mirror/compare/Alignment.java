package io.odradek.tools.mirror.compare;

import static io.odradek.tools.mirror.compare.Occurrences.NONE;

import java.util.ArrayList;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Pairs records of the source with equal ones of the target, keeping the order of both. Where records repeat, another pairing
 * may be the true one; that can change what a difference is called, but a pair is always two equal records.
 */
public final class Alignment {
    /** How many equal records are tried as the place where a shortened log begins, and how far each is followed. */
    private static final int TRIES = 4096;

    final Marks source;
    final Marks target;
    final Occurrences inSource;
    final Occurrences inTarget;
    private final boolean timed;
    private final Longs partners;
    private long pairs;

    /**
     * @param timed whether equal records have equal timestamps
     */
    public Alignment(Marks source, Marks target, boolean timed, Longs.Pages pages) {
        this.source = source;
        this.target = target;
        this.timed = timed;
        this.inSource = new Occurrences(source.size(), i -> source.identity(i, timed), pages);
        this.inTarget = new Occurrences(target.size(), j -> target.identity(j, timed), pages);
        this.partners = new Longs(pages);
        if (source.size() > 0 && target.size() > 0) {
            pairFrom(beginning());
        }
    }

    public long pairs() {
        return pairs;
    }

    public boolean timed() {
        return timed;
    }

    /** Whether the source's first record has one possible partner: then ends of logs pair as the whole logs would. */
    public boolean isAnchored() {
        return timed && partner(0) != NONE && !inSource.hasTwin(0) && !inTarget.hasTwin(partner(0));
    }

    /** The offset of the source's last record that the target has. */
    public OptionalLong lastCopied() {
        long index = pairedBefore(source.size());
        return index == NONE ? OptionalLong.empty() : OptionalLong.of(source.offset(index));
    }

    /** The index in the target. */
    long partner(long index) {
        return partners.get(index) - 1;
    }

    long pairedBefore(long index) {
        long before = index - 1;
        while (before >= 0 && partner(before) == NONE) {
            before--;
        }
        return before;
    }

    /** The source's size if there is none. */
    long pairedFrom(long index) {
        long from = index;
        while (from < source.size() && partner(from) == NONE) {
            from++;
        }
        return from;
    }

    /** The target's index behind the copies of all records before the source's {@code index}. */
    long behindCopies(long index) {
        long last = pairedBefore(index);
        return last == NONE ? 0 : partner(last) + 1;
    }

    private record Place(long i, long j) {}

    /** A log that lost its head may begin amid equal records: the place from which most are equal is taken. */
    private Place beginning() {
        var best = new Place(0, 0);
        if (run(best) == TRIES) {
            return best;
        }
        var places = new ArrayList<Place>();
        if (source.start() > 0) {
            all(inTarget, inSource.at(0)).forEach(j -> places.add(new Place(0, j)));
        }
        if (target.start() > 0) {
            all(inSource, inTarget.at(0)).forEach(i -> places.add(new Place(i, 0)));
        }
        for (Place place : places) {
            best = run(place) > run(best) ? place : best;
        }
        return best;
    }

    private static LongStream all(Occurrences in, long hash) {
        return LongStream.iterate(in.first(hash), index -> index != NONE, in::follower)
                .limit(TRIES);
    }

    private int run(Place from) {
        long most = Math.min(TRIES, Math.min(source.size() - from.i, target.size() - from.j));
        int run = 0;
        while (run < most && inSource.at(from.i + run) == inTarget.at(from.j + run)) {
            run++;
        }
        return run;
    }

    private void pairFrom(Place beginning) {
        long i = beginning.i;
        long j = beginning.j;
        while (i < source.size() && j < target.size()) {
            if (inSource.at(i) == inTarget.at(j)) {
                partners.set(i++, ++j);
                pairs++;
                continue;
            }
            // The side gives way on which fewer records are passed over until the two agree again.
            long aheadInSource = inSource.next(inTarget.at(j), i);
            long aheadInTarget = inTarget.next(inSource.at(i), j);
            if (aheadInTarget == NONE || (aheadInSource != NONE && aheadInSource - i < aheadInTarget - j)) {
                i++;
            } else {
                j++;
            }
        }
    }
}
