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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    @ParameterizedTest
    @CsvSource({"-XX:MaxRAM=512m, 1024|2048|4096", "-XX:MaxRAMPercentage=1, 1024|2048|4096", "-Xmx48m, 48"})
    void onlyAnExplicitSizeMakesTheHeapSmallerThanInEarlierReleases(
            String options, String heapMiB, @TempDir Path directory) throws IOException {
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
        Matcher heap = Pattern.compile("-XX:MaxHeapSize=(\\d+)").matcher(output);
        assertTrue(heap.find(), output);
        assertTrue(String.valueOf(Long.parseLong(heap.group(1)) >> 20).matches(heapMiB), output);
    }

    @ParameterizedTest
    @CsvSource({
        "1000000, 0::/, memory.max, max, 1g",
        "4194304, 0::/, memory.max, max, 1g",
        "16000000, 0::/, memory.max, max, 2g",
        "32700000, 0::/, memory.max, max, 4g",
        "unknown, 0::/, memory.max, max, 1g",
        "32700000, 0::/, memory.max, 536870912, 1g",
        "32700000, 0::/, memory.max, 4294967296, 1g",
        "32700000, 0::/, memory.max, 5368709120, 2g",
        "4194304, 0::/, memory.max, 34359738368, 1g",
        "32700000, 0::/system.slice/kafka.service, system.slice/kafka.service/memory.max, 4294967296, 1g",
        "32700000, 0::/system.slice/kafka.service, system.slice/memory.max, 8589934592, 2g",
        "32700000, 0::/system.slice/kafka.service, user.slice/memory.max, 4294967296, 4g",
        "32700000, 4:memory:/docker/a:b, memory/memory.limit_in_bytes, 4294967296, 1g",
        "32700000, 4:memory:/, memory/memory.limit_in_bytes, 9223372036854771712, 4g"
    })
    void theDefaultHeapGrowsOnlyIfBothTheMachineAndTheCgroupHaveMemoryForIt(
            String totalKiB, String cgroup, String limitFile, String limit, String heap, @TempDir Path root)
            throws IOException, InterruptedException {
        write(root.resolve("proc/meminfo"), "MemTotal:       " + totalKiB + " kB\nMemFree: 1 kB");
        write(root.resolve("proc/self/cgroup"), "5:cpu,cpuacct:/other\n" + cgroup);
        write(root.resolve("sys/fs/cgroup").resolve(limitFile), limit);
        String script = Distribution.underTest()
                .script("odradek-env.sh")
                .toAbsolutePath()
                .toString();
        Process shell = new ProcessBuilder("bash", "-euc", ". \"$0\"; default_heap .; echo \"$REPLY\"", script)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        assertEquals(heap + "\n", new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(0, shell.waitFor());
    }

    private static void write(Path file, String lines) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, lines + "\n");
    }
}
