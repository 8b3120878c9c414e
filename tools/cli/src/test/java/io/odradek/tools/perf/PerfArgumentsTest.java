package io.odradek.tools.perf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Invalid command lines are rejected before any connection is made. */
final class PerfArgumentsTest {
    private static final String PRODUCE = "--bootstrap-server localhost:1 --topic t --throughput -1 --num-records 5 ";

    private static CommandResult produce(String more) {
        return CommandResult.run(
                new ProducerPerfCommand(), (PRODUCE + more).strip().split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --record-size 0                       | --record-size should be greater than zero.
                    --record-size -4                      | --record-size should be greater than zero.
                    --record-size 4 --warmup-records 5    | The value for --warmup-records must be strictly fewer than the number of records in the test, --num-records.
                    --record-size 4 --payload-monotonic   | only one of the arguments --record-size --payload-file --payload-monotonic is allowed
                    --print-metrics                       | one of the arguments --record-size --payload-file --payload-monotonic is required
                    --record-size 4 --record-key-range 3  | --key-distribution must be 'range' or 'random' when --record-key-range is specified.
                    --record-size 4 --producer-props acks | Invalid property: acks; expected key=value
                    --record-size 4 --producer-props a=b --topick t | Invalid property: --topick; expected key=value
                    """)
    void invalidProducerArgumentsAreReported(String arguments, String validationError) {
        CommandResult result = produce(arguments);
        assertEquals(1, result.status());
        assertEquals(validationError, result.firstErrorLine());
    }

    @Test
    void aPayloadFileMustNotBeEmpty(@TempDir Path directory) throws IOException {
        Path empty = Files.createFile(directory.resolve("empty.txt"));
        assertEquals(
                "The payload file %s is empty".formatted(empty),
                produce("--payload-file " + empty).firstErrorLine());
        Path missing = directory.resolve("missing.txt");
        assertEquals(
                "Unable to read file " + missing,
                produce("--payload-file " + missing).firstErrorLine());
        Path blank = Files.writeString(directory.resolve("blank.txt"), "\n\n");
        assertTrue(produce("--payload-file " + blank).firstErrorLine().endsWith("nothing but delimiters"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --topic t                               | Exactly one of the following arguments is required: [messages], [num-records]
                    --num-records 5                         | Exactly one of the following arguments is required: [topic], [include]
                    --topic t --num-records -5              | --num-records should be greater than zero.
                    --topic t --messages 0                  | --num-records should be greater than zero.
                    --topic t --num-records 5               | Missing required argument "[bootstrap-server]"
                    --topic t --num-records 5 --date-format q | --date-format q: Illegal pattern character 'q'
                    """)
    void invalidConsumerArgumentsAreReported(String arguments, String validationError) {
        CommandResult result = CommandResult.run(new ConsumerPerfCommand(), arguments.split(" ", -1));
        assertEquals(1, result.status());
        assertEquals(validationError, result.firstErrorLine());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    localhost:1 t 5 1        | Invalid number of arguments. Expected 5 or 6 positional arguments, but got 4. Usage: bootstrap-server topic num-records producer-acks record-size [optional] command-config
                    localhost:1 t 5 0 10     | Invalid value for --producer-acks. Latency testing requires synchronous acknowledgement. Please use '1' or 'all'.
                    localhost:1 t -5 1 10    | Value for --num-records must be a positive integer.
                    localhost:1 t x 1 10     | Cannot parse argument 'x' of option num-records
                    --bootstrap-server a:1   | Missing required argument "[topic]"
                    """)
    void theLatencyCommandTakesItsArgumentsWithAndWithoutNames(String arguments, String validationError) {
        CommandResult result = CommandResult.run(new EndToEndLatencyCommand(), arguments.split(" ", -1));
        assertEquals(1, result.status());
        assertEquals(validationError, result.firstErrorLine());
    }
}
