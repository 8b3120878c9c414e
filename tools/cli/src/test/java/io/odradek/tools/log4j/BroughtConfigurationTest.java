package io.odradek.tools.log4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.ConfigurationFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BroughtConfigurationTest {

    /** The format that Apache Kafka 4 ships. */
    private static final String YAML = """
            Configuration:
              Properties:
                Property:
                  - name: "logPattern"
                    value: "4 %p %m%n"
              Appenders:
                Console:
                  name: STDOUT
                  PatternLayout:
                    pattern: "${logPattern}"
                RollingFile:
                  - name: KafkaAppender
                    fileName: "FOLDER/server.log"
                    filePattern: "FOLDER/server.log.%d{yyyy-MM-dd-HH}"
                    PatternLayout:
                      pattern: "${logPattern}"
                    TimeBasedTriggeringPolicy:
                      modulate: true
                      interval: 1
              Loggers:
                Root:
                  level: INFO
                  AppenderRef:
                    - ref: STDOUT
                    - ref: KafkaAppender
                Logger:
                  - name: quiet
                    level: WARN
            """;

    /** The format that Apache Kafka 3 shipped. */
    private static final String LOG4J_1 = """
            log4j.rootLogger=INFO, stdout, kafkaAppender
            log4j.appender.stdout=org.apache.log4j.ConsoleAppender
            log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
            log4j.appender.stdout.layout.ConversionPattern=1 %p %m%n
            log4j.appender.kafkaAppender=org.apache.log4j.DailyRollingFileAppender
            log4j.appender.kafkaAppender.DatePattern='.'yyyy-MM-dd-HH
            log4j.appender.kafkaAppender.File=${brought.folder}/server.log
            log4j.appender.kafkaAppender.layout=org.apache.log4j.PatternLayout
            log4j.appender.kafkaAppender.layout.ConversionPattern=1 %p %m%n
            log4j.logger.quiet=WARN
            """;

    private static final String LOG4J_2 = """
            appender.file.type = File
            appender.file.name = KafkaAppender
            appender.file.fileName = ${sys:brought.folder}/server.log
            appender.file.layout.type = PatternLayout
            appender.file.layout.pattern = 2 %p %m%n
            logger.quiet.name = quiet
            logger.quiet.level = WARN
            rootLogger.level = INFO
            rootLogger.appenderRef.file.ref = KafkaAppender
            """;

    @TempDir
    private Path directory;

    private String console = "";

    @AfterEach
    void tidyUp() {
        ConfigurationFactory.resetConfigurationFactory();
        System.clearProperty("brought.folder");
        System.clearProperty("odradek.log4j.built.in");
    }

    /** Logs a line of each kind with {@code file}, and returns the content of server.log. */
    private String log(Path file) throws IOException {
        System.setProperty("brought.folder", directory.toString());
        PrintStream err = System.err;
        ByteArrayOutputStream stderr = new ByteArrayOutputStream();
        System.setErr(new PrintStream(stderr, true, StandardCharsets.UTF_8));
        try (LoggerContext context = new LoggerContext("brought", null, file.toUri())) {
            new BroughtConfiguration();
            context.start();
            context.getLogger("loud").info("a line");
            context.getLogger("quiet").info("too low");
            context.getLogger("loud").log(Level.ERROR, "an error");
        } finally {
            System.setErr(err);
        }
        console = stderr.toString(StandardCharsets.UTF_8);
        Path log = directory.resolve("server.log");
        return Files.exists(log) ? Files.readString(log) : "";
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text.replace("FOLDER", directory.toString()));
    }

    @Test
    void apacheKafka4sConfigurationWorks() throws IOException {
        assertEquals("4 INFO a line\n4 ERROR an error\n", log(file("log4j2.yaml", YAML)));
        assertEquals("", console);
    }

    @Test
    void apacheKafka3sConfigurationWorks() throws IOException {
        assertEquals("1 INFO a line\n1 ERROR an error\n", log(file("log4j.properties", LOG4J_1)));
        assertEquals("", console);
    }

    /** The file name is no guide: Apache Kafka's images have shipped both formats under either name. */
    @Test
    void theKeysDistinguishLog4j1FromLog4j2() throws IOException {
        assertEquals("2 INFO a line\n2 ERROR an error\n", log(file("log4j.properties", LOG4J_2)));
        assertEquals("", console);
    }

    @Test
    void aByteOrderMarkIsSkipped() throws IOException {
        assertEquals("1 INFO a line\n1 ERROR an error\n", log(file("log4j.properties", "\uFEFF" + LOG4J_1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    log4j2.yaml       | Configuration: {Loggers: [  | line
                    log4j2.yaml       | Configuration:\\n  a: b\\n c: d | line 3
                    log4j2.yaml       | ''                          | root logger
                    log4j2.yaml       | just words                  | root logger
                    log4j2.xml        | <Configuration><Loggers>    | line 1
                    log4j.properties  | log4j.rootLogger=INFO, gone | root logger
                    log4j.properties  | log4j.logger.kafka=INFO     | root logger
                    log4j.properties  | a=\\u00                     | u
                    log4j2.properties | rootLogger.level=INFO       | root logger
                    log4j.conf        | log4j.rootLogger=INFO       | .properties
                    """)
    void aBrokenFileGivesOneLineAndFallsBackToTheBuiltIn(String name, String text, String cause) throws IOException {
        Path builtIn = file("built-in.properties", LOG4J_2);
        System.setProperty("odradek.log4j.built.in", builtIn.toString());
        Path broken = file(name, text.replace("\\n", "\n"));
        assertEquals("2 INFO a line\n2 ERROR an error\n", log(broken), () -> console);
        assertEquals(1, console.lines().count(), console);
        assertTrue(console.contains(broken.toString()), console);
        assertTrue(console.contains(cause), console);
        assertFalse(console.contains("Exception"), console);
    }

    @Test
    void aMissingFileIsReported() throws IOException {
        log(directory.resolve("log4j2.yaml"));
        assertTrue(console.contains("there is no such file"), console);
        assertTrue(console.contains("an error"), "commands have a log, too: " + console);
        log(Files.createDirectory(directory.resolve("log4j.properties")));
        assertTrue(console.contains("is a directory"), console);
    }

    /** One broken appender does not disable the others. */
    @Test
    void aPartialErrorIsReportedAndTheRestApplies() throws IOException {
        Path file = file("log4j.properties", LOG4J_1 + "log4j.appender.gone=Gone\nlog4j.logger.x=INFO, gone\n");
        assertEquals("1 INFO a line\n1 ERROR an error\n", log(file));
        assertEquals(1, console.lines().count(), console);
        assertTrue(console.contains("Gone"), console);
    }

    @ParameterizedTest
    @CsvSource(nullValues = "none", textBlock = """
                    /etc/kafka/log4j.properties,        /etc/kafka/log4j.properties
                    file:/etc/kafka/log4j.properties,   /etc/kafka/log4j.properties
                    file:///etc/kafka/log4j.properties, /etc/kafka/log4j.properties
                    file:config/log4j.properties,       config/log4j.properties
                    file:/a%20b/log4j2.yaml,            /a b/log4j2.yaml
                    https://logs/log4j2.yaml,           none
                    'a.xml,b.xml',                      none
                    '',                                 none
                    """)
    void filesAreNamedInManyWays(String location, String path) {
        assertEquals(Optional.ofNullable(path).map(Path::of), ConfigurationFile.path(location));
    }
}
