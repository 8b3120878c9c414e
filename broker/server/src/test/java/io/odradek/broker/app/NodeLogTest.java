package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.RollingFileAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the Log4j configurations that the distribution ships. */
final class NodeLogTest {
    private static final Path SHIPPED = Path.of("../../deploy/src/config");

    @TempDir
    Path logs;

    static List<Path> withFiles() throws IOException {
        try (Stream<Path> files = Files.list(SHIPPED)) {
            return files.filter(file -> file.getFileName().toString().matches(".*log4j2(?!-console).*"))
                    .toList();
        }
    }

    @BeforeEach
    void setLogDirectory() {
        System.setProperty("kafka.logs.dir", logs.toString());
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty("kafka.logs.dir");
        System.clearProperty("odradek.console.level");
    }

    @ParameterizedTest
    @MethodSource("withFiles")
    void keepsTenFilesOfBoundedSizeOverAllDays(Path configuration) throws Exception {
        String prefix = configuration.toString().contains("connect-") ? "connect.log." : "server.log.";
        for (int day = 1; day <= 15; day++) {
            Path old =
                    logs.resolve(prefix + LocalDate.now(ZoneId.systemDefault()).minusDays(day) + "-1");
            Files.writeString(old, "old");
            Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(day, ChronoUnit.DAYS)));
        }
        try (LoggerContext context = new LoggerContext("test", null, configuration.toUri())) {
            context.start();
            RollingFileAppender file = context.getConfiguration().getAppender("file");
            assertTrue(file.getTriggeringPolicy().toString().contains("SizeBased"));
            file.getManager().rollover();
            // Files are deleted on a thread of log4j's own.
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            while (kept().size() != 10 && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
        }
        assertEquals(10, kept().size(), () -> "kept " + kept());
        assertTrue(
                kept().contains(prefix + LocalDate.now(ZoneId.systemDefault()).minusDays(1) + "-1"));
    }

    /** A daemon's console is a file that nothing rotates. */
    @Test
    void aConnectDaemonDoesNotRepeatItsLogOnTheConsole() {
        Path configuration = SHIPPED.resolve("connect-log4j2.xml");
        System.setProperty("odradek.console.level", "off");
        try (LoggerContext context = new LoggerContext("test", null, configuration.toUri())) {
            context.start();
            assertEquals(
                    Level.OFF,
                    context.getConfiguration()
                            .getRootLogger()
                            .getAppenderRefs()
                            .getFirst()
                            .getLevel());
        }
    }

    private List<String> kept() {
        try (Stream<Path> files = Files.list(logs)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains(".log."))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
