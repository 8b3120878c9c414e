package io.odradek.tools.explain;

import java.util.List;

/**
 * One diagnosed cause, with everything that it affects.
 *
 * @param cause a stable code for scripts, such as {@code broker-down}
 * @param next the next steps in order: instructions, and commands that can be pasted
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
