package io.odradek.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.tools.cli.CommandResult;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected errors were recorded from Apache Kafka's command. */
class ConsoleConsumerValidatorTest {

    private static String validationError(String options, @Nullable String offset) {
        Set<String> given = Set.of(options.strip().split(" ", -1));
        return ConsoleConsumerValidator.validationError(given::contains, offset).orElse("");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "topic | Missing required argument \"[bootstrap-server]\"",
                "bootstrap-server | Exactly one of the following arguments is required: [topic], [include]",
                "bootstrap-server partition | Exactly one of the following arguments is required: [topic], [include]",
                "bootstrap-server topic include | Exactly one of the following arguments is required: [topic], [include]",
                "bootstrap-server include partition | The topic is required when partition is specified.",
                "bootstrap-server topic offset | The partition is required when offset is specified.",
                "bootstrap-server topic partition group | Options group and partition cannot be specified together.",
                "bootstrap-server topic partition offset from-beginning | Options from-beginning and offset cannot be specified together.",
                "bootstrap-server topic command-property consumer-property | Options --command-property and --consumer-property cannot be specified together.",
            })
    void conflictingOptionsAreReported(String options, String validationError) {
        assertEquals(validationError, validationError(options, null));
    }

    @ParameterizedTest
    @CsvSource({"earliest", "LATEST", "0", "9223372036854775807"})
    void anOffsetIsEarliestLatestOrANumber(String offset) {
        assertEquals("", validationError("bootstrap-server topic partition offset", offset));
    }

    @ParameterizedTest
    @CsvSource({"end", "-5", "abc", "''"})
    void anotherOffsetIsRefused(String offset) {
        assertEquals(
                "The provided offset value '%s' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long."
                        .formatted(offset),
                validationError("bootstrap-server topic partition offset", offset));
    }

    @Test
    void differentGroupsAreRefused() {
        CommandResult result = CommandResult.run(
                new ConsoleConsumerCommand(),
                "--bootstrap-server",
                "localhost:1",
                "--topic",
                "t",
                "--command-property",
                "group.id=a",
                "--group",
                "b");
        assertEquals(1, result.status());
        assertEquals(
                "The group ids provided in different places (directly using '--group', via '--consumer-property', or via '--consumer.config') do not match. Detected group ids: 'a', 'b'",
                result.firstErrorLine());
    }
}
