package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image's scripts, without a container: a clean stop, the idle mode and the downgrade. */
@SideBySide
final class ImageMaintenanceIT {
    private final int ports = Ports.freeTen();

    @TempDir
    @SuppressWarnings("NullAway.Init") // Injected.
    private Path image;

    @BeforeEach
    void unpack() throws IOException {
        Command.of("cp", "-r", "../deploy/docker", image.toString()).run().ok();
        Files.createSymbolicLink(
                image.resolve("bin"), Distribution.underTest().home().resolve("bin"));
    }

    @Test
    void aNodeStopsWithStatusZeroAndCanThenBeDowngraded() throws Exception {
        assertEquals(0, stopAfter("entrypoint.sh", "Kafka Server started"));
        assertTrue(Files.exists(image.resolve("data/data-format")));
        assertTrue(downgrade().contains("is in the format of release 0.3.0"));
        assertFalse(Files.exists(image.resolve("data/data-format")));
    }

    /** The kernel drops a signal for a container's first process unless that process handles it. */
    @Test
    void theEntryPointHandlesAStopWhileItFormats() throws Exception {
        Path slow = image.resolve("docker/format.sh");
        Files.writeString(slow, "#!/bin/sh\necho Formatting; sleep 3\n");
        assertEquals(0, stopAfter("entrypoint.sh", "Formatting"));
    }

    @Test
    void neitherIdlingNorADowngradeFormatsABlankVolume() throws Exception {
        assertEquals(0, stopAfter("idle.sh", "is idle"));
        assertTrue(Files.readString(image.resolve("work/server.properties")).contains("log.dirs=" + image));
        assertTrue(downgrade().contains("Nothing was converted"));
        assertFalse(Files.exists(image.resolve("data")));
    }

    private Map<String, String> variables() {
        return Map.of(
                "KAFKA_LISTENERS", "PLAINTEXT://127.0.0.1:%d1,CONTROLLER://127.0.0.1:%1$d0".formatted(ports),
                "KAFKA_LOG_DIRS", image.resolve("data").toString(),
                "ODRADEK_CONFIG_DIR", image.resolve("work").toString());
    }

    private String downgrade() {
        return Command.of(image.resolve("docker/downgrade.sh").toString())
                .environment(variables())
                .run()
                .ok();
    }

    /** Runs a script until it prints {@code words}, sends SIGTERM, and returns the exit status. */
    private int stopAfter(String script, String words) throws Exception {
        Path log = image.resolve("console.log");
        var builder = new ProcessBuilder(image.resolve("docker").resolve(script).toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables());
        Process process = builder.start();
        try {
            Await.until(
                    script + " to start or exit",
                    Duration.ofMinutes(3),
                    () -> !process.isAlive() || Files.readString(log).contains(words));
            assertTrue(process.isAlive(), Files.readString(log));
            process.destroy();
            assertTrue(process.waitFor(1, TimeUnit.MINUTES));
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
