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
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The image's scripts, without a container: a clean stop, the idle mode and the first format. */
@SideBySide
final class ImageMaintenanceIT {
    private final int ports = Ports.freeTen();
    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    @SuppressWarnings("NullAway.Init") // Injected.
    private Path image;

    @BeforeEach
    void unpack() throws IOException {
        Command.of("cp", "-r", "../deploy/docker", image.toString()).run().ok();
        Files.createSymbolicLink(
                image.resolve("bin"), Distribution.underTest().home().resolve("bin"));
        variables.put("KAFKA_LISTENERS", "PLAINTEXT://127.0.0.1:%d1,CONTROLLER://127.0.0.1:%1$d0".formatted(ports));
        variables.put("KAFKA_LOG_DIRS", image.resolve("data").toString());
        variables.put("ODRADEK_CONFIG_DIR", image.resolve("work").toString());
    }

    @Test
    void aNodeStopsWithStatusZero() throws Exception {
        assertEquals(0, stopAfter("entrypoint.sh", "Kafka Server started"));
        assertTrue(Files.exists(image.resolve("data/data-format")));
    }

    /** Exits as a plug-in would, once the file that its argument names exists. */
    public static final class ExitingAgent {
        private ExitingAgent() {}

        public static void premain(String file) {
            Thread.ofPlatform().daemon().start(() -> {
                while (!Files.exists(Path.of(file))) {
                    LockSupport.parkNanos(50_000_000);
                }
                System.exit(0);
            });
        }
    }

    @Test
    void anExitWithoutASignalIsAFailure() throws Exception {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ExitingAgent.class.getName());
        String entry = ExitingAgent.class.getName().replace('.', '/') + ".class";
        try (var jar = new JarOutputStream(Files.newOutputStream(image.resolve("agent.jar")), manifest);
                var code = Objects.requireNonNull(ExitingAgent.class.getResourceAsStream("/" + entry))) {
            jar.putNextEntry(new JarEntry(entry));
            code.transferTo(jar);
        }
        variables.put("KAFKA_OPTS", "-javaagent:%s/agent.jar=%1$s/exit".formatted(image));
        assertEquals(
                1, endAfter("entrypoint.sh", "Kafka Server started", _ -> Files.createFile(image.resolve("exit"))));
        assertTrue(Files.readString(image.resolve("console.log")).contains("ExitingAgent"));
    }

    /** A plug-in that gives up while the node starts. */
    public static final class ExitingPolicy implements CreateTopicPolicy {
        @Override
        public void configure(Map<String, ?> configs) {
            System.exit(0);
        }

        @Override
        public void validate(RequestMetadata request) {}

        @Override
        public void close() {}
    }

    @Test
    void anExitDuringTheStartIsAFailure() throws Exception {
        variables.put(
                "CLASSPATH", Path.of("target/test-classes").toAbsolutePath().toString());
        variables.put("KAFKA_CREATE_TOPIC_POLICY_CLASS_NAME", ExitingPolicy.class.getName());
        var result = Command.of(image.resolve("docker/entrypoint.sh").toString())
                .environment(variables)
                .run();
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.err().contains("ExitingPolicy.configure"), result::toString);
    }

    /** The kernel drops a signal for a container's first process unless that process handles it. */
    @Test
    void theEntryPointHandlesAStopWhileItFormats() throws Exception {
        Path slow = image.resolve("docker/format.sh");
        Files.writeString(slow, "#!/bin/sh\necho Formatting; sleep 3\n");
        assertEquals(0, stopAfter("entrypoint.sh", "Formatting"));
    }

    @Test
    void idlingDoesNotFormatABlankVolume() throws Exception {
        assertEquals(0, stopAfter("idle.sh", "is idle"));
        assertTrue(Files.readString(image.resolve("work/server.properties")).contains("log.dirs=" + image));
        assertFalse(Files.exists(image.resolve("data")));
    }

    @ParameterizedTest
    @CsvSource({"Yes, is not formatted", "never, must be yes or no"})
    void aBlankVolumeIsNotFormattedIfAVariableForbidsIt(String value, String message) {
        variables.put("KAFKA_SKIP_KRAFT_STORAGE_INIT", value);
        assertRefusedToFormat("data", message);
    }

    @Test
    void aNodeThatHasHadDataDoesNotStartEmpty() throws Exception {
        assertEquals(0, stopAfter("entrypoint.sh", "Kafka Server started"));
        assertRefusedToFormat("data/logs", "data is in " + image.resolve("data"));
        assertRefusedToFormat("\"data\"", "has quotes");
        Files.move(image.resolve("data"), image.resolve("unmounted"));
        assertRefusedToFormat("data", "has had data");
    }

    private void assertRefusedToFormat(String directory, String message) {
        variables.put("KAFKA_LOG_DIRS", image.resolve(directory).toString());
        var result = Command.of(image.resolve("docker/entrypoint.sh").toString())
                .environment(variables)
                .run();
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.err().contains(message), result::toString);
        assertFalse(Files.exists(image.resolve(directory).resolve("meta.properties")));
    }

    private int stopAfter(String script, String words) throws Exception {
        return endAfter(script, words, Process::destroy);
    }

    private interface Ending {
        void begin(Process process) throws IOException;
    }

    /** Runs a script until it prints {@code words}, ends it, and returns the exit status. */
    private int endAfter(String script, String words, Ending ending) throws Exception {
        Path log = image.resolve("console.log");
        var builder = new ProcessBuilder(image.resolve("docker").resolve(script).toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            Await.until(
                    script + " to start or exit",
                    Duration.ofMinutes(3),
                    () -> !process.isAlive() || Files.readString(log).contains(words));
            assertTrue(process.isAlive(), Files.readString(log));
            ending.begin(process);
            assertTrue(process.waitFor(1, TimeUnit.MINUTES));
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
