package io.odradek.broker.logging;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for an exception in the log if its message, or that of a cause or a suppressed exception, does not fit on
 * one line. It has the original's stack trace, and its message begins with the original's class name.
 */
final class EscapedThrowable extends Exception {
    private static final long serialVersionUID = 1;

    /** Bounds the recursion. Exceptions beyond this number are left out. */
    private static final int THROWABLES_MAX = 100;

    private EscapedThrowable(Throwable original, @Nullable Throwable cause) {
        super(escape(original.toString()), cause);
        setStackTrace(original.getStackTrace());
    }

    /** Returns {@code thrown} itself if it is safe. */
    static Throwable of(Throwable thrown) {
        return isSafe(thrown, identitySet()) ? thrown : copy(thrown, identitySet());
    }

    private static boolean isSafe(@Nullable Throwable thrown, Set<Throwable> seen) {
        if (thrown == null || !seen.add(thrown)) {
            return true;
        }
        if (seen.size() > THROWABLES_MAX
                || !isSafe(thrown.toString())
                || !isSafe(thrown.getMessage())
                || !isSafe(thrown.getLocalizedMessage())) {
            return false;
        }
        for (Throwable suppressed : thrown.getSuppressed()) {
            if (!isSafe(suppressed, seen)) {
                return false;
            }
        }
        return isSafe(thrown.getCause(), seen);
    }

    private static boolean isSafe(@Nullable String text) {
        return text == null || text.equals(escape(text));
    }

    private static Throwable copy(Throwable original, Set<Throwable> seen) {
        seen.add(original);
        @Nullable Throwable cause = original.getCause();
        Throwable copy = new EscapedThrowable(original, cause != null && isNew(cause, seen) ? copy(cause, seen) : null);
        for (Throwable suppressed : original.getSuppressed()) {
            if (isNew(suppressed, seen)) {
                copy.addSuppressed(copy(suppressed, seen));
            }
        }
        return copy;
    }

    private static boolean isNew(Throwable thrown, Set<Throwable> seen) {
        return seen.size() < THROWABLES_MAX && !seen.contains(thrown);
    }

    private static String escape(String text) {
        return LogText.oneLine(text, OneLineLogEventFactory.MESSAGE_CHARS_MAX);
    }

    private static Set<Throwable> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // A stack trace should show the original's class, not this one.
    public String toString() {
        return String.valueOf(getMessage());
    }
}
