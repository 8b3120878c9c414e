package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LinkedDiskTest {

    private final LinkedDisk disk = new LinkedDisk(new NioDisk());
    private final Path original;
    private final Path linked;

    LinkedDiskTest(@TempDir Path directory) throws IOException {
        original = Files.writeString(directory.resolve("original.log"), "abcdef");
        linked = Files.createLink(directory.resolve("linked.log"), original);
        disk.pin(linked, 4);
    }

    private static String text(DiskFile file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(100);
        assertEquals(file.size(), file.read(bytes, 0));
        return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
    }

    @Test
    void allOpenHandlesSwitchToTheCopy() throws IOException {
        try (DiskFile first = disk.open(linked, Disk.Mode.READ_WRITE);
                DiskFile second = disk.open(linked, Disk.Mode.READ_WRITE)) {
            assertEquals("abcd", text(second));
            first.write(StandardCharsets.UTF_8.encode("X"), 1);
            second.write(StandardCharsets.UTF_8.encode("Y"), 4);
            assertEquals("aXcdY", text(first));
        }
        try (DiskFile again = disk.open(linked, Disk.Mode.READ)) {
            assertEquals("aXcdY", text(again));
        }
        assertEquals("abcdef", Files.readString(original));
    }

    @Test
    void aLateRepairDoesNotReplaceTheCompactedSegment() throws IOException {
        try (DiskFile held = disk.open(linked, Disk.Mode.READ_WRITE)) {
            disk.rename(Files.writeString(linked.resolveSibling("cleaned"), "compacted"), linked);
            held.write(StandardCharsets.UTF_8.encode("X"), 1);
        }
        try (DiskFile again = disk.open(linked, Disk.Mode.READ)) {
            assertEquals("compacted", text(again));
        }
        assertEquals("abcdef", Files.readString(original));
    }

    @Test
    void aPinOutlivesTheOriginalButNotItsSegment() throws IOException {
        Files.delete(original);
        try (DiskFile file = disk.open(linked, Disk.Mode.READ)) {
            assertEquals("abcd", text(file));
        }
        Files.delete(linked);
        disk.open(linked, Disk.Mode.CREATE).close();
        assertFalse(disk.isPinned(linked));
    }
}
