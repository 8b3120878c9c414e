package io.odradek.it.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Everything that was fsynced survives a power failure, and nothing else does. */
final class PowerLossDiskTest {
    private final Path root;
    private final Path store;
    private Disk disk;

    PowerLossDiskTest(@TempDir Path temp) throws IOException {
        this.root = temp.resolve("live");
        this.store = temp.resolve("store");
        Files.createDirectories(root.resolve("old"));
        Files.writeString(root.resolve("old/meta"), "formatted");
        this.disk = new PowerLossDisk(root, store);
    }

    @BeforeEach
    void existingFilesSurvive() throws IOException {
        powerFailure();
        assertEquals("formatted", Files.readString(root.resolve("old/meta")));
    }

    @Test
    void bytesThatWereNotSyncedAreGone() throws IOException {
        DiskFile file = create("f");
        write(file, "kept", 0);
        file.sync();
        disk.syncDirectory(root);
        write(file, "KEPT and lost", 0);
        assertEquals("KEPT and lost", Files.readString(root.resolve("f")));
        powerFailure();
        assertEquals("kept", Files.readString(root.resolve("f")));
    }

    @Test
    void aNameThatWasNotSyncedIsGone() throws IOException {
        DiskFile file = create("f");
        write(file, "bytes", 0);
        file.sync();
        powerFailure();
        assertFalse(disk.exists(root.resolve("f")));
    }

    @Test
    void aNameWithoutSyncedBytesIsAnEmptyFile() throws IOException {
        write(create("f"), "bytes", 0);
        disk.syncDirectory(root);
        powerFailure();
        assertEquals("", Files.readString(root.resolve("f")));
    }

    @Test
    void truncationIsLostOrKeptWithTheWritesAfterIt() throws IOException {
        DiskFile file = create("f");
        write(file, "0123456789", 0);
        file.sync();
        disk.syncDirectory(root);
        file.truncate(4);
        write(file, "ab", 4);
        powerFailure();
        assertEquals("0123456789", Files.readString(root.resolve("f")));
        file = disk.open(root.resolve("f"), Disk.Mode.READ_WRITE);
        file.truncate(4);
        write(file, "ab", 4);
        file.sync();
        powerFailure();
        assertEquals("0123ab", Files.readString(root.resolve("f")));
    }

    @Test
    void renamesAndDeletionsNeedADirectoryFsync() throws IOException {
        DiskFile file = create("a");
        write(file, "a", 0);
        file.sync();
        disk.syncDirectory(root);
        disk.rename(root.resolve("a"), root.resolve("b"));
        disk.delete(root.resolve("old/meta"));
        powerFailure();
        assertTrue(disk.exists(root.resolve("a")));
        assertTrue(disk.exists(root.resolve("old/meta")));
        disk.rename(root.resolve("a"), root.resolve("b"));
        disk.delete(root.resolve("old/meta"));
        disk.syncDirectory(root);
        disk.syncDirectory(root.resolve("old"));
        powerFailure();
        assertEquals(List.of(root.resolve("b"), root.resolve("old")), disk.list(root));
        assertEquals("a", Files.readString(root.resolve("b")));
        assertEquals(List.of(), disk.list(root.resolve("old")));
    }

    @Test
    void renamedDirectoryKeepsItsSyncedFiles() throws IOException {
        Path directory = root.resolve("t-0");
        disk.createDirectories(directory);
        DiskFile file = create("t-0/f");
        write(file, "f", 0);
        file.sync();
        disk.syncDirectory(directory);
        disk.rename(directory, root.resolve("t-1"));
        disk.syncDirectory(root);
        powerFailure();
        assertFalse(disk.exists(directory));
        assertEquals("f", Files.readString(root.resolve("t-1/f")));
    }

    @Test
    void aFileSyncedUnderItsNewNameKeepsItsBytes() throws IOException {
        DiskFile file = create("f.tmp");
        write(file, "one", 0);
        disk.rename(root.resolve("f.tmp"), root.resolve("f"));
        write(file, "two", 3);
        file.sync();
        disk.syncDirectory(root);
        powerFailure();
        assertEquals("onetwo", Files.readString(root.resolve("f")));
    }

    @Test
    void randomWritesAndTruncationsEndAsLastSynced() throws IOException {
        long seed = Long.getLong("odradek.firstSeed", 1);
        var random = new Random(seed);
        for (int round = 0; round < 30; round++) {
            DiskFile file = disk.open(root.resolve("f"), Disk.Mode.CREATE);
            disk.syncDirectory(root);
            for (int step = 0; step < 40; step++) {
                switch (random.nextInt(5)) {
                    case 0 -> file.truncate(random.nextInt((int) file.size() + 1));
                    case 1 -> file.sync();
                    default -> {
                        byte[] bytes = new byte[1 + random.nextInt(50)];
                        random.nextBytes(bytes);
                        file.write(ByteBuffer.wrap(bytes), random.nextInt((int) file.size() + 1));
                    }
                }
            }
            file.sync();
            byte[] synced = Files.readAllBytes(root.resolve("f"));
            file.write(ByteBuffer.wrap(new byte[100]), 0);
            powerFailure();
            assertEquals(
                    ByteBuffer.wrap(synced), ByteBuffer.wrap(Files.readAllBytes(root.resolve("f"))), "seed " + seed);
        }
    }

    private DiskFile create(String name) throws IOException {
        return disk.open(root.resolve(name), Disk.Mode.CREATE);
    }

    private static void write(DiskFile file, String text, long position) throws IOException {
        file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), position);
    }

    private void powerFailure() {
        disk = new PowerLossDisk(root, store);
    }
}
