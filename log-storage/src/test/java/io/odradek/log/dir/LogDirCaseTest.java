package io.odradek.log.dir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class LogDirCaseTest {
    private static final Path FIRST = Path.of("/data/a");
    private static final Path SECOND = Path.of("/data/ab");

    private final Disk disk = new SimDisk(new SplittableRandom(1));

    @Test
    void caseSensitiveAndMissingDirectoriesNeedNoWrapper() throws IOException {
        disk.createDirectories(FIRST);
        assertSame(disk, LogDirCase.caseSensitive(disk, List.of(FIRST, SECOND)));
    }

    @Test
    void directoryWhoseProbeFailsOnceStaysFailed() throws IOException {
        disk.createDirectories(FIRST);
        disk.createDirectories(SECOND);
        Disk failsOnce = new WrappedDisk(disk) {
            private boolean failed;

            @Override
            public boolean exists(Path path) throws IOException {
                if (!failed) {
                    failed = true;
                    throw new IOException("Input/output error");
                }
                return super.exists(path);
            }
        };
        Disk guarded = LogDirCase.caseSensitive(failsOnce, List.of(FIRST, SECOND));
        IOException failure = assertThrows(IOException.class, () -> MetaProperties.read(guarded, FIRST));
        assertTrue(String.valueOf(failure.getMessage()).contains("Input/output error"));
        assertThrows(IOException.class, () -> guarded.list(FIRST));
        assertEquals(Optional.empty(), MetaProperties.read(guarded, SECOND));
    }
}
