package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NativeFolderTest {
    private static final String SNAPPY = "org.xerial.snappy.tempdir";
    private static final String ZSTD = "ZstdTempFolder";
    private static final String NETTY = "io.netty.native.workdir";

    @TempDir
    private Path directory;

    private final String usual = System.getProperty("java.io.tmpdir");

    @AfterEach
    void restore() {
        System.setProperty("java.io.tmpdir", usual);
        Stream.of(SNAPPY, ZSTD, NETTY).forEach(System::clearProperty);
    }

    @Test
    void theTemporaryDirectoryIsUsedIfLibrariesLoadFromIt() throws IOException {
        System.setProperty("java.io.tmpdir", directory.toString());
        assertEquals(Optional.of(directory), NativeFolder.choose(List.of()));
        assertNull(System.getProperty(ZSTD));
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(0, left.count());
        }
    }

    /** Files cannot be created in /proc, as on a read-only file system. */
    @Test
    void otherwiseTheFirstUsableAlternativeIsChosen() {
        System.setProperty("java.io.tmpdir", "/proc");
        System.setProperty(ZSTD, "/opt/native");
        assertEquals(Optional.of(directory), NativeFolder.choose(List.of(Path.of("/proc/1"), directory)));
        assertEquals(directory.toString(), System.getProperty(SNAPPY));
        assertEquals(directory.toString(), System.getProperty(NETTY));
        assertEquals("/opt/native", System.getProperty(ZSTD), "the operator's setting is kept");
        assertEquals(Optional.empty(), NativeFolder.choose(List.of(Path.of("/proc/1"))));
    }
}
