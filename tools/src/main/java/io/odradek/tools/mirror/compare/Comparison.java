package io.odradek.tools.mirror.compare;

import static io.odradek.tools.mirror.compare.Occurrences.NONE;

import io.odradek.tools.mirror.compare.Marks.Field;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Accounts for every record that an {@link Alignment} left without a partner. Compaction and retention explain such a record
 * only if the other log has an unused offset at that place, where it can have been.
 */
public final class Comparison {
    private final Alignment alignment;
    private final Terms terms;
    private final long expiredBefore;
    private final long behindCopies;
    private final Rest source;
    private final Rest target;
    private final Map<Kind, Tally> tallies = new EnumMap<>(Kind.class);

    /** One side's records between two pairs, before the first, or behind the last. */
    private static final class Rest {
        final Marks marks;
        final Occurrences keys;
        long at;
        long to;
        long deletedOffsets;
        long unusedOffsets;

        Rest(Marks marks, Longs.Pages pages) {
            this.marks = marks;
            this.keys = new Occurrences(marks.size(), i -> marks.get(i, Field.KEY), pages);
        }

        void span(long from, long to) {
            this.at = from;
            this.to = to;
            deletedOffsets = from == 0 ? marks.start() : 0;
            unusedOffsets = marks.offset(to) - (from == 0 ? 0 : marks.offset(from - 1) + 1) - (to - from);
        }

        boolean hasMore() {
            return at < to;
        }

        long get(Field field) {
            return marks.get(at, field);
        }
    }

    private record Tally(long count, long sourceOffset, long targetOffset, String detail) {}

    public Comparison(Alignment alignment, Terms terms, long nowMs, Longs.Pages pages) {
        this.alignment = alignment;
        this.terms = terms;
        this.expiredBefore = nowMs - terms.keptMs();
        this.source = new Rest(alignment.source, pages);
        this.target = new Rest(alignment.target, pages);
        this.behindCopies = alignment.behindCopies(source.marks.size());
        long i = -1;
        long j = -1;
        while (i < source.marks.size()) {
            source.span(i + 1, alignment.pairedFrom(i + 1));
            target.span(j + 1, isLast() ? target.marks.size() : alignment.partner(source.to));
            account();
            i = source.to;
            j = target.to;
            if (terms.sameOffsets() && !isLast() && source.get(Field.OFFSET) != target.get(Field.OFFSET)) {
                count(Kind.OFFSETS);
            }
        }
    }

    public Alignment alignment() {
        return alignment;
    }

    Terms terms() {
        return terms;
    }

    public long countOf(Kind kind) {
        Tally tally = tallies.get(kind);
        return tally == null ? 0 : tally.count;
    }

    /** One for each kind, with its first record. */
    public List<Finding> findings(String subject) {
        var findings = new ArrayList<Finding>();
        tallies.forEach((kind, tally) -> findings.add(new Finding(
                kind,
                subject,
                tally.count,
                tally.sourceOffset,
                tally.targetOffset,
                "%s %s; the first at source offset %d, target offset %d%s"
                        .formatted(
                                Finding.number(tally.count, "record"),
                                kind.ofRecords(),
                                tally.sourceOffset,
                                tally.targetOffset,
                                tally.detail))));
        return findings;
    }

    /** How many of the source's records were there to be compared. */
    public long sourceCount() {
        return Math.max(source.marks.indexAt(terms.due()), alignment.pairedBefore(source.marks.size()) + 1);
    }

    private boolean isLast() {
        return source.to == source.marks.size();
    }

    private void account() {
        // A mirror that repeats records and has not come to their end leaves an old one as the last word.
        boolean amidRepeats = isLast()
                && target.at > 0
                && target.hasMore()
                && alignment.inSource.first(alignment.inTarget.at(target.to - 1)) != NONE
                && alignment.inTarget.at(target.to - 1) != alignment.inTarget.at(target.at - 1);
        while (source.hasMore() || target.hasMore()) {
            if (source.hasMore() && explainsSource()) {
                source.at++;
            } else if (target.hasMore() && explainsTarget(amidRepeats)) {
                target.at++;
            } else if (source.hasMore() && target.hasMore()) {
                count(Kind.CHANGED);
                source.at++;
                target.at++;
            } else if (source.hasMore()) {
                boolean superseded = terms.compacted() && source.keys.follower(source.at) != NONE;
                count(isLast() ? Kind.BEHIND : superseded ? Kind.SUPERSEDED : Kind.MISSING);
                source.at++;
            } else {
                count(isLast() ? Kind.APPENDED : Kind.EXTRA);
                target.at++;
            }
        }
    }

    private boolean explainsSource() {
        boolean elsewhere = alignment.inTarget.first(alignment.inSource.at(source.at)) != NONE;
        if (elsewhere && !alignment.inSource.hasTwin(source.at)) {
            count(Kind.REORDERED);
        } else if (isLast() && source.get(Field.OFFSET) >= terms.due()) {
            return true;
        } else if (target.deletedOffsets > 0 && source.get(Field.TIMESTAMP) < expiredBefore) {
            target.deletedOffsets--;
            count(Kind.EXPIRED);
        } else if (isCompactedAway(source, target)) {
            target.unusedOffsets--;
            count(Kind.COMPACTED);
        } else if (elsewhere && !isLast()) {
            count(Kind.SOURCE_DUPLICATES);
        } else {
            return false;
        }
        return true;
    }

    private boolean explainsTarget(boolean amidRepeats) {
        long identity = alignment.inTarget.at(target.at);
        long original = alignment.inSource.first(identity);
        boolean repeats = alignment.inTarget.first(identity) < target.at;
        if (source.deletedOffsets > 0) {
            source.deletedOffsets -= repeats ? 0 : 1;
            count(Kind.OLDER);
        } else if (original != NONE && repeats) {
            count(amidRepeats ? Kind.REORDERED : Kind.DUPLICATES);
        } else if (isCompactedAway(target, source)) {
            source.unusedOffsets--;
            count(Kind.COMPACTED);
        } else if (original == NONE) {
            return false;
        } else if (alignment.partner(original) != NONE || alignment.inSource.hasTwin(original)) {
            // Any other original is counted on its own side.
            count(Kind.REORDERED);
        }
        return true;
    }

    private boolean isCompactedAway(Rest side, Rest other) {
        return terms.compacted() && other.unusedOffsets > 0 && isSuperseded(side, other);
    }

    /** Whether the key ends with the same value without this record. */
    private boolean isSuperseded(Rest side, Rest other) {
        long key = side.get(Field.KEY);
        // The source may have compacted by a record that is not copied yet, the target by one that a switched producer
        // wrote.
        long later = other.equals(source) ? source.at : behindCopies;
        return side.keys.follower(side.at) != NONE
                || other.keys.next(key, later) != NONE
                || (side.get(Field.VALUE) == Marks.NULL && other.keys.first(key) == NONE);
    }

    private void count(Kind kind) {
        tallies.compute(
                kind,
                (_, was) -> was == null
                        ? new Tally(
                                1,
                                source.marks.offset(source.at),
                                target.marks.offset(target.at),
                                kind == Kind.CHANGED ? changes() : "")
                        : new Tally(was.count + 1, was.sourceOffset, was.targetOffset, was.detail));
    }

    private String changes() {
        return EnumSet.range(Field.KEY, alignment.timed() ? Field.TIMESTAMP : Field.HEADERS).stream()
                .filter(field -> source.get(field) != target.get(field))
                .map(field -> field.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" and ", ", in its ", ""));
    }
}
