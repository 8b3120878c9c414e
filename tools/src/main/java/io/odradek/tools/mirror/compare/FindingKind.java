package io.odradek.tools.mirror.compare;

import java.util.Locale;

/** What can be found, in the order in which it is told. */
public enum FindingKind {
    MISSING(Category.DIFFERENCE, "not on the target"),
    BEHIND(Category.DIFFERENCE, "not on the target, at the end of the log: the mirror lags or stands"),
    CHANGED(Category.DIFFERENCE, "different on the target"),
    REORDERED(Category.DIFFERENCE, "in another order on the target"),
    EXTRA(Category.DIFFERENCE, "only on the target"),
    OFFSETS(Category.DIFFERENCE, "at other offsets on the target"),
    TOPIC(Category.DIFFERENCE, ""),
    SETTING(Category.DIFFERENCE, ""),
    POSITION(Category.DIFFERENCE, ""),
    ACL(Category.DIFFERENCE, ""),
    DUPLICATES(Category.ALLOWABLE, "repeated on the target"),
    SOURCE_DUPLICATES(Category.ALLOWABLE, "repeated on the source, and less often on the target"),
    APPENDED(Category.ALLOWABLE, "only on the target, behind all that was copied"),
    SUPERSEDED(Category.ALLOWABLE, "never copied, but followed by a later one of the key"),
    UNREAD(Category.INCOMPLETE, ""),
    COMPACTED(Category.NOTE, "not compared, for the other side has compacted them away"),
    OLDER(Category.NOTE, "not compared, for the source's log begins later"),
    EXPIRED(Category.NOTE, "not compared, for retention has deleted them on the target"),
    LEFT_OUT(Category.NOTE, "");

    public enum Category {
        DIFFERENCE,
        /** A difference unless the user allows it: nothing is lost. */
        ALLOWABLE,
        /** Should have been compared, and could not be. */
        INCOMPLETE,
        /** Has no counterpart, for a good reason. */
        NOTE
    }

    private final Category category;
    private final String description;

    FindingKind(Category category, String description) {
        this.category = category;
        this.description = description;
    }

    public Category category() {
        return category;
    }

    /** Completes "3 records". */
    String description() {
        return description;
    }

    /** As the command line and the report call it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
