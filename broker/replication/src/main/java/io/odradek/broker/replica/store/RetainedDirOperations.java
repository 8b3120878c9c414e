package io.odradek.broker.replica.store;

import io.odradek.controller.image.Uuids;
import io.odradek.log.dir.RetainedReplicaFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.JournalTicket;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves logs into and out of {@code .deleted}; see {@link RetainedReplicaFiles}. All methods block and run on I/O
 * threads. Each move is one rename, so a crash leaves a log in one place or the other. A disk failure takes the log
 * directory offline.
 */
final class RetainedDirOperations {
    private static final Logger LOG = LoggerFactory.getLogger(RetainedDirOperations.class);

    private final Disk disk;
    private final LogDirectories directories;
    private final PartitionDirOperations partitions;

    RetainedDirOperations(Disk disk, LogDirectories directories, PartitionDirOperations partitions) {
        this.disk = disk;
        this.directories = directories;
        this.partitions = partitions;
    }

    /**
     * Closes a log so that it needs neither the journal nor the checkpoint files, which identify logs by name.
     *
     * @return why the close was not clean, or null
     */
    @Nullable
    IOException close(LogDirectory directory, PartitionLog log) {
        try {
            log.close(true);
            return null;
        } catch (IOException e) {
            LOG.warn("Failed to flush {}: {}", log.directory(), LogException.reason(e));
            directories.check(directory, e);
            FutureLogManager.closeQuietly(log);
            return e;
        }
    }

    /**
     * Moves a closed log to {@code target}. On a full disk the move is repeated, or the log is deleted instead.
     *
     * @param mayDelete is asked each time that the disk is full
     * @param done receives whether it is there
     */
    void moveIn(
            RetainedLog target,
            Partition name,
            RetainedReplicaFiles.State state,
            BooleanSupplier mayDelete,
            Consumer<Boolean> done) {
        LogDirectory directory = target.directory;
        Path source = directory.pathOf(name);
        Path topic = parent(target.path);
        var moved = new AtomicBoolean();
        partitions.change(
                directory,
                "retain " + source,
                failure -> {
                    if (failure == null && !moved.get()) {
                        partitions.delete(directory, source, target.key.topicId(), () -> done.accept(false));
                    } else {
                        done.accept(moved.get());
                    }
                },
                _ -> {
                    try {
                        if (!state.clean() && JournalTicket.isIn(disk, source)) {
                            replayJournal(target, name, state);
                        }
                        createStateFile(target);
                        RetainedReplicaFiles.write(disk, statePath(target), state);
                        disk.syncDirectory(directory.path());
                        disk.syncDirectory(parent(topic));
                        disk.rename(source, target.path);
                        moved.set(true);
                    } catch (IOException e) {
                        if (LogException.categoryOf(e) != LogException.Category.FULL || !mayDelete.getAsBoolean()) {
                            throw e;
                        }
                        LOG.warn("Failed to retain {}; deleting it: {}", source, LogException.reason(e));
                    }
                },
                _ -> {
                    if (moved.get()) {
                        disk.syncDirectory(topic);
                        disk.syncDirectory(directory.path());
                    }
                });
    }

    /** The journal keeps what a failed close could not write, but only under the log's present name. Throws only for a shortage. */
    private void replayJournal(RetainedLog target, Partition name, RetainedReplicaFiles.State state)
            throws IOException {
        var info = new OpenInfo(
                false, state.recoveryPoint(), state.logStartOffset(), state.cleanedTo(), state.highWatermark(), true);
        switch (partitions.open(target.directory, name, target.key.topicId(), LogConfig.DEFAULT, info, 0)) {
            case LogOpenResult.Ready(PartitionLog log, long _) -> throwIfShortage(close(target.directory, log));
            case LogOpenResult.Failed(LogException cause, long _) -> throwIfShortage(cause);
            case LogOpenResult.Offline() -> {}
        }
    }

    /** A shortage that has interrupted a change is the cause of another exception. */
    private static void throwIfShortage(@Nullable IOException failure) throws IOException {
        for (@Nullable Throwable next = failure; next instanceof IOException cause; next = cause.getCause()) {
            if (LogException.isTransient(cause)) {
                throw cause;
            }
        }
    }

    /** Synchronized with {@link #deleteState}, which removes a topic's directory once it is empty. */
    private synchronized void createStateFile(RetainedLog log) throws IOException {
        disk.createDirectories(parent(log.path));
        disk.open(statePath(log), Disk.Mode.CREATE).close();
    }

    private synchronized void deleteState(RetainedLog log) throws IOException {
        disk.delete(statePath(log));
        if (disk.list(parent(log.path)).isEmpty()) {
            disk.delete(parent(log.path));
        }
    }

    /**
     * Gives a retained log the name of its restored partition. Whatever else has that name is renamed as a stray.
     *
     * @return its state, unless that is lost
     */
    Optional<RetainedReplicaFiles.State> moveBack(RetainedLog log, Partition name) throws IOException {
        Optional<RetainedReplicaFiles.State> state = readState(log);
        Path target = log.directory.pathOf(name);
        // An earlier attempt may have failed after the rename, or an operator may have removed the log.
        if (disk.exists(log.path)) {
            if (disk.exists(target)) {
                partitions.renameAsStray(log.directory, target, Uuids.ZERO);
            }
            disk.rename(log.path, target);
        } else if (!partitions.holds(log.directory, name, log.key.topicId())) {
            state = Optional.empty();
        }
        disk.syncDirectory(log.directory.path());
        deleteState(log);
        return state;
    }

    /** See {@link PartitionDirOperations#delete}. */
    void delete(RetainedLog log, Runnable renamed) {
        partitions.delete(
                log.directory,
                log.path,
                log.key.topicId(),
                () -> partitions.change(log.directory, "purge " + log.path, _ -> renamed.run(), _ -> deleteState(log)));
    }

    Optional<RetainedReplicaFiles.State> readState(RetainedLog log) {
        return RetainedReplicaFiles.read(disk, statePath(log));
    }

    /** The size of the log's files, as far as they can be read. */
    long measure(RetainedLog log) {
        long bytes = 0;
        try {
            for (Path file : disk.list(log.path)) {
                try (DiskFile open = disk.open(file, Disk.Mode.READ)) {
                    bytes += open.size();
                }
            }
        } catch (IOException e) {
            LOG.debug("Failed to measure {}: {}", log.path, LogException.reason(e));
        }
        return bytes;
    }

    /**
     * How many bytes the directory lacks to have its minimum of free space; 0 if it has that, or cannot tell.
     *
     * @param minFreeBytes by the size of the file system
     */
    long shortage(LogDirectory directory, LongUnaryOperator minFreeBytes) {
        try {
            long wanted = minFreeBytes.applyAsLong(disk.totalBytes(directory.path()));
            return Math.max(0, wanted - disk.usableBytes(directory.path()));
        } catch (IOException e) {
            directories.check(directory, e);
            return 0;
        }
    }

    private static Path statePath(RetainedLog log) {
        return RetainedReplicaFiles.statePath(log.path, log.key.partition());
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.getParent());
    }
}
