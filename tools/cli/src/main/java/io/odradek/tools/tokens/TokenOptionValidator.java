package io.odradek.tools.tokens;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Validates the option combinations of {@code kafka-delegation-tokens}, with the error messages of Apache's command.
 * Pure.
 */
final class TokenOptionValidator {

    private record Action(String option, List<String> required, List<String> conflicting) {}

    private static final List<Action> ACTIONS = List.of(
            new Action(
                    "create",
                    List.of("max-life-time-period"),
                    List.of("hmac", "renew-time-period", "expiry-time-period")),
            new Action(
                    "renew",
                    List.of("hmac", "renew-time-period"),
                    List.of("max-life-time-period", "owner-principal", "expiry-time-period", "renewer-principal")),
            new Action(
                    "expire",
                    List.of("hmac", "expiry-time-period"),
                    List.of("max-life-time-period", "owner-principal", "renew-time-period")),
            new Action(
                    "describe",
                    List.of(),
                    List.of("renew-time-period", "max-life-time-period", "hmac", "expiry-time-period")));

    private static final List<String> ALWAYS_REQUIRED = List.of("bootstrap-server", "command-config");

    private TokenOptionValidator() {}

    /** Returns the first error among the options for which {@code given} holds, if any. */
    static Optional<String> validationError(Predicate<String> given) {
        List<Action> actions =
                ACTIONS.stream().filter(action -> given.test(action.option())).toList();
        if (actions.size() != 1) {
            return Optional.of("Command must include exactly one action: --create, --renew, --expire or --describe");
        }
        Action action = actions.getFirst();
        return missing(ALWAYS_REQUIRED, given)
                .or(() -> missing(action.required(), given))
                .or(() -> action.conflicting().stream()
                        .filter(given)
                        .findFirst()
                        .map(other -> "Option \"[%s]\" can't be used with option \"[%s]\""
                                .formatted(action.option(), other)));
    }

    private static Optional<String> missing(List<String> needed, Predicate<String> given) {
        return needed.stream().filter(given.negate()).findFirst().map("Missing required argument \"[%s]\""::formatted);
    }
}
