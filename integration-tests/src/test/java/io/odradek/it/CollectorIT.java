package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which heap size and garbage collector {@code kafka-server-start.sh} selects for a node. */
@SideBySide
final class CollectorIT {
    @ParameterizedTest
    @CsvSource({
        "-Xmx1G -Xms1G, Serial",
        "-Xmx512m, Serial",
        "-Xms32m -Xmx2g, G1",
        "-Xmx12G -Xms32m, G1",
        "-Xmx2048M, G1",
        "-Xmx4g -XX:+UseParallelGC, Parallel"
    })
    void collectorDependsOnHeapSizeUnlessSpecified(String heap, String collector, @TempDir Path directory)
            throws IOException {
        // The JVM logs its collector before the node exits because of the empty configuration.
        Path config = Files.createFile(directory.resolve("server.properties"));
        String output = Command.script(Distribution.underTest(), "kafka-server-start.sh", config.toString())
                .environment(Map.of(
                        "KAFKA_HEAP_OPTS", heap, "KAFKA_GC_LOG_OPTS", "-Xlog:gc", "LOG_DIR", directory.toString()))
                .run()
                .all();
        assertTrue(output.contains("Using " + collector), output);
    }

    /** {@code -XX:MaxRAM} stands for the memory of the machine or container. */
    @ParameterizedTest
    @CsvSource({
        "-XX:MaxRAM=512m, 256",
        "-XX:MaxRAM=4g, 2048",
        "-XX:MaxRAM=4g -Xmx48m, 48",
        "-XX:MaxRAM=8g -XX:MaxRAMPercentage=75, 6144"
    })
    void theHeapIsHalfOfTheMemoryUnlessSpecified(String options, long heapMiB, @TempDir Path directory)
            throws IOException {
        Path config = Files.createFile(directory.resolve("server.properties"));
        String output = Command.script(Distribution.underTest(), "kafka-server-start.sh", config.toString())
                .environment(Map.of(
                        "KAFKA_HEAP_OPTS",
                        "",
                        "KAFKA_OPTS",
                        options + " -XX:+PrintCommandLineFlags -version",
                        "LOG_DIR",
                        directory.toString()))
                .run()
                .all();
        assertTrue(output.contains("-XX:MaxHeapSize=" + (heapMiB << 20) + " "), output);
    }

    @ParameterizedTest
    @CsvSource({
        "32700000, max, true",
        "32700000, 9223372036854771712, true",
        "32700000, 34359738368, true",
        "32700000, 4294967296, false",
        "16000000, max, false",
        "unknown, max, false"
    })
    void memoryIsLargeOnlyIfBothTheMachineAndTheCgroupHaveIt(
            String totalKiB, String limit, boolean large, @TempDir Path directory)
            throws IOException, InterruptedException {
        Files.writeString(directory.resolve("meminfo"), "MemTotal:       " + totalKiB + " kB\nMemFree: 1 kB\n");
        Files.writeString(directory.resolve("limit"), limit + "\n");
        String script = Distribution.underTest()
                .script("odradek-env.sh")
                .toAbsolutePath()
                .toString();
        Process shell = new ProcessBuilder("bash", "-euc", ". \"$0\"; has_large_memory meminfo missing limit", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        assertEquals("", new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(large ? 0 : 1, shell.waitFor());
    }
}
