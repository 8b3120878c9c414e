package io.odradek.tools.mirror.compare;

import static io.odradek.tools.mirror.compare.Occurrences.NONE;

import java.util.Optional;
import java.util.OptionalLong;

/** Groups' positions, by the record that they point to. */
public final class Positions {
    private final Comparison comparison;
    private final Alignment alignment;
    private final Marks source;
    private final Marks target;
    private final boolean targetIsWritten;

    /**
     * @param targetIsWritten whether others than the mirror may have written to the target
     */
    public Positions(Comparison comparison, boolean targetIsWritten) {
        this.comparison = comparison;
        this.alignment = comparison.alignment();
        this.source = alignment.source;
        this.target = alignment.target;
        this.targetIsWritten = targetIsWritten;
    }

    /** Where on the target a consumer goes on that stands at {@code offset} of the source; empty if its next record is not there. */
    public OptionalLong translate(long offset) {
        long next = source.indexAt(offset);
        boolean lacking = next < comparison.sourceCount()
                && alignment.partner(next) == NONE
                && alignment.inTarget.first(alignment.inSource.at(next)) == NONE;
        if (lacking && (!comparison.terms().compacted() || next < comparison.countOf(Kind.EXPIRED))) {
            return OptionalLong.empty();
        }
        long paired = alignment.pairedFrom(next);
        if (paired < source.size()) {
            return OptionalLong.of(target.offset(alignment.partner(paired)));
        }
        // With no record in common, nothing tells old records from new ones. In doubt they are read again.
        boolean allOlder = alignment.pairs() == 0 && !targetIsWritten;
        return OptionalLong.of(target.offset(allOlder ? comparison.countOf(Kind.OLDER) : alignment.behindCopies(next)));
    }

    /** What is wrong with a group's position on the target. */
    public Optional<String> fault(long onSource, long onTarget) {
        String both = "at source offset %d and target offset %d".formatted(onSource, onTarget);
        if (comparison.terms().sameOffsets()) {
            return onSource == onTarget ? Optional.empty() : Optional.of(both);
        }
        OptionalLong right = translate(onSource);
        if (right.isEmpty()) {
            return Optional.of(both + ": its next record is not on the target");
        }
        String advice = "; the right target offset is " + right.getAsLong();
        if (isInside(source, onSource) && !isInside(target, onTarget)) {
            return Optional.of(both + ", which is outside of the log" + advice);
        }
        long is = target.indexAt(onTarget);
        long should = target.indexAt(right.getAsLong());
        // What only the source has compacted away, a group may read or not.
        boolean amidCompacted = comparison.terms().compacted()
                && comparison.countOf(Kind.OLDER) == 0
                && is < should
                && is >= alignment.behindCopies(source.indexAt(onSource));
        if (is == should || amidCompacted) {
            return Optional.empty();
        }
        String records = Finding.number(Math.abs(is - should), "record");
        return Optional.of(
                both + (is > should ? ": it would skip " + records : ": it would read " + records + " again") + advice);
    }

    private static boolean isInside(Marks log, long offset) {
        return offset >= log.start() && offset <= log.end();
    }
}
