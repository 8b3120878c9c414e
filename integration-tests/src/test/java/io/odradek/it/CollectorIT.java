package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which garbage collector {@code kafka-server-start.sh} selects for a node. */
@SideBySide
final class CollectorIT {
    @ParameterizedTest
    @CsvSource({
        "'', Serial",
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
}
