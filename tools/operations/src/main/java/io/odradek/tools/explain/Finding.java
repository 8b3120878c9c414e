package io.odradek.tools.explain;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One diagnosed cause, with everything that it affects.
 *
 * @param cause a stable code for scripts, such as {@code broker-down}
 * @param next the next steps in order: instructions, and commands that can be pasted
 * @param destructive the commands among those steps that lose something
 */
public record Finding(
        Severity severity, String cause, String text, List<String> next, List<DestructiveAdvice> destructive) {

    public Finding {
        next = List.copyOf(next);
        destructive = List.copyOf(destructive);
    }

    public Finding(Severity severity, String cause, String text, List<String> next) {
        this(severity, cause, text, next, List.of());
    }

    /** Appends the advice, if there is evidence for it, as the last step. */
    Finding with(Optional<DestructiveAdvice> advice) {
        return advice.map(one -> new Finding(
                        severity,
                        cause,
                        text,
                        Stream.concat(next.stream(), one.steps().stream()).toList(),
                        Stream.concat(destructive.stream(), Stream.of(one)).toList()))
                .orElse(this);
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
