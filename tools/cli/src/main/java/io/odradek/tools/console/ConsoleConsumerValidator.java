package io.odradek.tools.console;

import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Validates the option combinations of {@code kafka-console-consumer}. Pure. */
final class ConsoleConsumerValidator {

    private ConsoleConsumerValidator() {}

    /** Returns the first error among the options for which {@code given} holds, if any. */
    static Optional<String> validationError(Predicate<String> given, @Nullable String offset) {
        if (!given.test("bootstrap-server")) {
            return Optional.of("Missing required argument \"[bootstrap-server]\"");
        }
        if (given.test("topic") == given.test("include")) {
            return Optional.of("Exactly one of the following arguments is required: [topic], [include]");
        }
        if (given.test("partition") && !given.test("topic")) {
            return Optional.of("The topic is required when partition is specified.");
        }
        if (given.test("offset") && !given.test("partition")) {
            return Optional.of("The partition is required when offset is specified.");
        }
        if (given.test("group") && given.test("partition")) {
            return Optional.of(conflict("group", "partition"));
        }
        if (given.test("from-beginning") && given.test("offset")) {
            return Optional.of(conflict("from-beginning", "offset"));
        }
        if (given.test("command-property") && given.test("consumer-property")) {
            return Optional.of(conflict("--command-property", "--consumer-property"));
        }
        if (given.test("formatter-property") && given.test("property")) {
            return Optional.of(conflict("--formatter-property", "--property"));
        }
        if (offset != null && !isOffset(offset)) {
            return Optional.of(
                    "The provided offset value '%s' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long."
                            .formatted(offset));
        }
        return Optional.empty();
    }

    private static String conflict(String one, String other) {
        return "Options %s and %s cannot be specified together.".formatted(one, other);
    }

    private static boolean isOffset(String text) {
        if (text.equalsIgnoreCase("earliest") || text.equalsIgnoreCase("latest")) {
            return true;
        }
        try {
            return Long.parseLong(text) >= 0;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
