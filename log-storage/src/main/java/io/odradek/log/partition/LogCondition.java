package io.odradek.log.partition;

import java.util.List;

/**
 * How certain it is that a log still has all the records that it acknowledged, from best to worst. The order is part of
 * the control protocol.
 */
public enum LogCondition {
    /** It has every record: its files match a clean shutdown, or it has been in sync since it was opened. */
    COMPLETE,
    /** Recovered after a crash, with no sign of loss. Only another replica can confirm that no tail is missing. */
    UNVERIFIED,
    /** Recovery truncated what looked like a torn write. */
    TORN,
    /** Recovery truncated something that a crash rarely leaves, or the journal is gone. */
    SUSPECT,
    /** It ends below an offset that it is known to have had. What is left is a valid prefix. */
    INCOMPLETE,
    /** Records before its end are missing or wrong. Fetching from its end cannot repair it. */
    CORRUPT,
    /** Its contents are too damaged to be opened or read. */
    UNREADABLE,

    /** It cannot be opened for another reason, such as a missing permission, and may be intact. */
    INACCESSIBLE;

    private static final List<LogCondition> ALL = List.of(values());

    /** Its number in the control protocol and in a log's state file. */
    public int code() {
        return ALL.indexOf(this);
    }

    /** {@link #UNREADABLE} for an unknown code. */
    public static LogCondition ofCode(long code) {
        return code >= 0 && code < ALL.size() ? ALL.get((int) code) : UNREADABLE;
    }

    public boolean isAtLeast(LogCondition other) {
        return compareTo(other) >= 0;
    }
}
