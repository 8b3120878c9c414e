package io.odradek.tools.mirror.compare;

import java.util.Locale;

/** What can be found, in the order in which it is told. */
public enum Kind {
    MISSING(Weight.DIFFERENCE, "not on the target"),
    BEHIND(Weight.DIFFERENCE, "not on the target, at the end of the log: the mirror lags or stands"),
    CHANGED(Weight.DIFFERENCE, "different on the target"),
    REORDERED(Weight.DIFFERENCE, "in another order on the target"),
    EXTRA(Weight.DIFFERENCE, "only on the target"),
    OFFSETS(Weight.DIFFERENCE, "at other offsets on the target"),
    TOPIC(Weight.DIFFERENCE, ""),
    SETTING(Weight.DIFFERENCE, ""),
    POSITION(Weight.DIFFERENCE, ""),
    ACL(Weight.DIFFERENCE, ""),
    DUPLICATES(Weight.ALLOWABLE, "repeated on the target"),
    SOURCE_DUPLICATES(Weight.ALLOWABLE, "repeated on the source, and less often on the target"),
    APPENDED(Weight.ALLOWABLE, "only on the target, behind all that was copied"),
    SUPERSEDED(Weight.ALLOWABLE, "never copied, but followed by a later one of the key"),
    UNREAD(Weight.INCOMPLETE, ""),
    COMPACTED(Weight.NOTE, "not compared, for the other side has compacted them away"),
    OLDER(Weight.NOTE, "not compared, for the source's log begins later"),
    EXPIRED(Weight.NOTE, "not compared, for retention has deleted them on the target"),
    LEFT_OUT(Weight.NOTE, "");

    public enum Weight {
        DIFFERENCE,
        /** A difference unless the user allows it: nothing is lost. */
        ALLOWABLE,
        /** Should have been compared, and could not be. */
        INCOMPLETE,
        /** Has no counterpart, for a good reason. */
        NOTE
    }

    private final Weight weight;
    private final String ofRecords;

    Kind(Weight weight, String ofRecords) {
        this.weight = weight;
        this.ofRecords = ofRecords;
    }

    public Weight weight() {
        return weight;
    }

    /** Completes "3 records". */
    String ofRecords() {
        return ofRecords;
    }

    /** As the command line and the report call it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
