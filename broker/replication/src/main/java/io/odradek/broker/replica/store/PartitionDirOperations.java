package io.odradek.broker.replica.store;

import io.odradek.broker.replica.store.SuspendedLogWorker.Work;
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
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, renames and deletes partition directories. All methods block and run on I/O threads; the caller must hold the
 * partition's name ({@link PartitionTaskSerializer}) until their callback, if any. A disk failure takes the log directory
 * offline.
 */
final class PartitionDirOperations {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionDirOperations.class);
    private static final long RETRY_NANOS = 500_000_000;
    private static final long QUARANTINE_FREE_BYTES_MIN = 1L << 30;

    private final Disk disk;
    private final LogDirectories directories;
    private final Shard control;
    private final Function<Path, Executor> deletions;
    private volatile boolean stopped;

    /** @param deletions runs a log directory's deletions, and the changes that are repeated */
    PartitionDirOperations(Disk disk, LogDirectories directories, Shard control, Function<Path, Executor> deletions) {
        this.disk = disk;
        this.directories = directories;
        this.control = control;
        this.deletions = deletions;
    }

    /**
     * Makes a change that must not be left half done. A step that meets a shortage or lacks a permission is repeated
     * until it succeeds or the broker stops, so it must be safe to repeat.
     *
     * @param done receives the failure, or null, on an I/O thread
     */
    void change(LogDirectory directory, String action, Consumer<@Nullable IOException> done, Work... steps) {
        resume(directory, action, done, List.of(steps), false);
    }

    private void resume(
            LogDirectory directory,
            String action,
            Consumer<@Nullable IOException> done,
            List<Work> steps,
            boolean warned) {
        int next = 0;
        try {
            for (; next < steps.size(); next++) {
                if (!directory.isOnline()) {
                    throw new IOException(directory + " is offline");
                }
                steps.get(next).run(disk);
            }
        } catch (IOException e) {
            boolean repeats = !stopped && (LogException.isTransient(e) || e instanceof AccessDeniedException);
            if (!warned || !repeats) {
                LOG.warn("Failed to {}{}: {}", action, repeats ? "; retrying" : "", LogException.reason(e));
            }
            directories.check(directory, e);
            if (repeats) {
                List<Work> rest = steps.subList(next, steps.size());
                Runnable again = () ->
                        deletions.apply(directory.path()).execute(() -> resume(directory, action, done, rest, true));
                control.execute(() -> {
                    Shard.Timer _ = control.schedule(again, RETRY_NANOS);
                });
            } else {
                done.accept(e);
            }
            return;
        }
        done.accept(null);
    }

    /** The broker is stopping. Its next start completes what is half done. Thread-safe. */
    void stopRepeating() {
        stopped = true;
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
                        setAside(directory, path, Uuids.ZERO, ReplicaFolder.STRAY));
            }
            long now = control.wallClockMs();
            PartitionLog opened = owner.isEmpty()
                    ? PartitionLog.create(disk, path, topicId, config, info, directory.journal(), now)
                    : PartitionLog.open(disk, path, config, info, directory.journal(), now);
            opened.markJournalEntries(topicId);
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
    void renameAsStray(LogDirectory directory, Path path, UUID topicId) throws IOException {
        if (disk.exists(path)) {
            LOG.warn(
                    "No partition of this broker belongs to {} (its topic was deleted or moved while the"
                            + " broker or the disk was down). Renamed it to {}; delete it if the data is not"
                            + " needed.",
                    path,
                    setAside(directory, path, topicId, ReplicaFolder.STRAY));
        }
        disk.syncDirectory(directory.path());
    }

    /** Moves a corrupt log, if it exists, into the quarantine. */
    void quarantine(LogDirectory directory, Partition partition, Consumer<@Nullable IOException> done) {
        Path log = directory.pathOf(partition);
        List<Path> moved = new ArrayList<>();
        change(
                directory,
                "quarantine " + log,
                done,
                _ -> {
                    if (disk.exists(log)) {
                        Path target = Quarantine.unusedPath(disk, log, control.wallClockMs());
                        disk.rename(log, target);
                        moved.add(target);
                        LOG.warn("Quarantined {} as {}", log, target);
                    }
                },
                _ -> {
                    for (Path target : moved) {
                        disk.syncDirectory(Objects.requireNonNull(target.getParent()));
                        disk.syncDirectory(directory.path());
                    }
                });
    }

    void purgeQuarantine(LogDirectory directory, long retentionMs) {
        try {
            Quarantine.purge(disk, directory.path(), control.wallClockMs() - retentionMs, QUARANTINE_FREE_BYTES_MIN);
        } catch (IOException e) {
            LOG.warn("Failed to purge the quarantine of {}: {}", directory, LogException.reason(e));
            directories.check(directory, e);
        }
    }

    /**
     * Renames a log, if it exists, which frees its name, and then deletes it in the background. After a crash the next
     * start completes the deletion.
     *
     * @param renamed runs once the name is free, or the rename has failed for good
     */
    void delete(LogDirectory directory, Path log, UUID topicId, Runnable renamed) {
        List<Path> moved = new ArrayList<>();
        change(
                directory,
                "delete " + log,
                failure -> {
                    if (failure == null) {
                        moved.forEach(path -> deletions.apply(directory.path()).execute(() -> remove(directory, path)));
                    }
                    renamed.run();
                },
                _ -> {
                    if (disk.exists(log)) {
                        moved.add(setAside(directory, log, topicId, ReplicaSwap.DELETED));
                    }
                },
                _ -> disk.syncDirectory(directory.path()));
    }

    /** Returns the new path, which is at the top of the log directory. The caller fsyncs that. */
    private Path setAside(LogDirectory directory, Path from, UUID topicId, String suffix) throws IOException {
        Path to = ReplicaFolder.freeAside(
                disk, directory.path().resolve(from.getFileName()), KafkaUuid.print(topicId), suffix);
        disk.rename(from, to);
        return to;
    }

    /** Deletes a directory that has been set aside. */
    void remove(LogDirectory directory, Path toDelete) {
        change(directory, "delete " + toDelete, _ -> {}, _ -> {
            if (deleteFiles(toDelete)) {
                disk.delete(toDelete);
                disk.syncDirectory(directory.path());
                LOG.info("Deleted {}.", toDelete);
            }
        });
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
