package io.odradek.broker.sasl;

import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Describes a failed authentication step in one bounded line, since a peer may have chosen parts of the text. */
public final class AuthFailureMessages {
    private static final int CHARS_MAX = 400;
    private static final int CAUSES_MAX = 5;

    private AuthFailureMessages() {}

    /** The messages of {@code failure} and its causes, without repetitions. */
    public static String describe(Throwable failure) {
        StringBuilder text = new StringBuilder();
        @Nullable Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++, cause = cause.getCause()) {
            String message = message(cause);
            if (!(cause instanceof CompletionException) && text.indexOf(message) < 0) {
                text.append(text.isEmpty() ? "" : ": ").append(message);
            }
        }
        return oneLine(text.toString());
    }

    private static String message(Throwable cause) {
        return switch (cause) {
            case TimeoutException _ -> "timed out";
            case RejectedExecutionException _ -> "too many logins are in progress";
            default -> cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        };
    }

    public static String oneLine(String text) {
        String line = text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ").strip();
        return line.length() > CHARS_MAX ? line.substring(0, CHARS_MAX) + "…" : line;
    }
}
