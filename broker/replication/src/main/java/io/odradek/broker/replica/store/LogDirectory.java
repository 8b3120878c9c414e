package io.odradek.broker.replica.store;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.log.dir.RetainedReplicaFiles;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.io.Disk;
import io.odradek.log.journal.Journal;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.partition.FailedFlushMarker;
import io.odradek.log.partition.FormatMigration;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One directory of {@code log.dirs}: the partitions in it and their checkpointed offsets. Confined to the control event
 * loop after {@link #scan}; its files are written by I/O threads.
 */
public final class LogDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirectory.class);
    private static final String PAGE_CACHE_MARKER = ".page-cache";

    private final Disk disk;
    private final Path path;
    private final UUID id;
    private final AtomicBoolean offline = new AtomicBoolean();
    private final boolean clean;
    private final boolean usedPageCache;
    private final long servedOffset;
    private final boolean blank;
    private final Map<Partition, PartitionDirScan.PartitionDir> partitionDir;
    private final List<Path> leftovers;
    private List<RetainedReplicaFiles.Found> retained;
    private final Map<Partition, Long> watermarks;
    private final Map<Partition, Long> recoveryPoints;
    private final Map<Partition, Long> logStarts;
    private final Map<Partition, Long> cleaned;

    /** Partitions that were removed from memory, but may still be in the checkpoint files. */
    private final Set<Partition> removedButOnDisk = new HashSet<>();

    /** For restored logs that have not been opened yet, whether they were closed cleanly. */
    private final Map<Partition, Boolean> restoredClean = new HashMap<>();

    /** The logs that were closed half changed, and have not been recovered since. Thread-safe. */
    private final Set<Path> interrupted = ConcurrentHashMap.newKeySet();

    private final Journal journal;
    private final CheckpointFile watermarkFile;
    private final CheckpointFile recoveryFile;
    private final CheckpointFile logStartFile;
    private final CheckpointFile cleanedFile;

    private LogDirectory(
            Disk disk,
            Path path,
            UUID id,
            Map<Partition, PartitionDirScan.PartitionDir> partitionDir,
            List<Path> leftovers)
            throws IOException {
        this.disk = disk;
        this.path = path;
        this.id = id;
        this.partitionDir = partitionDir;
        this.leftovers = leftovers;
        this.retained = RetainedReplicaFiles.list(disk, path);
        this.journal = new Journal(disk, path);
        this.watermarkFile = new CheckpointFile(disk, path, CheckpointFile.HIGH_WATERMARKS);
        this.recoveryFile = new CheckpointFile(disk, path, CheckpointFile.RECOVERY_POINTS);
        this.logStartFile = new CheckpointFile(disk, path, CheckpointFile.LOG_START_OFFSETS);
        this.cleanedFile = new CheckpointFile(disk, path, CheckpointFile.CLEANED_OFFSETS);
        this.watermarks = read(watermarkFile);
        this.recoveryPoints = read(recoveryFile);
        this.logStarts = read(logStartFile);
        this.cleaned = read(cleanedFile);
        this.usedPageCache = disk.exists(path.resolve(PAGE_CACHE_MARKER));
        this.clean = CleanShutdownMarker.take(disk, path);
        this.servedOffset = ServedOffset.read(disk, path);
        this.blank =
                partitionDir.isEmpty() && watermarks.isEmpty() && !clean && !RetainedReplicaFiles.hasAny(disk, path);
    }

    /** Reads the directory's contents. Blocks; call before anything else uses the directory. */
    static LogDirectory scan(Disk disk, Path path, UUID id) throws IOException {
        return scan(disk, path, id, disk.list(path), Runnable::run);
    }

    /** Like {@link #scan(Disk, Path, UUID)}, given the directory's listing and threads on which to read it. */
    static LogDirectory scan(Disk disk, Path path, UUID id, List<Path> entries, Executor io) throws IOException {
        var migration = new FormatMigration(disk, path);
        PartitionDirScan scan = PartitionDirScan.of(disk, path, entries, migration, io);
        migration.finish();
        LogDirectory directory = new LogDirectory(disk, path, id, scan.partitionDir(), scan.leftovers());
        if (FailedFlushMarker.exists(disk, path)) {
            directory.rewriteAfterFailedFlush();
        }
        return directory;
    }

    /** Rewrites the logs' unflushed tails after a failed fsync. The marker stays until every log has been rewritten. */
    private void rewriteAfterFailedFlush() throws IOException {
        boolean all = true;
        for (Partition partition : partitionDir.keySet()) {
            try {
                FailedFlushMarker.rewriteUnflushed(disk, pathOf(partition), recoveryPoint(partition));
            } catch (IOException e) {
                if (LogException.categoryOf(e) != LogException.Category.BLOCKED) {
                    throw e;
                }
                all = false;
                LOG.warn("Failed to rewrite {} after a failed fsync: {}", pathOf(partition), LogException.reason(e));
            }
        }
        if (all) {
            FailedFlushMarker.remove(disk, path);
        }
    }

    /** An unreadable file is treated as empty: these files only save work, or name data that is deleted soon. */
    private static Map<Partition, Long> read(CheckpointFile file) throws IOException {
        try {
            return new HashMap<>(file.read());
        } catch (IOException e) {
            switch (LogException.categoryOf(e)) {
                case CORRUPT, BLOCKED ->
                    LOG.warn(
                            "Ignoring an unreadable checkpoint file, which will be rewritten: {}",
                            LogException.reason(e));
                case FULL, RETRIABLE, CLOSED, FAILED -> throw e;
            }
            return new HashMap<>();
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }

    public Path path() {
        return path;
    }

    /** The path at which a partition of that name is, or would be. */
    Path pathOf(Partition topicPartition) {
        return PartitionDirScan.pathOf(path, topicPartition);
    }

    public boolean holds(PartitionLog replica) {
        return path.equals(replica.directory().getParent());
    }

    /** Thread-safe. */
    Journal journal() {
        return journal;
    }

    /** The directory id in the metadata. */
    public UUID id() {
        return id;
    }

    /** The metadata offset as of which it was last in use before this start; 0 if unknown. */
    long servedOffset() {
        return servedOffset;
    }

    /** Whether its disk has not failed. Thread-safe. */
    boolean isOnline() {
        return !offline.get();
    }

    /** Whether the directory still exists. Thread-safe; blocks. */
    boolean exists() {
        try {
            return disk.isDirectory(path);
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns true for the first caller only. Thread-safe. */
    boolean takeOffline() {
        return offline.compareAndSet(false, true);
    }

    boolean wasCleanShutdown() {
        return clean;
    }

    /** Whether there is no trace of partitions: a new disk, or a new broker. */
    boolean isBlank() {
        return blank;
    }

    Map<Partition, PartitionDirScan.PartitionDir> partitionDir() {
        return partitionDir;
    }

    /** The directories of deleted partitions that still exist. */
    List<Path> leftovers() {
        return leftovers;
    }

    /** The logs of deleted topics that were found at startup. Only the first call returns them. */
    List<RetainedReplicaFiles.Found> takeRetained() {
        List<RetainedReplicaFiles.Found> found = retained;
        retained = List.of();
        return found;
    }

    long watermark(Partition topicPartition) {
        return watermarks.getOrDefault(topicPartition, 0L);
    }

    long recoveryPoint(Partition topicPartition) {
        return recoveryPoints.getOrDefault(topicPartition, 0L);
    }

    /** The checkpointed state that is needed to open a partition's log. */
    OpenInfo openInfo(Partition topicPartition) {
        return new OpenInfo(
                restoredClean.getOrDefault(topicPartition, clean) && !interrupted.contains(pathOf(topicPartition)),
                recoveryPoint(topicPartition),
                logStart(topicPartition),
                cleaned.getOrDefault(topicPartition, 0L),
                durableOffset(topicPartition),
                watermarks.containsKey(topicPartition) || recoveryPoints.containsKey(topicPartition));
    }

    /** The high watermark, where the flush policy guarantees that the records below it were fsynced. */
    long durableOffset(Partition topicPartition) {
        return mayLackUnflushed() && !restoredClean.containsKey(topicPartition) ? 0 : watermark(topicPartition);
    }

    /** Whether the previous process acknowledged records from the page cache, and crashed. */
    boolean mayLackUnflushed() {
        return usedPageCache && !clean;
    }

    /** Records the flush policy for the next start; durable with the directory's next fsync. Thread-safe; blocks. */
    void markFlushPolicy(Durability durability) throws IOException {
        if (durability == Durability.PAGE_CACHE) {
            disk.open(path.resolve(PAGE_CACHE_MARKER), Disk.Mode.CREATE).close();
        } else if (usedPageCache) {
            disk.delete(path.resolve(PAGE_CACHE_MARKER));
        }
    }

    long logStart(Partition topicPartition) {
        return logStarts.getOrDefault(topicPartition, 0L);
    }

    /** Takes over the offsets of a log that has come back from {@code .deleted}, if they are known. */
    void restored(Partition topicPartition, Optional<RetainedReplicaFiles.State> retained) {
        retained.ifPresent(state -> update(
                topicPartition,
                new LogCheckpoint(
                        topicPartition.topic(),
                        topicPartition.partition(),
                        state.highWatermark(),
                        state.recoveryPoint(),
                        state.logStartOffset(),
                        state.cleanedTo())));
        restoredClean.put(
                topicPartition, retained.map(RetainedReplicaFiles.State::clean).orElse(false));
    }

    /** The log has been opened, so its state at the restore is outdated. */
    void opened(Partition topicPartition) {
        restoredClean.remove(topicPartition);
    }

    void markInterrupted(PartitionLog log) {
        interrupted.add(log.directory());
    }

    void markRecovered(Partition topicPartition) {
        interrupted.remove(pathOf(topicPartition));
    }

    boolean hasInterruptedLogs() {
        return !interrupted.isEmpty();
    }

    void update(Partition topicPartition, LogCheckpoint checkpoint) {
        watermarks.put(topicPartition, checkpoint.highWatermark());
        recoveryPoints.put(topicPartition, checkpoint.recoveryPoint());
        if (checkpoint.logStartOffset() > 0) {
            logStarts.put(topicPartition, checkpoint.logStartOffset());
        } else {
            logStarts.remove(topicPartition);
        }
        if (checkpoint.cleanedTo() > 0) {
            cleaned.put(topicPartition, checkpoint.cleanedTo());
        } else {
            cleaned.remove(topicPartition);
        }
    }

    /** Records that a replica exists here. */
    void created(Partition topicPartition) {
        watermarks.putIfAbsent(topicPartition, 0L);
    }

    int replicaCount() {
        return watermarks.size();
    }

    void remove(Partition topicPartition) {
        partitionDir.remove(topicPartition);
        interrupted.remove(pathOf(topicPartition));
        restoredClean.remove(topicPartition);
        boolean any = watermarks.remove(topicPartition) != null;
        any |= recoveryPoints.remove(topicPartition) != null;
        any |= logStarts.remove(topicPartition) != null;
        any |= cleaned.remove(topicPartition) != null;
        if (any) {
            removedButOnDisk.add(topicPartition);
        }
    }

    /**
     * Whether a checkpoint file may still have an entry for a removed partition of that name. The files identify
     * partitions by name only, so a new partition must not be created until the old entry is gone.
     */
    boolean hasStaleCheckpoint(Partition topicPartition) {
        return removedButOnDisk.contains(topicPartition);
    }

    /**
     * Takes a snapshot of the checkpoints on the control event loop, to be written by an I/O thread. On success
     * {@link CheckpointWrite#onWritten} must follow on the control event loop.
     */
    CheckpointWrite checkpoint() {
        Set<Partition> removed = Set.copyOf(removedButOnDisk);
        Map<Partition, Long> watermarks = new LinkedHashMap<>(this.watermarks);
        Map<Partition, Long> recoveryPoints = new LinkedHashMap<>(this.recoveryPoints);
        Map<Partition, Long> logStarts = new LinkedHashMap<>(this.logStarts);
        Map<Partition, Long> cleaned = new LinkedHashMap<>(this.cleaned);
        return new CheckpointWrite() {
            @Override
            public void run() throws IOException {
                // Log start offsets first: data below one may be deleted once it is written.
                logStartFile.writeWithChecksum(logStarts);
                recoveryFile.writeWithChecksum(recoveryPoints);
                watermarkFile.writeWithChecksum(watermarks);
                cleanedFile.writeWithChecksum(cleaned);
            }

            @Override
            public void onWritten() {
                removedButOnDisk.removeAll(removed);
            }
        };
    }

    /** A pending write of the checkpoint files, to be run on an I/O thread. */
    interface CheckpointWrite {
        void run() throws IOException;

        void onWritten();
    }
}
