package io.odradek.tools.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.version.BuildInfo;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class LauncherTest {

    @Command(name = "probe.sh")
    private static final class Probe extends Tool {
        private final @Nullable Exception failure;

        @Option(names = {"-n", "--number"})
        private int number;

        @Option(names = "--word")
        private @Nullable String word;

        Probe(@Nullable Exception failure) {
            this.failure = failure;
        }

        @Override
        public Integer call() throws Exception {
            if (failure != null) {
                throw failure;
            }
            out().printf("%d %s%n", number, word);
            return 0;
        }
    }

    private static CommandResult probe(String... args) {
        return CommandResult.run(new Probe(null), args);
    }

    @Test
    void valuesFollowASpaceOrAnEqualsSign() {
        assertEquals(
                "5 x" + System.lineSeparator(),
                probe("--number", "5", "--word=x").out());
    }

    @Test
    void aValueMayLookLikeANegativeNumberOrAnArgumentFile() {
        assertEquals(
                "-5 @x" + System.lineSeparator(),
                probe("--number", "-5", "--word", "@x").out());
    }

    @Test
    void aUsageErrorPrintsOneLineAndAPointerToTheHelpAndExitsWithOne() {
        CommandResult unknown = probe("--bogus");
        assertEquals(1, unknown.status());
        assertEquals("bogus is not a recognized option", unknown.firstErrorLine());
        assertTrue(unknown.err().contains("probe.sh --help lists the options."));
        assertEquals("Option word requires an argument", probe("--word").firstErrorLine());
        assertEquals(
                "Cannot parse argument 'abc' of option number",
                probe("-n", "abc").firstErrorLine());
        assertEquals(
                "Found multiple arguments for option word, but you asked for only one",
                probe("--word", "a", "--word", "b").firstErrorLine());
        assertEquals(
                "'extra' is not an option, and an argument was not expected here",
                probe("extra").firstErrorLine());
    }

    @Test
    void aRemovedOptionSuggestsItsReplacement() {
        assertEquals(
                "zookeeper is not a recognized option; there is no ZooKeeper any more, use --bootstrap-server host:port",
                probe("--zookeeper", "localhost:2181").firstErrorLine());
        assertTrue(probe("--broker-list=a:1").firstErrorLine().endsWith("use --bootstrap-server host:port"));
    }

    @Test
    void aFailureIsShownWithoutWrappersAndWithoutAStackTrace() {
        Exception wrapped =
                new ExecutionException(new CompletionException(new TopicExistsException("Topic 't' already exists.")));
        CommandResult result = CommandResult.run(new Probe(wrapped));
        assertEquals(1, result.status());
        assertEquals("Topic 't' already exists." + System.lineSeparator(), result.err());
        assertFalse(result.err().contains("\tat "));
    }

    @Test
    void aClientThatCannotBeCreatedReportsTheInvalidConfig() {
        Exception e = new KafkaException(
                "Failed to create new KafkaAdminClient",
                new ConfigException("Invalid url in bootstrap.servers: localhost"));
        assertEquals("Invalid url in bootstrap.servers: localhost", Launcher.errorMessage(e));
    }

    @Test
    void anExceptionWithoutAMessageIsShownByItsClassName() {
        assertEquals("java.lang.IllegalStateException", Launcher.errorMessage(new IllegalStateException()));
    }

    @Test
    void helpAndVersionSucceed() {
        assertEquals(0, probe("--help").status());
        assertTrue(probe("-h").out().startsWith("Usage: probe.sh"));
        String version = probe("--version").out().strip();
        assertTrue(version.startsWith("Odradek " + BuildInfo.CURRENT.version() + " (Kafka clients "), version);
        assertTrue(version.endsWith("), commit " + BuildInfo.CURRENT.commit()), version);
    }
}
