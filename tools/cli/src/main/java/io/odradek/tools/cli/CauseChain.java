package io.odradek.tools.cli;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.security.UnrecoverableKeyException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.KafkaException;

/** Puts an exception of the client library and its causes on one line, without the wrappers that carry no information. */
final class CauseChain {
    private static final Pattern WRAPPER = Pattern.compile(
            "Failed to (create new (KafkaAdminClient|NetworkClient)|construct [Kk]afka (share )?(producer|consumer))\\.?");

    /** A chain of causes can be circular. */
    private static final int DEPTH_MAX = 16;

    private CauseChain() {}

    /** Whether {@code e} only says that a client could not be created. */
    static boolean isClientWrapper(Throwable e) {
        return e instanceof KafkaException
                && e.getCause() != null
                && WRAPPER.matcher(String.valueOf(e.getMessage())).matches();
    }

    static String describe(Throwable e) {
        List<String> parts = new ArrayList<>();
        String advice = "";
        Throwable at = e;
        for (int depth = 0; at != null && depth < DEPTH_MAX; depth++, at = at.getCause()) {
            if (at instanceof UnrecoverableKeyException) {
                advice = "; check the password of the store and of its key";
            }
            String text = text(at);
            if (!isClientWrapper(at)
                    && !onlyQuotesItsCause(at)
                    && parts.stream().noneMatch(p -> p.contains(text))) {
                parts.add(text);
            }
        }
        return String.join(": ", parts) + advice;
    }

    private static boolean onlyQuotesItsCause(Throwable e) {
        Throwable cause = e.getCause();
        return cause != null && (e.getMessage() == null || cause.toString().equals(e.getMessage()));
    }

    private static String text(Throwable e) {
        String message = e.getMessage();
        if (message == null || message.isBlank()) {
            return e.getClass().getName();
        }
        // The messages of these exceptions are bare names.
        return switch (e) {
            case NoSuchFileException _ -> "the file " + message + " does not exist";
            case AccessDeniedException _ -> "the file " + message + " may not be read";
            case ClassNotFoundException _ -> "the class " + message + " is not on the class path";
            default -> message.strip().replaceAll("\\s*\\R\\s*", " ");
        };
    }
}
