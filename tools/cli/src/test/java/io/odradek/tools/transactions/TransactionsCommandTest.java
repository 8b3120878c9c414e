package io.odradek.tools.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.CommandResult;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Command lines are validated before any connection is made, with the messages of Apache's command 4.4.0. */
final class TransactionsCommandTest {

    private static final TopicPartition WOOL = new TopicPartition("wool", 1);

    private static CommandResult run(String line) {
        return CommandResult.run(
                new TransactionsCommand(),
                Stream.of(line.split(" ", -1)).filter(word -> !word.isEmpty()).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "find-hanging | The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search",
                "find-hanging --partition 1 | The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search",
                "find-hanging --broker-id 1 --partition 1 | The --partition argument requires --topic to be provided",
                "abort --topic t --partition 1 | The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or above) or with --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)",
                "abort --topic t --partition 1 --producer-id 2 | Missing required argument --producer-epoch",
                "abort --topic t --partition 1 --producer-id 2 --producer-epoch 0 | Missing required argument --coordinator-epoch",
                "abort --topic t --partition 1 --producer-id 2 --producer-epoch 70000 | Cannot parse argument '70000' of option producer-epoch",
                "list --transactional-id-pattern [ | --transactional-id-pattern: the regular expression `[` is not valid: missing closing ]",
                "describe | Missing required argument \"[transactional-id]\"",
                "'' | A subcommand is required: list, describe, describe-producers, find-hanging, abort"
                        + " or forceTerminateTransaction"
            })
    void aWrongCommandLineIsExplained(String line, String validationError) {
        CommandResult result = run("--bootstrap-server localhost:1 " + line);
        assertEquals(1, result.status());
        assertEquals(validationError, result.firstErrorLine());
    }

    @Test
    void theBootstrapServerIsRequired() {
        assertEquals(
                "Missing required argument \"[bootstrap-server]\"", run("list").firstErrorLine());
    }

    @Test
    void theVersionHasAShortOption() {
        assertEquals(run("--version").out(), run("-v").out());
        assertTrue(run("-v").out().startsWith("Odradek"));
    }

    @Test
    void theTransactionAtAnOffsetIsAborted() {
        List<ProducerState> producers = List.of(
                new ProducerState(1, 4, 0, 0, OptionalInt.of(7), OptionalLong.empty()),
                new ProducerState(2, 5, 0, 0, OptionalInt.of(8), OptionalLong.of(10)),
                new ProducerState(3, 6, 0, 0, OptionalInt.empty(), OptionalLong.of(20)));
        assertEquals(new AbortTransactionSpec(WOOL, 2, (short) 5, 8), AbortCommand.startingAt(10, WOOL, producers));
        assertEquals(new AbortTransactionSpec(WOOL, 3, (short) 6, 0), AbortCommand.startingAt(20, WOOL, producers));
        CommandException none =
                assertThrows(CommandException.class, () -> AbortCommand.startingAt(11, WOOL, producers));
        assertEquals(
                "Could not find any open transactions starting at offset 11 on partition wool-1", none.getMessage());
    }
}
