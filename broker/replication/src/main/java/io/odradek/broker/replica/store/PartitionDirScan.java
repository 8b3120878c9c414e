package io.odradek.broker.replica.store;

import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.dir.ReplicaSwap;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.FormatMigration;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subdirectories of a log directory at startup. Those that no broker created, such as file system directories and
 * backups, are ignored and never prevent startup.
 *
 * @param partitionDir the partition directories
 * @param leftovers the directories that remain to be deleted
 */
record PartitionDirScan(Map<Partition, PartitionDir> partitionDir, List<Path> leftovers) {
    /**
     * What a partition's directory holds. The partitions of a topic share one instance.
     *
     * @param readable false if this user may not read it, so that its topic is unknown
     */
    record PartitionDir(Optional<UUID> topicId, boolean readable) {}

    /** A subdirectory; {@code partition} and {@code found} are null unless it holds a replica. */
    private record Entry(
            Path path,
            @Nullable Partition partition,
            @Nullable PartitionDir found) {}

    private static final Logger LOG = LoggerFactory.getLogger(PartitionDirScan.class);
    private static final String METADATA = "__cluster_metadata";

    /** The most directory names that one warning lists. */
    private static final int MAX_NAMES_LOGGED = 10;

    /** Entries per I/O task. After a reboot each costs a few random reads, which the disk serves faster in parallel. */
    static final int ENTRIES_PER_TASK = 256;

    /**
     * Blocks. Fails only if the disk does.
     *
     * @param entries the listing of {@code directory}
     * @param migration converts the logs of earlier releases
     * @param io inspects the entries, unless there are only a few
     */
    static PartitionDirScan of(Disk disk, Path directory, List<Path> entries, FormatMigration migration, Executor io)
            throws IOException {
        PartitionDirScan scan = new PartitionDirScan(LinkedHashMap.newLinkedHashMap(entries.size()), new ArrayList<>());
        List<String> unknown = new ArrayList<>();
        Map<String, String> topics = new HashMap<>();
        Map<PartitionDir, PartitionDir> distinct = new HashMap<>();
        for (Entry entry : inspectInParallel(disk, entries, migration, io)) {
            if (entry.partition != null && entry.found != null) {
                scan.partitionDir.put(
                        new Partition(
                                topics.computeIfAbsent(entry.partition.topic(), topic -> topic),
                                entry.partition.partition()),
                        distinct.computeIfAbsent(entry.found, found -> found));
                continue;
            }
            String name = String.valueOf(entry.path.getFileName());
            if (ReplicaFolder.isAside(name, ReplicaSwap.DELETED) || ReplicaFolder.isAside(name, ReplicaSwap.FUTURE)) {
                scan.leftovers.add(entry.path);
            } else if (!isIgnorable(name)) {
                unknown.add(name);
            }
        }
        if (!unknown.isEmpty()) {
            LOG.warn(
                    "Ignoring directories in {} that are not partitions: {}{}. Move them out of the log"
                            + " directory.",
                    directory,
                    String.join(", ", unknown.subList(0, Math.min(unknown.size(), MAX_NAMES_LOGGED))),
                    unknown.size() > MAX_NAMES_LOGGED ? " and " + (unknown.size() - MAX_NAMES_LOGGED) + " more" : "");
        }
        return scan;
    }

    static Path pathOf(Path logDirectory, Partition partition) {
        return logDirectory.resolve(partition.topic() + "-" + partition.partition());
    }

    /** False for names that would resolve to the metadata log, or to a path outside the directory. */
    static boolean isValidReplicaName(Partition partition) {
        return !partition.topic().equals(METADATA)
                && ReplicaFolder.replica(partition.topic() + "-" + partition.partition()) != null;
    }

    /** Hidden directories, those that file systems create in their root, the metadata log, and replicas that were set aside. */
    private static boolean isIgnorable(String name) {
        ReplicaFolder.@Nullable Replica replica = ReplicaFolder.replica(name);
        return name.startsWith(".")
                || name.equals("lost+found")
                || (replica != null && replica.topic().equals(METADATA))
                || ReplicaFolder.isAside(name, ReplicaFolder.STRAY)
                || ReplicaFolder.isAside(name, ReplicaSwap.MOVED);
    }

    private static List<Entry> inspectInParallel(Disk disk, List<Path> paths, FormatMigration migration, Executor io)
            throws IOException {
        if (paths.size() <= ENTRIES_PER_TASK) {
            return inspectAll(disk, paths, migration);
        }
        List<CompletableFuture<List<Entry>>> tasks = new ArrayList<>();
        for (int from = 0; from < paths.size(); from += ENTRIES_PER_TASK) {
            List<Path> part = paths.subList(from, Math.min(paths.size(), from + ENTRIES_PER_TASK));
            tasks.add(CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            return inspectAll(disk, part, migration);
                        } catch (IOException e) {
                            throw new CompletionException(e);
                        }
                    },
                    io));
        }
        try {
            CompletableFuture.allOf(tasks.toArray(CompletableFuture[]::new)).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e;
        }
        return tasks.stream().flatMap(task -> task.join().stream()).toList();
    }

    /** Omits the paths that are not directories. */
    private static List<Entry> inspectAll(Disk disk, List<Path> paths, FormatMigration migration) throws IOException {
        List<Entry> entries = new ArrayList<>(paths.size());
        for (Path path : paths) {
            ReplicaFolder.@Nullable Replica replica = ReplicaFolder.replica(String.valueOf(path.getFileName()));
            @Nullable
            PartitionDir found =
                    replica == null || replica.topic().equals(METADATA) ? null : inspect(disk, path, migration);
            if (replica != null && found != null) {
                entries.add(new Entry(path, new Partition(replica.topic(), replica.partition()), found));
            } else if (disk.isDirectory(path)) {
                entries.add(new Entry(path, null, null));
            }
        }
        return entries;
    }

    /** Null if it holds something other than a log. An empty directory is what a crash leaves of a new partition. */
    private static @Nullable PartitionDir inspect(Disk disk, Path entry, FormatMigration migration) throws IOException {
        try {
            migration.convert(entry);
            Optional<UUID> topicId = PartitionMetadata.read(disk, entry);
            return topicId.isPresent()
                            || (disk.isDirectory(entry)
                                    && (PartitionMetadata.hasLog(disk, entry)
                                            || disk.list(entry).isEmpty()))
                    ? new PartitionDir(topicId, true)
                    : null;
        } catch (IOException e) {
            if (!disk.isDirectory(entry)) {
                return null;
            }
            boolean readable = switch (LogException.categoryOf(e)) {
                case CORRUPT -> true;
                case BLOCKED -> false;
                case FULL, RETRIABLE, CLOSED, FAILED -> throw e;
            };
            LOG.warn("Failed to read the topic id of {}: {}", entry, LogException.reason(e));
            return new PartitionDir(Optional.empty(), readable);
        }
    }
}
