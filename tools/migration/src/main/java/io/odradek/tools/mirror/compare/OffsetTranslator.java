package io.odradek.tools.mirror.compare;

import static io.odradek.tools.mirror.compare.HashOccurrenceIndex.NONE;

import java.util.Optional;
import java.util.OptionalLong;

/** Translates a group's committed offsets from the source to the target, by the record that they point to. */
public final class OffsetTranslator {
    private final PartitionComparison comparison;
    private final RecordAlignment alignment;
    private final RecordDigests source;
    private final RecordDigests target;
    private final boolean targetIsWritten;

    /**
     * @param targetIsWritten whether producers other than the mirror may have written to the target
     */
    public OffsetTranslator(PartitionComparison comparison, boolean targetIsWritten) {
        this.comparison = comparison;
        this.alignment = comparison.alignment();
        this.source = alignment.source;
        this.target = alignment.target;
        this.targetIsWritten = targetIsWritten;
    }

    /**
     * The target offset at which a consumer at source {@code offset} continues; empty if its next record is not on the
     * target.
     */
    public OptionalLong translate(long offset) {
        long next = source.indexAt(offset);
        boolean missing = next < comparison.sourceCount()
                && alignment.partner(next) == NONE
                && alignment.inTarget.first(alignment.inSource.at(next)) == NONE;
        if (missing && (!comparison.criteria().compacted() || next < comparison.countOf(FindingKind.EXPIRED))) {
            return OptionalLong.empty();
        }
        long paired = alignment.pairedFrom(next);
        if (paired < source.size()) {
            return OptionalLong.of(target.offset(alignment.partner(paired)));
        }
        // With no record in common, old and new records cannot be told apart. If in doubt, they are consumed again.
        boolean allOlder = alignment.pairs() == 0 && !targetIsWritten;
        return OptionalLong.of(
                target.offset(allOlder ? comparison.countOf(FindingKind.OLDER) : alignment.indexAfterCopies(next)));
    }

    /** Describes what is wrong with a group's committed offset on the target, if anything. */
    public Optional<String> mismatch(long onSource, long onTarget) {
        String both = "at source offset %d and target offset %d".formatted(onSource, onTarget);
        if (comparison.criteria().sameOffsets()) {
            return onSource == onTarget ? Optional.empty() : Optional.of(both);
        }
        OptionalLong correct = translate(onSource);
        if (correct.isEmpty()) {
            return Optional.of(both + ": its next record is not on the target");
        }
        String advice = "; the correct target offset is " + correct.getAsLong();
        if (isInside(source, onSource) && !isInside(target, onTarget)) {
            return Optional.of(both + ", which is outside of the log" + advice);
        }
        long actual = target.indexAt(onTarget);
        long expected = target.indexAt(correct.getAsLong());
        // A group may or may not read records that only the source has compacted away.
        boolean withinCompacted = comparison.criteria().compacted()
                && comparison.countOf(FindingKind.OLDER) == 0
                && actual < expected
                && actual >= alignment.indexAfterCopies(source.indexAt(onSource));
        if (actual == expected || withinCompacted) {
            return Optional.empty();
        }
        String records = MirrorFinding.number(Math.abs(actual - expected), "record");
        return Optional.of(both
                + (actual > expected ? ": it would skip " + records : ": it would read " + records + " again")
                + advice);
    }

    private static boolean isInside(RecordDigests log, long offset) {
        return offset >= log.start() && offset <= log.end();
    }
}
