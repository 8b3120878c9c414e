package io.odradek.tools.mirror.compare;

import static io.odradek.tools.mirror.compare.HashOccurrenceIndex.NONE;

import java.util.ArrayList;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Pairs source records with equal target records, preserving the order of both logs. Where records repeat, the true
 * pairing may be a different one; that can change how a difference is classified, but a pair is always two equal
 * records.
 */
public final class RecordAlignment {
    /**
     * How many equal records are tried as the start of a log whose head was deleted, and how far each candidate is
     * followed.
     */
    private static final int MAX_CANDIDATES = 4096;

    final RecordDigests source;
    final RecordDigests target;
    final HashOccurrenceIndex inSource;
    final HashOccurrenceIndex inTarget;
    private final boolean timed;
    private final PagedLongArray partners;
    private long pairs;

    /**
     * @param timed whether timestamps are part of record equality
     */
    public RecordAlignment(RecordDigests source, RecordDigests target, boolean timed, PagedLongArray.Pages pages) {
        this.source = source;
        this.target = target;
        this.timed = timed;
        this.inSource = new HashOccurrenceIndex(source.size(), i -> source.identity(i, timed), pages);
        this.inTarget = new HashOccurrenceIndex(target.size(), j -> target.identity(j, timed), pages);
        this.partners = new PagedLongArray(pages);
        if (source.size() > 0 && target.size() > 0) {
            pairFrom(findStart());
        }
    }

    public long pairs() {
        return pairs;
    }

    public boolean timed() {
        return timed;
    }

    /**
     * Whether the source's first record has exactly one possible partner. If so, log suffixes pair as the whole logs
     * would.
     */
    public boolean isAnchored() {
        return timed && partner(0) != NONE && !inSource.hasDuplicate(0) && !inTarget.hasDuplicate(partner(0));
    }

    /** The offset of the last source record that the target has. */
    public OptionalLong lastCopied() {
        long index = pairedBefore(source.size());
        return index == NONE ? OptionalLong.empty() : OptionalLong.of(source.offset(index));
    }

    /** The index of the paired record in the target. */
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

    /** The first paired source index at or after {@code index}, or the source's size if there is none. */
    long pairedFrom(long index) {
        long from = index;
        while (from < source.size() && partner(from) == NONE) {
            from++;
        }
        return from;
    }

    /** The target index that follows the copies of all source records before {@code index}. */
    long indexAfterCopies(long index) {
        long last = pairedBefore(index);
        return last == NONE ? 0 : partner(last) + 1;
    }

    private record IndexPair(long i, long j) {}

    /** A log whose head was deleted may start among equal records; choose the start with the longest run of matches. */
    private IndexPair findStart() {
        var best = new IndexPair(0, 0);
        if (matchLength(best) == MAX_CANDIDATES) {
            return best;
        }
        var candidates = new ArrayList<IndexPair>();
        if (source.start() > 0) {
            all(inTarget, inSource.at(0)).forEach(j -> candidates.add(new IndexPair(0, j)));
        }
        if (target.start() > 0) {
            all(inSource, inTarget.at(0)).forEach(i -> candidates.add(new IndexPair(i, 0)));
        }
        for (IndexPair candidate : candidates) {
            best = matchLength(candidate) > matchLength(best) ? candidate : best;
        }
        return best;
    }

    private static LongStream all(HashOccurrenceIndex in, long hash) {
        return LongStream.iterate(in.first(hash), index -> index != NONE, in::nextEqual)
                .limit(MAX_CANDIDATES);
    }

    private int matchLength(IndexPair from) {
        long most = Math.min(MAX_CANDIDATES, Math.min(source.size() - from.i, target.size() - from.j));
        int run = 0;
        while (run < most && inSource.at(from.i + run) == inTarget.at(from.j + run)) {
            run++;
        }
        return run;
    }

    private void pairFrom(IndexPair start) {
        long i = start.i;
        long j = start.j;
        while (i < source.size() && j < target.size()) {
            if (inSource.at(i) == inTarget.at(j)) {
                partners.set(i++, ++j);
                pairs++;
                continue;
            }
            // Advance the side that has to skip fewer records until the two logs match again.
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
