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
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.RollingFileAppender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Log4j configuration that the distribution ships. */
final class NodeLogTest {
    private static final Path CONFIGURATION = Path.of("../../deploy/src/config/log4j2.xml");

    @TempDir
    Path logs;

    @Test
    void keepsTenFilesOverAllDays() throws Exception {
        for (int day = 1; day <= 15; day++) {
            Path old = logs.resolve(
                    "server.log." + LocalDate.now(ZoneId.systemDefault()).minusDays(day) + "-1");
            Files.writeString(old, "old");
            Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(day, ChronoUnit.DAYS)));
        }
        System.setProperty("kafka.logs.dir", logs.toString());
        try (LoggerContext context = new LoggerContext("test", null, CONFIGURATION.toUri())) {
            context.start();
            RollingFileAppender file = context.getConfiguration().getAppender("file");
            file.getManager().rollover();
            // Files are deleted on a thread of log4j's own.
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            while (kept().size() != 10 && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
        } finally {
            System.clearProperty("kafka.logs.dir");
        }
        assertEquals(10, kept().size(), () -> "kept " + kept());
        assertTrue(kept().contains(
                        "server.log." + LocalDate.now(ZoneId.systemDefault()).minusDays(1) + "-1"));
    }

    private List<String> kept() {
        try (Stream<Path> files = Files.list(logs)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("server.log."))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
