package io.odradek.tools.mirror.compare;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One thing that differs or was not compared.
 *
 * @param sourceOffset of the first record concerned, or of the place where it would be
 */
public record Finding(
        Kind kind,
        String subject,
        long count,
        @Nullable Long sourceOffset,
        @Nullable Long targetOffset,
        String text) {
    public Finding(Kind kind, String subject, String text) {
        this(kind, subject, 1, null, null, text);
    }

    /** Whether it forbids to say "no difference". */
    public boolean counts(Set<Kind> allowed) {
        return kind.weight() != Kind.Weight.NOTE && !allowed.contains(kind);
    }

    /** "1 record", "2 records". */
    public static String number(long count, String thing) {
        return count + " " + thing + (count == 1 ? "" : "s");
    }
}
