package io.odradek.log.dir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReplicaFolderTest {
    private static final String ID = "AAAAAAAAAAcAAAAAAAAABw";

    @TempDir
    private Path directory;

    private final NioDisk disk = new NioDisk();

    @Test
    void replicasAreNamedByTopicAndNumber() {
        assertEquals(new ReplicaFolder.Replica("a-1.b_c", 20), ReplicaFolder.replica("a-1.b_c-20"));
        assertEquals(new ReplicaFolder.Replica("t", Integer.MAX_VALUE), ReplicaFolder.replica("t-2147483647"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup-202612191200",
                "t-2147483648",
                "orders-007",
                "my files-3",
                "lost+found",
                "-1",
                "orders",
                "orders-0.bak"
            })
    void otherNamesAreNotReplicas(String name) {
        assertNull(ReplicaFolder.replica(name));
    }

    @Test
    void onlyDirectoriesRenamedByABrokerAreToBeDeleted() {
        assertTrue(ReplicaFolder.isAside("t-0." + ID + "-delete", ReplicaSwap.DELETED));
        assertTrue(ReplicaFolder.isAside("t-0." + "0a".repeat(16) + "-delete", "-delete"));
        assertTrue(ReplicaFolder.isAside("t-0." + ID + ".2-delete", ReplicaSwap.DELETED));
        assertFalse(ReplicaFolder.isAside("please-do-not-delete", ReplicaSwap.DELETED));
        assertFalse(ReplicaFolder.isAside("old.logs-2-delete", ReplicaSwap.DELETED));
        assertFalse(ReplicaFolder.isAside("t-0." + ID + "-delete", ReplicaSwap.FUTURE));
    }

    @Test
    void aSuffixedNameIsUnusedAndNotTooLong() throws IOException {
        for (String topic : List.of("t", "t".repeat(249))) {
            Path replica = directory.resolve(topic + "-12");
            for (int i = 0; i < 3; i++) {
                Path renamed = ReplicaFolder.freeAside(disk, replica, ID, ReplicaFolder.STRAY);
                assertFalse(Files.exists(renamed));
                Files.createDirectory(renamed);
                String name = String.valueOf(renamed.getFileName());
                assertTrue(name.contains("-12." + ID), name);
                assertTrue(ReplicaFolder.isAside(name, ReplicaFolder.STRAY), name);
            }
        }
    }

    /** Recovery must not rename a user's directory that happens to end in -moved. */
    @Test
    void anUnrelatedDirectoryIsNotTreatedAsAMove() throws IOException {
        Path unrelated = Files.createDirectory(directory.resolve("photos-of-a-long-summer-by-the-sea-2026-moved"));
        ReplicaSwap.recover(disk, List.of(directory));
        assertTrue(Files.exists(unrelated));
    }
}
