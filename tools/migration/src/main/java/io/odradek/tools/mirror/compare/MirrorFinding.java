package io.odradek.tools.mirror.compare;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One difference between source and target, or one thing that was not compared.
 *
 * @param sourceOffset the offset of the first affected record, or of the position where it would be
 */
public record MirrorFinding(
        FindingKind kind,
        String subject,
        long count,
        @Nullable Long sourceOffset,
        @Nullable Long targetOffset,
        String text) {
    public MirrorFinding(FindingKind kind, String subject, String text) {
        this(kind, subject, 1, null, null, text);
    }

    /** Whether this finding rules out the result "no difference". */
    public boolean isFailure(Set<FindingKind> allowed) {
        return kind.category() != FindingKind.Category.NOTE && !allowed.contains(kind);
    }

    /** "1 record", "2 records". */
    public static String number(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
