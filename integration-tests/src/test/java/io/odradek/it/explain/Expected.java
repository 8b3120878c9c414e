package io.odradek.it.explain;

import io.odradek.tools.explain.Finding;
import java.util.Optional;
import java.util.Set;

/**
 * What makes an answer right.
 *
 * @param cause empty for no finding at all
 * @param text part of that finding's text
 * @param next part of its next steps
 * @param beside the other warnings and problems that are true of the situation; any further one is wrong
 */
record Expected(int status, String cause, String text, String next, Set<String> beside) {

    static Expected nothing() {
        return passing("", "", "");
    }

    static Expected passing(String cause, String text, String next, String... beside) {
        return new Expected(0, cause, text, next, Set.of(beside));
    }

    static Expected problem(String cause, String text, String next, String... beside) {
        return new Expected(2, cause, text, next, Set.of(beside));
    }

    Optional<Finding> in(Answer answer) {
        return answer.findings().stream()
                .filter(one -> one.cause().equals(cause)
                        && one.text().contains(text)
                        && String.join("\n", one.next()).contains(next))
                .findFirst();
    }

    boolean isMetBy(Answer answer) {
        return answer.status() == status
                && (cause.isEmpty() ? answer.findings().isEmpty() : in(answer).isPresent())
                && answer.alarms().stream().allMatch(one -> one.equals(cause) || beside.contains(one));
    }
}
