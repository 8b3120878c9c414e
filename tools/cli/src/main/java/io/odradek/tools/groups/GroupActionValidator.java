package io.odradek.tools.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Validates the option combinations of {@code kafka-share-groups} and {@code kafka-streams-groups}. Pure. */
final class GroupActionValidator {
    private static final String[] ACTIONS = {"list", "describe", "delete", "reset-offsets", "delete-offsets"};

    private final Predicate<String> given;
    private final List<String> errors = new ArrayList<>();

    private GroupActionValidator(Predicate<String> given) {
        this.given = given;
    }

    /** Returns the first error among the options for which {@code given} holds, if any. */
    static Optional<String> ofShareGroups(Predicate<String> given, GroupActions actions) {
        var rules = new GroupActionValidator(given);
        rules.checkCommon(actions, "members", "offsets", "state");
        if (actions.delete) {
            rules.rejectIf(
                    !rules.has("group", "all-groups"), "Option [delete] takes the options [group] or [all-groups].");
            rules.rejectIf(
                    rules.count("group", "all-groups") > 1,
                    "Option [delete] takes either [group] or [all-groups], not both.");
            rules.rejectIf(
                    rules.has("topic", "all-topics"),
                    "Option [delete] does not take the options [topic] or [all-topics].");
        }
        if (actions.deleteOffsets) {
            rules.rejectIf(
                    rules.count("group", "topic") < 2,
                    "Option [delete-offsets] takes the following options: [group], [topic]");
        }
        if (actions.resetOffsets) {
            rules.checkExecuteMode();
            rules.rejectIf(!rules.has("group"), "Option [reset-offsets] takes the option: [group]");
            rules.requireOneOf("reset-offsets", "all-topics", "from-file", "topic");
            if (!rules.has("shift-by", "by-duration")) {
                rules.requireOneOf(
                        "reset-offsets",
                        "from-file",
                        "to-current",
                        "to-datetime",
                        "to-earliest",
                        "to-latest",
                        "to-offset");
            }
        }
        return rules.finish("topic", "--delete-offsets.");
    }

    /** Returns the first error among the options for which {@code given} holds, if any. */
    static Optional<String> ofStreamsGroups(Predicate<String> given, GroupActions actions) {
        var rules = new GroupActionValidator(given);
        rules.checkCommon(actions, "members", "offsets", "state", "topology");
        if (actions.delete) {
            rules.requireOneOf("delete", "all-groups", "group");
            rules.rejectIf(
                    rules.has("input-topic", "all-input-topics"),
                    "Kafka Streams does not support topic-specific offset deletion from a streams group.");
        }
        if (actions.deleteOffsets) {
            rules.rejectIf(
                    !rules.has("group") || !rules.has("input-topic", "all-input-topics"),
                    "Option [delete-offsets] takes the [group] and one of these options: [all-input-topics], [input-topic]");
            rules.rejectIf(
                    actions.groups.size() > 1,
                    "Option [delete-offsets] supports only one [group] at a time, but found: " + actions.groups);
        }
        if (actions.resetOffsets) {
            rules.checkExecuteMode();
            rules.requireOneOf("reset-offsets", "all-groups", "group");
            rules.rejectIf(
                    !rules.has("input-topic", "all-input-topics", "from-file"),
                    "One of the reset scopes should be defined: --all-input-topics, --input-topic.");
            rules.rejectIf(
                    ConsumerGroupValidator.STRATEGIES.stream().noneMatch(given), ConsumerGroupValidator.NO_STRATEGY);
        }
        rules.internalTopics(actions);
        return rules.finish("input-topic", "or --delete-offsets.");
    }

    private void checkCommon(GroupActions actions, String... views) {
        List<String> misplaced = Stream.concat(Stream.of(views), Stream.of("verbose"))
                .filter(given)
                .filter(option -> !actions.describe && !(actions.list && option.equals("state")))
                .toList();
        rejectIf(
                !misplaced.isEmpty(),
                "Option(s) %s are unavailable given other options on the command line".formatted(misplaced));
        rejectIf(!has("bootstrap-server"), "Missing required argument \"[bootstrap-server]\"");
        if (actions.describe) {
            requireOneOf("describe", "all-groups", "group");
            rejectIf(count(views) > 1, "Option [describe] takes at most one of these options: " + bracketed(views));
            rejectIf(actions.hasStateFilter(), "Option [describe] does not take a value for [state]");
        }
    }

    private void checkExecuteMode() {
        rejectIf(count("dry-run", "execute") > 1, "Option [reset-offsets] only accepts one of [execute] and [dry-run]");
        rejectIf(!has("dry-run", "execute"), "Option [reset-offsets] takes the option: [execute] or [dry-run]");
    }

    private void internalTopics(GroupActions actions) {
        if (has("delete-all-internal-topics")) {
            requireOneOf("delete-all-internal-topics", "delete", "reset-offsets");
            rejectIf(
                    actions.resetOffsets && !actions.execute,
                    "Option [delete-all-internal-topics] takes [execute] when [reset-offsets] is used.");
        }
        rejectIf(
                has("delete-internal-topic") && !(actions.resetOffsets && actions.execute),
                "Option [delete-internal-topic] takes [reset-offsets] when [execute] is used.");
        // Otherwise {@code --delete --dry-run} would really delete the group.
        rejectIf(
                has("dry-run", "execute") && !actions.resetOffsets,
                "Only Option [reset-offsets] accepts [execute] or [dry-run]");
    }

    private Optional<String> finish(String topic, String lastAction) {
        requireAtMostOne(ConsumerGroupValidator.STRATEGIES);
        requireAtMostOne(List.of("group", "all-groups"));
        requireAtMostOne(List.of("group", "list"));
        requireAtMostOne(List.of(topic, "list"));
        requireAtMostOne(List.of(topic, "describe"));
        rejectIf(
                count(ACTIONS) != 1,
                "Command must include exactly one action: --list, --describe, --delete, --reset-offsets, "
                        + lastAction);
        return errors.stream().findFirst();
    }

    private void requireAtMostOne(List<String> options) {
        List<String> both = options.stream().filter(given).toList();
        if (both.size() > 1) {
            errors.add(ConsumerGroupValidator.conflict(both.get(0), both.get(1)));
        }
    }

    private void requireOneOf(String option, String... oneOf) {
        rejectIf(!has(oneOf), "Option [%s] takes one of these options: %s".formatted(option, bracketed(oneOf)));
    }

    private void rejectIf(boolean invalid, String validationError) {
        if (invalid) {
            errors.add(validationError);
        }
    }

    private boolean has(String... anyOf) {
        return count(anyOf) > 0;
    }

    private long count(String... options) {
        return Stream.of(options).filter(given).count();
    }

    private static String bracketed(String... options) {
        return "[" + String.join("], [", options) + "]";
    }
}
