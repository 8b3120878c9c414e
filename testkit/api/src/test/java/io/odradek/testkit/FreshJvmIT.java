package io.odradek.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests what only the first cluster of a JVM can show. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "creates a symbolic link")
final class FreshJvmIT {
    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void killProcesses() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void aClusterIgnoresTheApplicationsSettingsPrintsNothingAndChangesNothing() throws Exception {
        Process probe = start(
                "-ea",
                "-Duser.language=tr",
                "-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider",
                "-Dlog4j2.configurationFile=absent.xml",
                "-Dlog4j2.debug=true",
                "-Dio.netty.maxDirectMemory=1",
                "-Dio.netty.allocator.type=absent",
                "-Dio.netty.customResourceLeakDetector=absent.Detector",
                "-Dio.grpc.netty.shaded.io.netty.maxDirectMemory=1");
        assertTrue(probe.waitFor(2, TimeUnit.MINUTES), "The JVM does not exit");
        assertEquals("done", output().strip());
    }

    private String output() throws Exception {
        return new String(Files.readAllBytes(directory.resolve("output")), UTF_8);
    }

    private Process start(String... options) throws Exception {
        Path kit = location(OdradekCluster.class);
        Path copy = Files.createDirectory(directory.resolve("a b%20#c")).resolve(kit.getFileName());
        // The JVM resolves links, so only a copy has the awkward path. An unpackaged kit is a directory.
        if (Files.isDirectory(kit)) {
            Files.createSymbolicLink(copy, kit);
        } else {
            Files.copy(kit, copy);
        }
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(List.of(options));
        command.addAll(List.of(
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("t m p")),
                "-cp",
                copy + File.pathSeparator + location(FreshJvmProbe.class),
                FreshJvmProbe.class.getName()));
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        processes.add(builder.start());
        return processes.getLast();
    }

    private static Path location(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
