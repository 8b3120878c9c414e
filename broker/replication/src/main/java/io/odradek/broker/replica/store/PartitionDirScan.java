package io.odradek.broker.replica.store;

import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.dir.ReplicaSwap;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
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
     * The directory of one partition.
     *
     * @param readable false if this user may not read it, so that its topic is unknown
     */
    record PartitionDir(Path path, Optional<UUID> topicId, boolean readable) {}

    private static final Logger LOG = LoggerFactory.getLogger(PartitionDirScan.class);
    private static final String METADATA = "__cluster_metadata";

    /** The most directory names that one warning lists. */
    private static final int MAX_NAMES_LOGGED = 10;

    /** Blocks. Fails only if the disk does. */
    static PartitionDirScan of(Disk disk, Path directory) throws IOException {
        PartitionDirScan scan = new PartitionDirScan(new LinkedHashMap<>(), new ArrayList<>());
        List<String> unknown = new ArrayList<>();
        for (Path entry : disk.list(directory)) {
            String name = String.valueOf(entry.getFileName());
            if (disk.isDirectory(entry) && !scan.add(disk, entry, name) && !isIgnorable(name)) {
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

    /** False for names that would resolve to the metadata log, or to a path outside the directory. */
    static boolean isValidReplicaName(Partition partition) {
        return !partition.topic().equals(METADATA)
                && ReplicaFolder.replica(partition.topic() + "-" + partition.partition()) != null;
    }

    /** Hidden directories, and those that file systems create in their root. */
    private static boolean isIgnorable(String name) {
        return name.startsWith(".") || name.equals("lost+found");
    }

    /** Returns false if no broker created the entry. */
    private boolean add(Disk disk, Path entry, String name) throws IOException {
        if (ReplicaFolder.isAside(name, ReplicaSwap.DELETED) || ReplicaFolder.isAside(name, ReplicaSwap.FUTURE)) {
            leftovers.add(entry);
            return true;
        }
        ReplicaFolder.@Nullable Replica replica = ReplicaFolder.replica(name);
        if (replica == null) {
            return ReplicaFolder.isAside(name, ReplicaFolder.STRAY) || ReplicaFolder.isAside(name, ReplicaSwap.MOVED);
        }
        if (replica.topic().equals(METADATA)) {
            return true;
        }
        @Nullable PartitionDir partition = inspect(disk, entry);
        if (partition != null) {
            partitionDir.put(new Partition(replica.topic(), replica.partition()), partition);
        }
        return partition != null;
    }

    /** Null if it holds something other than a log. An empty directory is what a crash leaves of a new partition. */
    private static @Nullable PartitionDir inspect(Disk disk, Path entry) throws IOException {
        try {
            Optional<UUID> topicId = PartitionMetadata.read(disk, entry);
            return topicId.isPresent()
                            || PartitionMetadata.hasLog(disk, entry)
                            || disk.list(entry).isEmpty()
                    ? new PartitionDir(entry, topicId, true)
                    : null;
        } catch (IOException e) {
            boolean readable = switch (LogException.categoryOf(e)) {
                case CORRUPT -> true;
                case BLOCKED -> false;
                case FULL, RETRIABLE, CLOSED, FAILED -> throw e;
            };
            LOG.warn("Failed to read the topic id of {}: {}", entry, LogException.reason(e));
            return new PartitionDir(entry, Optional.empty(), readable);
        }
    }
}
