package io.odradek.tools.mirror.compare;

import java.util.Locale;

/** The kinds of finding in a mirror comparison, in reporting order. */
public enum FindingKind {
    MISSING(Category.DIFFERENCE, "not on the target"),
    BEHIND(Category.DIFFERENCE, "not on the target, at the end of the log: the mirror is lagging or stopped"),
    CHANGED(Category.DIFFERENCE, "different on the target"),
    REORDERED(Category.DIFFERENCE, "in another order on the target"),
    EXTRA(Category.DIFFERENCE, "only on the target"),
    OFFSETS(Category.DIFFERENCE, "at other offsets on the target"),
    BATCHES(Category.DIFFERENCE, ""),
    TOPIC(Category.DIFFERENCE, ""),
    SETTING(Category.DIFFERENCE, ""),
    POSITION(Category.DIFFERENCE, ""),
    ACL(Category.DIFFERENCE, ""),
    DUPLICATES(Category.ALLOWABLE, "repeated on the target"),
    SOURCE_DUPLICATES(Category.ALLOWABLE, "repeated on the source, and less often on the target"),
    APPENDED(Category.ALLOWABLE, "only on the target, after all copied records"),
    SUPERSEDED(Category.ALLOWABLE, "never copied, but superseded by a later record with the same key"),
    UNREAD(Category.INCOMPLETE, ""),
    COMPACTED(Category.NOTE, "not compared, because the other side has compacted them away"),
    OLDER(Category.NOTE, "not compared, because the source's log starts later"),
    EXPIRED(Category.NOTE, "not compared, because retention has deleted them on the target"),
    LEFT_OUT(Category.NOTE, "");

    public enum Category {
        DIFFERENCE,
        /** A difference that the user may allow, because no data is lost. */
        ALLOWABLE,
        /** Should have been compared, but could not be read. */
        INCOMPLETE,
        /** Has no counterpart, for a legitimate reason. */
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

    /** The text that follows a count such as "3 records". */
    String description() {
        return description;
    }

    /** The name used on the command line and in the report. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
