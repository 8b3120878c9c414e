package io.odradek.tools.mirror.compare;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One thing that differs or was not compared.
 *
 * @param sourceOffset of the first record concerned, or of the place where it would be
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

    /** Whether it forbids to say "no difference". */
    public boolean isFailure(Set<FindingKind> allowed) {
        return kind.category() != FindingKind.Category.NOTE && !allowed.contains(kind);
    }

    /** "1 record", "2 records". */
    public static String number(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
