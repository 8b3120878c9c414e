package io.odradek.broker.replica.store;

import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.Uuids;
import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.dir.ReplicaSwap;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.PartitionMetadata;
import io.odradek.log.partition.Quarantine;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, renames and deletes partition directories. All methods block and run on I/O threads; the caller must hold the
 * partition's name ({@link PartitionTaskSerializer}). A disk failure takes the log directory offline.
 */
final class PartitionDirOperations {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionDirOperations.class);
    private static final long QUARANTINE_FREE_BYTES_MIN = 1L << 30;

    private final Disk disk;
    private final LogDirectories directories;
    private final Shard clock;

    PartitionDirOperations(Disk disk, LogDirectories directories, Shard clock) {
        this.disk = disk;
        this.directories = directories;
        this.clock = clock;
    }

    /**
     * Whether a log of that name exists and may belong to this topic. I/O errors are left for {@link #open} to report.
     */
    boolean holds(LogDirectory directory, Partition partition, UUID topicId) {
        Path path = directory.pathOf(partition);
        try {
            if (!disk.isDirectory(path)) {
                return false;
            }
            Optional<UUID> owner = PartitionMetadata.read(disk, path);
            return owner.isPresent() ? owner.get().equals(topicId) : PartitionMetadata.hasLog(disk, path);
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * Opens or creates a partition's log. Anything else that has its name, such as another topic's log, is renamed as a
     * stray.
     *
     * @param watermark its checkpointed high watermark
     */
    LogOpenResult open(
            LogDirectory directory,
            Partition partition,
            UUID topicId,
            LogConfig config,
            OpenInfo info,
            long watermark) {
        Path path = directory.pathOf(partition);
        try {
            Optional<UUID> owner = disk.isDirectory(path) ? PartitionMetadata.read(disk, path) : Optional.empty();
            if (owner.isPresent() && !owner.get().equals(topicId)) {
                renameAsStray(directory, path, owner.get());
                owner = Optional.empty();
            } else if (owner.isEmpty() && isForeign(path)) {
                LOG.warn(
                        "{} is not a partition log, but a partition needs its name; renamed it to {}.",
                        path,
                        renameWithSuffix(directory, path, Uuids.ZERO, ReplicaFolder.STRAY));
            }
            long now = clock.wallClockMs();
            PartitionLog opened = owner.isEmpty()
                    ? PartitionLog.create(disk, path, topicId, config, info, directory.journal(), now)
                    : PartitionLog.open(disk, path, config, info, directory.journal(), now);
            return new LogOpenResult.Ready(opened, watermark);
        } catch (IOException e) {
            directories.check(directory, e);
            return new LogOpenResult.Failed(e instanceof LogException known ? known : cannotOpen(path, e), watermark);
        }
    }

    /** Whether the path holds something that is not a log, not even an incomplete one. */
    private boolean isForeign(Path path) throws IOException {
        return disk.isDirectory(path)
                ? !disk.list(path).isEmpty() && !PartitionMetadata.hasLog(disk, path)
                : disk.exists(path);
    }

    static LogException cannotOpen(Path path, IOException cause) {
        return new LogException(
                LogException.categoryOf(cause), "Cannot open " + path + ": " + LogException.reason(cause), cause);
    }

    /** Renames a directory that the metadata does not assign to this broker; nothing is deleted. */
    void renameAsStray(LogDirectory directory, Path path, UUID topicId) {
        @Nullable Path renamed = renameWithSuffix(directory, path, topicId, ReplicaFolder.STRAY);
        if (renamed != null) {
            LOG.warn(
                    "No partition of this broker belongs to {} (its topic was deleted or moved while the"
                            + " broker or the disk was down). Renamed it to {}; delete it if the data is not"
                            + " needed.",
                    path,
                    renamed);
        }
    }

    /** Moves a corrupt log into the quarantine. Returns the failure, or null on success. */
    @Nullable
    LogException quarantine(LogDirectory directory, Partition partition) {
        Path path = directory.pathOf(partition);
        try {
            if (disk.exists(path)) {
                LOG.warn("Quarantined {} as {}", path, Quarantine.moveLog(disk, path, clock.wallClockMs()));
            }
            return null;
        } catch (IOException e) {
            directories.check(directory, e);
            return cannotOpen(path, e);
        }
    }

    void purgeQuarantine(LogDirectory directory, long retentionMs) {
        try {
            Quarantine.purge(disk, directory.path(), clock.wallClockMs() - retentionMs, QUARANTINE_FREE_BYTES_MIN);
        } catch (IOException e) {
            LOG.warn("Failed to purge the quarantine of {}: {}", directory, LogException.reason(e));
            directories.check(directory, e);
        }
    }

    /**
     * Renames a partition's directory for deletion, which frees its name; after a crash the next start completes the
     * deletion.
     *
     * @return the directory to delete; null if there is none
     */
    @Nullable
    Path renameForDeletion(LogDirectory directory, Partition partition, UUID topicId) {
        return renameWithSuffix(directory, directory.pathOf(partition), topicId, ReplicaSwap.DELETED);
    }

    /** Returns the new path; null if there is nothing to rename or the rename fails. */
    private @Nullable Path renameWithSuffix(LogDirectory directory, Path from, UUID topicId, String suffix) {
        try {
            if (!disk.exists(from)) {
                return null;
            }
            Path to = ReplicaFolder.freeAside(disk, from, KafkaUuid.print(topicId), suffix);
            disk.rename(from, to);
            disk.syncDirectory(parent(from));
            return to;
        } catch (IOException e) {
            LOG.warn("Failed to rename {}: {}", from, LogException.reason(e), e);
            directories.check(directory, e);
            return null;
        }
    }

    private static Path parent(Path path) {
        @Nullable Path parent = path.getParent();
        if (parent == null) {
            throw new IllegalArgumentException("The path has no parent: " + path);
        }
        return parent;
    }

    void remove(LogDirectory directory, Path toDelete) {
        try {
            if (!deleteFiles(toDelete)) {
                return;
            }
            disk.delete(toDelete);
            disk.syncDirectory(directory.path());
            LOG.info("Deleted {}.", toDelete);
        } catch (IOException e) {
            LOG.warn("Failed to delete {}; retrying at the next start: {}", toDelete, LogException.reason(e));
            directories.check(directory, e);
        }
    }

    /** Returns false if a file cannot be deleted yet: on NFS, files that another process has open remain. */
    private boolean deleteFiles(Path toDelete) throws IOException {
        for (Path file : disk.list(toDelete)) {
            try {
                disk.delete(file);
            } catch (IOException e) {
                if (LogException.categoryOf(e) != LogException.Category.BLOCKED) {
                    throw e;
                }
            }
        }
        List<Path> remaining = disk.list(toDelete);
        if (!remaining.isEmpty()) {
            LOG.warn(
                    "Failed to delete all of {}: {} is still in use or may not be deleted. Retrying at"
                            + " the next start.",
                    toDelete,
                    remaining.getFirst().getFileName());
        }
        return remaining.isEmpty();
    }
}
