package io.odradek.tools.mirror.compare;

import static io.odradek.tools.mirror.compare.HashOccurrenceIndex.NONE;

import io.odradek.tools.mirror.compare.RecordDigests.Field;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Classifies every record that an {@link RecordAlignment} left unpaired. Compaction or retention explains such a record
 * only if the other log has an unused offset at that position, where the record could have been.
 */
public final class PartitionComparison {
    private final RecordAlignment alignment;
    private final ComparisonCriteria criteria;
    private final long expiredBefore;
    private final long indexAfterCopies;
    private final Unpaired source;
    private final Unpaired target;
    private final Map<FindingKind, Tally> tallies = new EnumMap<>(FindingKind.class);

    /** One side's unpaired records: between two pairs, before the first, or after the last. */
    private static final class Unpaired {
        final RecordDigests digests;
        final HashOccurrenceIndex keys;
        long at;
        long to;
        long deletedOffsets;
        long unusedOffsets;

        Unpaired(RecordDigests digests, PagedLongArray.Pages pages) {
            this.digests = digests;
            this.keys = new HashOccurrenceIndex(digests.size(), i -> digests.get(i, Field.KEY), pages);
        }

        void span(long from, long to) {
            this.at = from;
            this.to = to;
            deletedOffsets = from == 0 ? digests.start() : 0;
            unusedOffsets = digests.offset(to) - (from == 0 ? 0 : digests.offset(from - 1) + 1) - (to - from);
        }

        boolean hasMore() {
            return at < to;
        }

        long get(Field field) {
            return digests.get(at, field);
        }
    }

    private record Tally(long count, long sourceOffset, long targetOffset, String detail) {}

    public PartitionComparison(
            RecordAlignment alignment, ComparisonCriteria criteria, long nowMs, PagedLongArray.Pages pages) {
        this.alignment = alignment;
        this.criteria = criteria;
        this.expiredBefore = nowMs - criteria.retentionMs();
        this.source = new Unpaired(alignment.source, pages);
        this.target = new Unpaired(alignment.target, pages);
        this.indexAfterCopies = alignment.indexAfterCopies(source.digests.size());
        long i = -1;
        long j = -1;
        while (i < source.digests.size()) {
            source.span(i + 1, alignment.pairedFrom(i + 1));
            target.span(j + 1, isLast() ? target.digests.size() : alignment.partner(source.to));
            classify();
            i = source.to;
            j = target.to;
            if (criteria.sameOffsets() && !isLast() && source.get(Field.OFFSET) != target.get(Field.OFFSET)) {
                count(FindingKind.OFFSETS);
            }
        }
    }

    public RecordAlignment alignment() {
        return alignment;
    }

    ComparisonCriteria criteria() {
        return criteria;
    }

    public long countOf(FindingKind kind) {
        Tally tally = tallies.get(kind);
        return tally == null ? 0 : tally.count;
    }

    /** Returns one finding per kind, with the offsets of its first record. */
    public List<MirrorFinding> findings(String subject) {
        var findings = new ArrayList<MirrorFinding>();
        tallies.forEach((kind, tally) -> findings.add(new MirrorFinding(
                kind,
                subject,
                tally.count,
                tally.sourceOffset,
                tally.targetOffset,
                "%s %s; the first at source offset %d, target offset %d%s"
                        .formatted(
                                MirrorFinding.number(tally.count, "record"),
                                kind.description(),
                                tally.sourceOffset,
                                tally.targetOffset,
                                tally.detail))));
        return findings;
    }

    /** The number of source records that were due for comparison. */
    public long sourceCount() {
        return Math.max(
                source.digests.indexAt(criteria.requiredEnd()), alignment.pairedBefore(source.digests.size()) + 1);
    }

    private boolean isLast() {
        return source.to == source.digests.size();
    }

    private void classify() {
        // A mirror that is re-sending records and has not finished leaves a stale record at the end of the log.
        boolean duringRepeat = isLast()
                && target.at > 0
                && target.hasMore()
                && alignment.inSource.first(alignment.inTarget.at(target.to - 1)) != NONE
                && alignment.inTarget.at(target.to - 1) != alignment.inTarget.at(target.at - 1);
        while (source.hasMore() || target.hasMore()) {
            if (source.hasMore() && explainsSource()) {
                source.at++;
            } else if (target.hasMore() && explainsTarget(duringRepeat)) {
                target.at++;
            } else if (source.hasMore() && target.hasMore()) {
                count(FindingKind.CHANGED);
                source.at++;
                target.at++;
            } else if (source.hasMore()) {
                boolean superseded = criteria.compacted() && source.keys.nextEqual(source.at) != NONE;
                count(isLast() ? FindingKind.BEHIND : superseded ? FindingKind.SUPERSEDED : FindingKind.MISSING);
                source.at++;
            } else {
                count(isLast() ? FindingKind.APPENDED : FindingKind.EXTRA);
                target.at++;
            }
        }
    }

    private boolean explainsSource() {
        boolean elsewhere = alignment.inTarget.first(alignment.inSource.at(source.at)) != NONE;
        if (elsewhere && !alignment.inSource.hasDuplicate(source.at)) {
            count(FindingKind.REORDERED);
        } else if (isLast() && source.get(Field.OFFSET) >= criteria.requiredEnd()) {
            return true;
        } else if (target.deletedOffsets > 0 && source.get(Field.TIMESTAMP) < expiredBefore) {
            target.deletedOffsets--;
            count(FindingKind.EXPIRED);
        } else if (isCompactedAway(source, target)) {
            target.unusedOffsets--;
            count(FindingKind.COMPACTED);
        } else if (elsewhere && !isLast()) {
            count(FindingKind.SOURCE_DUPLICATES);
        } else {
            return false;
        }
        return true;
    }

    private boolean explainsTarget(boolean duringRepeat) {
        long identity = alignment.inTarget.at(target.at);
        long original = alignment.inSource.first(identity);
        boolean repeats = alignment.inTarget.first(identity) < target.at;
        if (source.deletedOffsets > 0) {
            source.deletedOffsets -= repeats ? 0 : 1;
            count(FindingKind.OLDER);
        } else if (original != NONE && repeats) {
            count(duringRepeat ? FindingKind.REORDERED : FindingKind.DUPLICATES);
        } else if (isCompactedAway(target, source)) {
            source.unusedOffsets--;
            count(FindingKind.COMPACTED);
        } else if (original == NONE) {
            return false;
        } else if (alignment.partner(original) != NONE || alignment.inSource.hasDuplicate(original)) {
            // Any other original is counted on the source side.
            count(FindingKind.REORDERED);
        }
        return true;
    }

    private boolean isCompactedAway(Unpaired side, Unpaired other) {
        return criteria.compacted() && other.unusedOffsets > 0 && isSuperseded(side, other);
    }

    /** Whether the key's latest value is the same without this record. */
    private boolean isSuperseded(Unpaired side, Unpaired other) {
        long key = side.get(Field.KEY);
        // The source may have been compacted because of a record that is not mirrored yet, the target because of one
        // that a switched producer wrote.
        long later = other.equals(source) ? source.at : indexAfterCopies;
        return side.keys.nextEqual(side.at) != NONE
                || other.keys.next(key, later) != NONE
                || (side.get(Field.VALUE) == RecordDigests.NULL && other.keys.first(key) == NONE);
    }

    private void count(FindingKind kind) {
        tallies.compute(
                kind,
                (_, was) -> was == null
                        ? new Tally(
                                1,
                                source.digests.offset(source.at),
                                target.digests.offset(target.at),
                                kind == FindingKind.CHANGED ? changes() : "")
                        : new Tally(was.count + 1, was.sourceOffset, was.targetOffset, was.detail));
    }

    private String changes() {
        return EnumSet.range(Field.KEY, alignment.timed() ? Field.TIMESTAMP : Field.HEADERS).stream()
                .filter(field -> source.get(field) != target.get(field))
                .map(field -> field.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" and ", ", in its ", ""));
    }
}
