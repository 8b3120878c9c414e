package io.odradek.broker.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.support.ManualShard;
import io.odradek.common.id.KafkaUuid;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WrappedDisk;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.FormatMigration;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The broker starts whatever a log directory contains, and does not touch files that are not its own. */
final class PartitionDirScanTest {
    private static final UUID TOPIC = new UUID(7, 7);
    private static final Partition ORDERS = new Partition("orders", 0);

    @TempDir
    private Path directory;

    private final ManualShard control = new ManualShard();
    private final List<String> failures = new ArrayList<>();
    private final List<Runnable> deletions = new ArrayList<>();

    private Path createDirectory(String name, String... files) throws IOException {
        Path created = Files.createDirectories(directory.resolve(name));
        for (String file : files) {
            Path path = created.resolve(file);
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.writeString(path, "mine");
        }
        return created;
    }

    private void log(Disk disk, String name) throws IOException {
        PartitionLog.create(disk, directory.resolve(name), TOPIC, LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0)
                .close(true);
    }

    private LogDirectory scan(Disk disk) throws IOException {
        return LogDirectory.scan(disk, directory, new UUID(1, 1));
    }

    private static PartitionDirScan.PartitionDir partitionDir(LogDirectory scanned, Partition partition) {
        return Objects.requireNonNull(scanned.partitionDir().get(partition));
    }

    private PartitionDirOperations partitions(Disk disk, LogDirectory scanned) {
        List<LogDirectory> all = List.of(scanned);
        LogDirFailureHandler failed =
                new LogDirFailureHandler(all, _ -> false, control, (_, callback) -> callback.run(), failures::add);
        return new PartitionDirOperations(disk, new LogDirectories(all, failed), control, _ -> deletions::add);
    }

    @Test
    void foreignDirectoriesAreNeitherFoundNorDeleted() throws IOException {
        Disk disk = new NioDisk();
        log(disk, "orders-0");
        List<Path> foreign = List.of(
                createDirectory("backup-202612191200", "orders-0/00000000000000000000.log"),
                createDirectory("backup-20261219", "orders-0/00000000000000000000.log"),
                createDirectory(".Trash-1000", "files/a"),
                createDirectory("lost+found"),
                createDirectory("please-do-not-delete", "a"),
                createDirectory("my files-3", "a"));
        Files.writeString(directory.resolve("payments-0"), "a file");
        Files.createSymbolicLink(directory.resolve("nowhere-0"), Path.of("/none"));
        LogDirectory scanned = scan(disk);
        assertEquals(Set.of(ORDERS), scanned.partitionDir().keySet());
        assertEquals(List.of(), scanned.leftovers());
        foreign.forEach(path -> assertTrue(Files.exists(path), path::toString));
    }

    /** Partition directories that hold only their topic id, enough for three I/O tasks. */
    private int createManyPartitions() throws IOException {
        int count = 2 * PartitionDirScan.ENTRIES_PER_TASK + 1;
        for (int i = 0; i < count; i++) {
            Files.writeString(
                    createDirectory("orders-" + i).resolve("partition.metadata"),
                    "version: 0\ntopic_id: " + KafkaUuid.print(TOPIC) + "\n");
        }
        return count;
    }

    @Test
    void manyPartitionsAreScannedInParallelWithOneReadEach() throws IOException {
        int count = createManyPartitions();
        var operations = new AtomicInteger();
        Disk disk = new WrappedDisk(new NioDisk()) {
            @Override
            public DiskFile open(Path path, Mode mode) throws IOException {
                operations.incrementAndGet();
                return super.open(path, mode);
            }

            @Override
            public boolean isDirectory(Path path) throws IOException {
                operations.incrementAndGet();
                return super.isDirectory(path);
            }

            @Override
            public List<Path> list(Path path) throws IOException {
                operations.incrementAndGet();
                return super.list(path);
            }
        };
        List<Path> entries = disk.list(directory);
        new FormatMigration(disk, directory).finish();
        var upToDate = new FormatMigration(disk, directory);
        operations.set(0);
        var tasks = new AtomicInteger();
        PartitionDirScan scan = PartitionDirScan.of(disk, directory, entries, upToDate, task -> {
            tasks.incrementAndGet();
            Thread.ofPlatform().start(task);
        });
        assertEquals(count, scan.partitionDir().size());
        assertEquals(
                Set.of(new PartitionDirScan.PartitionDir(Optional.of(TOPIC), true)),
                Set.copyOf(scan.partitionDir().values()));
        assertEquals(count, operations.get());
        assertEquals(3, tasks.get());
    }

    @Test
    void diskFailureInOneTaskFailsTheScan() throws IOException {
        createManyPartitions();
        var failure = new IOException("Input/output error");
        Disk disk = new WrappedDisk(new NioDisk()) {
            @Override
            public DiskFile open(Path path, Mode mode) throws IOException {
                if (path.startsWith(directory.resolve("orders-400"))) {
                    throw failure;
                }
                return super.open(path, mode);
            }
        };
        assertSame(failure, assertThrows(IOException.class, () -> scan(disk)));
    }

    @Test
    void unreadablePartitionDirectoryDoesNotPreventStartup() throws IOException {
        log(new NioDisk(), "orders-0");
        log(new NioDisk(), "secret-0");
        Disk disk = new WrappedDisk(new NioDisk()) {
            @Override
            public DiskFile open(Path path, Mode mode) throws IOException {
                if (path.toString().contains("secret")) {
                    throw new AccessDeniedException(path.toString());
                }
                return super.open(path, mode);
            }
        };
        LogDirectory scanned = scan(disk);
        assertTrue(partitionDir(scanned, ORDERS).readable());
        assertFalse(partitionDir(scanned, new Partition("secret", 0)).readable());
    }

    @Test
    void corruptMetadataAndCheckpointFilesAreIgnored() throws IOException {
        Disk disk = new NioDisk();
        log(disk, "orders-0");
        Files.writeString(directory.resolve("orders-0/partition.metadata"), "version: 0\nx\n");
        Files.writeString(directory.resolve(CheckpointFile.HIGH_WATERMARKS), "");
        Files.writeString(directory.resolve(CheckpointFile.RECOVERY_POINTS), "0\n7\norders");
        Files.createDirectory(directory.resolve(CheckpointFile.LOG_START_OFFSETS));
        LogDirectory scanned = scan(disk);
        assertEquals(Optional.empty(), partitionDir(scanned, ORDERS).topicId());
        assertEquals(0, scanned.recoveryPoint(ORDERS));
    }

    /** From the second time on both target names exist, which must not be mistaken for a disk failure. */
    @Test
    void sameNameCanBeRenamedAsStrayAndDeletedRepeatedly() throws IOException {
        Disk disk = new NioDisk();
        LogDirectory scanned = scan(disk);
        PartitionDirOperations partitions = partitions(disk, scanned);
        for (int i = 0; i < 3; i++) {
            log(disk, "orders-0");
            partitions.renameAsStray(scanned, directory.resolve("orders-0"), TOPIC);
            log(disk, "orders-0");
            partitions.delete(scanned, scanned.pathOf(ORDERS), TOPIC, () -> {});
        }
        control.run();
        assertFalse(Files.exists(directory.resolve("orders-0")));
        assertEquals(List.of(), failures);
        LogDirectory next = scan(disk);
        assertEquals(3, next.leftovers().size());
        next.leftovers().forEach(path -> partitions.remove(next, path));
        assertEquals(List.of(), scan(disk).leftovers());
    }

    /** As on NFS, where deleting an open file renames it instead. */
    @Test
    void undeletableFileDoesNotFailTheLogDirectory() throws IOException {
        Disk disk = new WrappedDisk(new NioDisk()) {
            @Override
            public void delete(Path path) throws IOException {
                if (path.toString().endsWith(".log")) {
                    Files.move(path, path.resolveSibling(".nfs0001"));
                } else if (!path.endsWith(".nfs0001")) {
                    super.delete(path);
                }
            }
        };
        log(new NioDisk(), "orders-0");
        LogDirectory scanned = scan(disk);
        PartitionDirOperations partitions = partitions(disk, scanned);
        partitions.delete(scanned, scanned.pathOf(ORDERS), TOPIC, () -> {});
        deletions.getFirst().run();
        Path toDelete = scan(disk).leftovers().getFirst();
        partitions.remove(scanned, toDelete);
        control.run();
        assertTrue(Files.exists(toDelete));
        assertEquals(List.of(), failures);
        partitions(new NioDisk(), scanned).remove(scanned, toDelete);
        assertFalse(Files.exists(toDelete));
    }

    @Test
    void partitionDisplacesAForeignFileOrDirectoryWithItsName() throws IOException {
        Disk disk = new NioDisk();
        for (String name : List.of("a-file", "a-folder")) {
            Path taken = directory.resolve(name + "-0");
            if (name.equals("a-file")) {
                Files.writeString(taken, "mine");
            } else {
                createDirectory(name + "-0", "notes/a.txt");
            }
            LogDirectory scanned = scan(disk);
            LogOpenResult opened = partitions(disk, scanned)
                    .open(scanned, new Partition(name, 0), TOPIC, LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
            assertTrue(opened instanceof LogOpenResult.Ready, opened::toString);
            try (var entries = Files.list(directory)) {
                assertTrue(entries.anyMatch(
                        path -> String.valueOf(path.getFileName()).startsWith(name + "-0.")
                                && path.toString().endsWith("-stray")));
            }
        }
        assertEquals(List.of(), failures);
    }

    @Test
    void missingLogDirectoryFailsRegardlessOfTheError() throws IOException {
        Path missing = Files.createDirectory(directory.resolve("disk"));
        Disk disk = new NioDisk();
        LogDirectory scanned = LogDirectory.scan(disk, missing, new UUID(1, 1));
        PartitionDirOperations partitions = partitions(disk, scanned);
        log(disk, "disk/orders-0");
        Disk gone = new WrappedDisk(disk) {
            @Override
            public void rename(Path from, Path to) throws IOException {
                Files.move(missing, directory.resolve("elsewhere"));
                super.rename(from, to);
            }
        };
        partitions(gone, scanned).delete(scanned, scanned.pathOf(ORDERS), TOPIC, () -> {});
        assertEquals(List.of(), deletions);
        control.run();
        assertEquals(1, failures.size());
        assertFalse(partitions.holds(scanned, ORDERS, TOPIC));
    }
}
