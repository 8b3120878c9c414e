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
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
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
    private final boolean lackedPartitions;
    private final Map<Partition, PartitionDirScan.PartitionDir> partitionDir;
    private final List<Path> leftovers;
    private List<RetainedReplicaFiles.Found> retained;
    private final Map<Partition, Offsets> offsets = new HashMap<>();

    /** Partitions that were removed from memory, but may still be in the checkpoint files. */
    private final Set<Partition> removedButOnDisk = new HashSet<>();

    /**
     * Whether a log was closed cleanly, where the directory's marker does not tell: from its restore, or an interrupted
     * change, until it is opened. Thread-safe.
     */
    private final Map<Path, Boolean> closedCleanly = new ConcurrentHashMap<>();

    private final Journal journal;

    /** A replica's entries in the checkpoint files; 0 where it has none. */
    private record Offsets(long watermark, long recoveryPoint, long logStart, long cleanedTo) {
        static final Offsets NONE = new Offsets(0, 0, 0, 0);
    }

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
        Map<Partition, Long> watermarks = read(CheckpointFile.HIGH_WATERMARKS);
        Map<Partition, Long> recoveryPoints = read(CheckpointFile.RECOVERY_POINTS);
        Map<Partition, Long> logStarts = read(CheckpointFile.LOG_START_OFFSETS);
        Map<Partition, Long> cleaned = read(CheckpointFile.CLEANED_OFFSETS);
        for (Map<Partition, Long> file : List.of(watermarks, recoveryPoints, logStarts, cleaned)) {
            file.keySet()
                    .forEach(name -> offsets.computeIfAbsent(
                            name,
                            _ -> new Offsets(
                                    watermarks.getOrDefault(name, 0L),
                                    recoveryPoints.getOrDefault(name, 0L),
                                    logStarts.getOrDefault(name, 0L),
                                    cleaned.getOrDefault(name, 0L))));
        }
        this.lackedPartitions = !partitionDir.keySet().containsAll(offsets.keySet());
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
    private Map<Partition, Long> read(String file) throws IOException {
        try {
            return new CheckpointFile(disk, path, file).read();
        } catch (IOException e) {
            switch (LogException.categoryOf(e)) {
                case CORRUPT, BLOCKED ->
                    LOG.warn(
                            "Ignoring an unreadable checkpoint file, which will be rewritten: {}",
                            LogException.reason(e));
                case FULL, RETRIABLE, CLOSED, FAILED -> throw e;
            }
            return Map.of();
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

    /** Whether its checkpoints named a partition that was not there at startup. Thread-safe. */
    boolean lackedPartitions() {
        return lackedPartitions;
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

    private Offsets offsetsOf(Partition topicPartition) {
        return offsets.getOrDefault(topicPartition, Offsets.NONE);
    }

    long watermark(Partition topicPartition) {
        return offsetsOf(topicPartition).watermark;
    }

    long recoveryPoint(Partition topicPartition) {
        return offsetsOf(topicPartition).recoveryPoint;
    }

    /** The checkpointed state that is needed to open a partition's log. */
    OpenInfo openInfo(Partition topicPartition) {
        Offsets known = offsetsOf(topicPartition);
        @Nullable Boolean ownClose = closedCleanly.get(pathOf(topicPartition));
        return new OpenInfo(
                ownClose == null ? clean : ownClose,
                known.recoveryPoint,
                known.logStart,
                known.cleanedTo,
                ownClose == null && mayLackUnflushed() ? 0 : known.watermark,
                offsets.containsKey(topicPartition));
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

    /** Takes over the offsets of a log that has come back from {@code .deleted}, if they are known. */
    void restored(Partition topicPartition, Optional<RetainedReplicaFiles.State> retained) {
        retained.ifPresent(state -> offsets.put(
                topicPartition,
                new Offsets(state.highWatermark(), state.recoveryPoint(), state.logStartOffset(), state.cleanedTo())));
        closedCleanly.put(
                pathOf(topicPartition),
                retained.map(RetainedReplicaFiles.State::clean).orElse(false));
    }

    /** Thread-safe. */
    void markInterrupted(PartitionLog log) {
        closedCleanly.put(log.directory(), false);
    }

    /** Thread-safe. */
    void opened(Partition topicPartition) {
        closedCleanly.remove(pathOf(topicPartition));
    }

    /** If so, its shutdown is not clean. */
    boolean hasInterruptedLogs() {
        return closedCleanly.containsValue(false);
    }

    void update(Partition topicPartition, LogCheckpoint state) {
        offsets.put(
                topicPartition,
                new Offsets(state.highWatermark(), state.recoveryPoint(), state.logStartOffset(), state.cleanedTo()));
    }

    /** Records that a replica exists here. */
    void created(Partition topicPartition) {
        offsets.putIfAbsent(topicPartition, Offsets.NONE);
    }

    int replicaCount() {
        return offsets.size();
    }

    void remove(Partition topicPartition) {
        partitionDir.remove(topicPartition);
        closedCleanly.remove(pathOf(topicPartition));
        if (offsets.remove(topicPartition) != null) {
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
        Map<Partition, Offsets> all = new LinkedHashMap<>(offsets);
        return new CheckpointWrite() {
            @Override
            public void run() throws IOException {
                // Log start offsets first: data below one may be deleted once it is written.
                write(CheckpointFile.LOG_START_OFFSETS, Offsets::logStart, 1);
                write(CheckpointFile.RECOVERY_POINTS, Offsets::recoveryPoint, 0);
                write(CheckpointFile.HIGH_WATERMARKS, Offsets::watermark, 0);
                write(CheckpointFile.CLEANED_OFFSETS, Offsets::cleanedTo, 1);
            }

            // Omits the offsets below min.
            private void write(String file, ToLongFunction<Offsets> offset, long min) throws IOException {
                Map<Partition, Long> entries = new LinkedHashMap<>();
                all.forEach((name, known) -> entries.put(name, offset.applyAsLong(known)));
                entries.values().removeIf(value -> value < min);
                new CheckpointFile(disk, path, file).writeWithChecksum(entries);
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
