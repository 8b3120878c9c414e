package io.odradek.tools.explain;

import java.util.List;

/**
 * One cause, with all that it affects.
 *
 * @param cause a code for scripts, such as {@code broker-down}
 * @param next commands that run as they stand, and steps in sentences, in their order
 */
public record Finding(Severity severity, String cause, String text, List<String> next) {

    public Finding {
        next = List.copyOf(next);
    }

    static Finding ok(String cause, String text, String... next) {
        return new Finding(Severity.OK, cause, text, List.of(next));
    }

    static Finding warning(String cause, String text, String... next) {
        return new Finding(Severity.WARNING, cause, text, List.of(next));
    }

    static Finding problem(String cause, String text, String... next) {
        return new Finding(Severity.PROBLEM, cause, text, List.of(next));
    }
}
