package io.odradek.tools.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The expected errors are those of Apache's command, where it has one. */
final class ConsumerGroupValidatorTest {

    private static Optional<String> validationError(String... given) {
        Set<String> options = new HashSet<>(List.of(given));
        options.add("bootstrap-server");
        return ConsumerGroupValidator.validationError(options::contains);
    }

    private static void assertError(String expected, String... given) {
        assertEquals(Optional.of(expected), validationError(given));
    }

    @Test
    void exactlyOneActionIsGiven() {
        String validationError =
                "Command must include exactly one action: --list, --describe, --delete, --reset-offsets, --delete-offsets, --validate-regex";
        assertError(validationError, "group");
        assertError(validationError, "list", "describe");
        assertEquals(Optional.empty(), validationError("list"));
    }

    @Test
    void onlyTheRegularExpressionNeedsNoCluster() {
        assertEquals(
                Optional.of("Missing required argument \"[bootstrap-server]\""),
                ConsumerGroupValidator.validationError(Set.of("list")::contains));
        assertEquals(Optional.empty(), ConsumerGroupValidator.validationError(Set.of("validate-regex")::contains));
    }

    @Test
    void listTakesNoGroupAndNoTopic() {
        assertError("Option \"[group]\" can't be used with option \"[list]\"", "list", "group");
        assertError("Option \"[topic]\" can't be used with option \"[list]\"", "list", "topic");
        assertEquals(Optional.empty(), validationError("list", "state", "type", "timeout"));
    }

    @Test
    void describeOptionsRequireDescribe() {
        assertError("Option(s) [members] are unavailable given other options on the command line", "list", "members");
        assertError("Option(s) [verbose] are unavailable given other options on the command line", "list", "verbose");
        assertError(
                "Option(s) [type] are unavailable given other options on the command line",
                "describe",
                "group",
                "type");
        assertError(
                "Option(s) [state] are unavailable given other options on the command line",
                "reset-offsets",
                "group",
                "state");
    }

    @Test
    void describeTakesGroupsAndOneView() {
        assertError("Option [describe] takes one of these options: [all-groups], [group]", "describe");
        assertError("Option \"[group]\" can't be used with option \"[all-groups]\"", "describe", "group", "all-groups");
        assertError(
                "Option [describe] takes at most one of these options: [members], [offsets], [state]",
                "describe",
                "group",
                "members",
                "state");
        assertError("Option \"[topic]\" can't be used with option \"[describe]\"", "describe", "group", "topic");
        assertEquals(Optional.empty(), validationError("describe", "group", "state", "verbose"));
    }

    @Test
    void deleteTakesGroupsAndNoTopics() {
        assertError(
                "The consumer does not support topic-specific offset deletion from a consumer group.",
                "delete",
                "group",
                "topic");
        assertError("Option [delete-offsets] takes the following options: [group], [topic]", "delete-offsets", "group");
    }

    @Test
    void resetTakesGroupsOneStrategyAndAScope() {
        assertError("Option [reset-offsets] takes one of these options: [all-groups], [group]", "reset-offsets");
        assertError(
                "Option [reset-offsets] only accepts one of [execute] and [dry-run]",
                "reset-offsets",
                "group",
                "execute",
                "dry-run");
        assertError(
                "Option \"[to-earliest]\" can't be used with option \"[to-latest]\"",
                "reset-offsets",
                "group",
                "all-topics",
                "to-latest",
                "to-earliest");
        assertError(
                "Option \"[to-offset]\" can't be used with option \"[shift-by]\"",
                "reset-offsets",
                "group",
                "all-topics",
                "shift-by",
                "to-offset");
        assertError(
                "One of the reset scopes should be defined: --all-topics, --topic.",
                "reset-offsets",
                "group",
                "to-earliest");
        assertEquals(Optional.empty(), validationError("reset-offsets", "group", "from-file"));
        assertEquals(Optional.empty(), validationError("reset-offsets", "all-groups", "topic", "shift-by"));
    }
}
