package io.odradek.broker.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.HostLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProductionConcernTest {
    @ParameterizedTest
    @CsvSource({
        "/var/lib/odradek, 16384, 1280, ''",
        "/tmpdata/odradek, 16384, 1280, ''",
        "/tmp/../srv/odradek, 16384, 1280, ''",
        "/tmp/kafka-logs, 16384, 1280, temporary-directory",
        "/srv/../var/tmp/odradek, 16384, 1280, temporary-directory",
        "/dev/shm, 16384, 1280, temporary-directory",
        "/var/lib/odradek, 4096, 1280, open-files-low",
        "/var/lib/odradek, 16384, 1024, heap-above-memory",
        "/tmp, 1024, 512, temporary-directory open-files-low heap-above-memory"
    })
    void aNodeWithAHeapOfOneGibibyteIsChecked(String directory, long openFiles, long memoryMiB, String causes) {
        var limits = new HostLimits(openFiles, memoryMiB << 20, 1L << 30);
        assertEquals(
                causes,
                ProductionConcern.of(List.of(Path.of("/srv/first"), Path.of(directory)), limits).stream()
                        .map(ProductionConcern::cause)
                        .collect(Collectors.joining(" ")));
    }
}
