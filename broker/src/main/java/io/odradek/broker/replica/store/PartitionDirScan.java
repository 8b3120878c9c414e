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
 * The folders of a log directory at a start. What no broker made, as file systems, backups and
 * people do, is left alone; none of it is a reason not to start.
 *
 * @param partitionDir those of partitions
 * @param leftovers those that are to go
 */
record PartitionDirScan(Map<Partition, PartitionDir> partitionDir, List<Path> leftovers) {
    /**
     * What a directory holds of one partition.
     *
     * @param readable false where this user may not look into it: it may be anybody's
     */
    record PartitionDir(Path path, Optional<UUID> topicId, boolean readable) {}

    private static final Logger LOG = LoggerFactory.getLogger(PartitionDirScan.class);
    private static final String METADATA = "__cluster_metadata";

    /** So many are named in a warning. */
    private static final int MAX_NAMES_LOGGED = 10;

    /** Blocks. Fails only where the disk does. */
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
                    "What is no partition in {} is left alone: {}{}. Keep such things elsewhere.",
                    directory,
                    String.join(", ", unknown.subList(0, Math.min(unknown.size(), MAX_NAMES_LOGGED))),
                    unknown.size() > MAX_NAMES_LOGGED ? " and " + (unknown.size() - MAX_NAMES_LOGGED) + " more" : "");
        }
        return scan;
    }

    /** False for names that would lead to the controllers' log, or out of the directory. */
    static boolean isValidReplicaName(Partition partition) {
        return !partition.topic().equals(METADATA) && ReplicaFolder.replica(partition.topic() + "-" + partition.partition()) != null;
    }

    /** What file systems put into their roots, and what does not want to be seen. */
    private static boolean isIgnorable(String name) {
        return name.startsWith(".") || name.equals("lost+found");
    }

    /** False if it is not ours. */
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

    /** Null if it holds something else. An empty one is what a crash leaves of a new partition. */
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
            LOG.warn("Cannot tell whose {} is: {}", entry, LogException.reason(e));
            return new PartitionDir(entry, Optional.empty(), readable);
        }
    }
}
