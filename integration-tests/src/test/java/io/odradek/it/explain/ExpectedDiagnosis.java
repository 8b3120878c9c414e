package io.odradek.it.explain;

import io.odradek.tools.explain.Finding;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The diagnosis that a scenario must produce.
 *
 * @param cause the expected cause code; empty if there must be no finding
 * @param text a fragment of that finding's text
 * @param next a fragment of its next steps
 * @param alsoAllowed other warnings and problems that also apply to the scenario; any further one fails the check
 */
record ExpectedDiagnosis(int status, String cause, String text, String next, Set<String> alsoAllowed) {
    private static final String NO_ALARM = "no alarm";

    /** Whether nothing was found, except that the tests' directory may be a temporary one. */
    static boolean isQuiet(List<Finding> findings) {
        return findings.stream().allMatch(one -> one.cause().equals("temporary-directory"));
    }

    static ExpectedDiagnosis nothing() {
        return passing("", "", "");
    }

    /** No warning or problem, and this finding of severity OK. */
    static ExpectedDiagnosis noAlarm(String note, String text) {
        return new ExpectedDiagnosis(0, note, text, "", Set.of(NO_ALARM));
    }

    static ExpectedDiagnosis passing(String cause, String text, String next, String... alsoAllowed) {
        return new ExpectedDiagnosis(0, cause, text, next, Set.of(alsoAllowed));
    }

    static ExpectedDiagnosis problem(String cause, String text, String next, String... alsoAllowed) {
        return new ExpectedDiagnosis(2, cause, text, next, Set.of(alsoAllowed));
    }

    Optional<Finding> in(ExplainResult result) {
        return result.findings().stream()
                .filter(one -> one.cause().equals(cause)
                        && one.text().contains(text)
                        && String.join("\n", one.next()).contains(next))
                .findFirst();
    }

    boolean isMetBy(ExplainResult result) {
        return result.status() == status
                && (!alsoAllowed.contains(NO_ALARM) || result.alarms().isEmpty())
                && (cause.isEmpty() ? isQuiet(result.findings()) : in(result).isPresent())
                && result.alarms().stream().allMatch(one -> one.equals(cause) || alsoAllowed.contains(one));
    }
}
