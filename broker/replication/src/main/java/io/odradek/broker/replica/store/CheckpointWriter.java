package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the checkpoint files of the log directories: high watermarks, recovery points, log start offsets and cleaned
 * offsets. One write runs at a time in each directory, and changes made meanwhile go into the next. Confined to the control event loop;
 * the files are written on I/O threads.
 */
public final class CheckpointWriter {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointWriter.class);
    private static final long DELAY_MIN_NANOS = 100_000_000;
    private static final long DELAY_PER_REPLICA_NANOS = 500_000;

    /** A callback that waits until a partition name has been removed from its directory's checkpoint files. */
    private record PendingRemoval(
            LogDirectory directory, Partition partition, Runnable callback, Consumer<IOException> onFailure) {}

    private final Disk disk;
    private final LogDirectories directories;
    private final LogDirAssignments assignments;
    private final Shard control;
    private final LogDirThreads io;
    private final List<PendingRemoval> pendingRemovals = new ArrayList<>();
    private final Map<Runnable, LogDirectory> removals = new LinkedHashMap<>();
    private final Set<LogDirectory> writing = new HashSet<>();
    private final Set<LogDirectory> dirty = new HashSet<>();

    /** The last write of each closed directory, which follows the one in flight. */
    private final Map<LogDirectory, Runnable> closed = new HashMap<>();

    private boolean writeScheduled;

    CheckpointWriter(
            Disk disk, LogDirectories directories, LogDirAssignments assignments, Shard control, LogDirThreads io) {
        this.disk = disk;
        this.directories = directories;
        this.assignments = assignments;
        this.control = control;
        this.io = io;
    }

    /** Records the checkpoints that the event loops have taken, and writes them. */
    public void update(List<LogCheckpoint> checkpoints) {
        apply(checkpoints);
        write();
    }

    private void apply(List<LogCheckpoint> checkpoints) {
        for (LogCheckpoint checkpoint : checkpoints) {
            Partition partition = new Partition(checkpoint.topic(), checkpoint.partition());
            @Nullable LogDirectory directory = assignments.of(partition);
            if (directory != null && !closed.containsKey(directory)) {
                directory.update(partition, checkpoint);
                dirty.add(directory);
            }
        }
    }

    /**
     * Checkpoints a new replica soon: only that distinguishes a lost partition directory from one that a crash
     * prevented from being created.
     */
    void created(LogDirectory directory, Partition partition) {
        directory.created(partition);
        writeSoon(directory);
    }

    /**
     * Runs {@code removal} once the replica is no longer in the checkpoint files, or they cannot be written. In the
     * opposite order, a crash would make a new partition of the same name look lost.
     */
    void beforeRemoval(LogDirectory directory, Partition partition, Runnable removal) {
        removals.put(removal, directory);
        Runnable once = () -> {
            if (removals.remove(removal) != null) {
                removal.run();
            }
        };
        remove(directory, partition, once, _ -> once.run());
        if (closed.containsKey(directory)) {
            once.run();
        }
    }

    private void writeSoon(LogDirectory directory) {
        if (!writeScheduled) {
            writeScheduled = true;
            // The cost of a checkpoint is proportional to the number of replicas, so the delay is too.
            Shard.Timer _ = control.schedule(
                    () -> {
                        writeScheduled = false;
                        dirty.addAll(directories.all());
                        write();
                    },
                    Math.max(DELAY_MIN_NANOS, directory.replicaCount() * DELAY_PER_REPLICA_NANOS));
        }
    }

    /** Records that a replica has moved to another log directory. */
    void moved(LogDirectory from, LogDirectory to, LogCheckpoint state) {
        Partition partition = new Partition(state.topic(), state.partition());
        from.remove(partition);
        to.update(partition, state);
        dirty.addAll(List.of(from, to));
        write();
    }

    /**
     * Removes the entries of any partition with that name.
     *
     * @param callback runs once they are gone from the files too
     * @param onFailure called if the files cannot be written
     */
    void remove(LogDirectory directory, Partition partition, Runnable callback, Consumer<IOException> onFailure) {
        directory.remove(partition);
        if (directory.hasStaleCheckpoint(partition)) {
            pendingRemovals.add(new PendingRemoval(directory, partition, callback, onFailure));
            dirty.add(directory);
            write();
        } else {
            callback.run();
        }
    }

    /**
     * Replaces a partition's entries, for a change of its log that their old values must not outlive.
     *
     * @param callback runs once the files have the new values
     */
    void replace(LogDirectory directory, LogCheckpoint state, Runnable callback, Consumer<IOException> onFailure) {
        Partition partition = new Partition(state.topic(), state.partition());
        directory.remove(partition);
        directory.update(partition, state);
        pendingRemovals.add(new PendingRemoval(directory, partition, callback, onFailure));
        dirty.add(directory);
        write();
    }

    private void write() {
        for (LogDirectory directory : directories.all()) {
            write(directory);
        }
    }

    private void write(LogDirectory directory) {
        if (closed.containsKey(directory) || writing.contains(directory) || !dirty.remove(directory)) {
            return;
        }
        writing.add(directory);
        LogDirectory.CheckpointWrite file = directory.checkpoint();
        if (!directory.isOnline()) {
            control.execute(() -> onWritten(directory, file, new IOException(directory + " is offline")));
            return;
        }
        io.of(directory.path()).execute(() -> {
            try {
                file.run();
                control.execute(() -> onWritten(directory, file, null));
            } catch (IOException e) {
                LOG.warn("Failed to write checkpoint files; retrying with the next checkpoint.", e);
                directories.check(directory, e);
                control.execute(() -> onWritten(directory, file, e));
            }
        });
    }

    private void onWritten(LogDirectory directory, LogDirectory.CheckpointWrite file, @Nullable IOException failure) {
        writing.remove(directory);
        @Nullable Runnable finalWrite = closed.get(directory);
        if (finalWrite != null) {
            finalWrite.run();
            return;
        }
        if (failure == null) {
            file.onWritten();
        }
        List<PendingRemoval> waiting = pendingRemovals.stream()
                .filter(pending -> pending.directory.equals(directory))
                .toList();
        pendingRemovals.removeIf(pending -> pending.directory.equals(directory));
        for (PendingRemoval pending : waiting) {
            if (failure != null) {
                pending.onFailure.accept(failure);
            } else if (!directory.isOnline() || directory.hasStaleCheckpoint(pending.partition)) {
                pendingRemovals.add(pending);
                dirty.add(directory);
            } else {
                pending.callback.run();
            }
        }
        write(directory);
        if (failure != null && directory.isOnline() && !writing.contains(directory)) {
            dirty.add(directory);
        }
    }

    /** Writes a directory's final checkpoints and its clean shutdown marker. Call it once its logs are closed. */
    void close(LogDirectory directory, List<LogCheckpoint> checkpoints, long brokerEpoch, Runnable callback) {
        apply(checkpoints);
        Runnable finalWrite = () -> writeFinal(directory, brokerEpoch, callback);
        closed.put(directory, finalWrite);
        for (Runnable removal : List.copyOf(removals.keySet())) {
            if (removals.remove(removal, directory)) {
                removal.run();
            }
        }
        if (!writing.contains(directory)) {
            finalWrite.run();
        }
    }

    private void writeFinal(LogDirectory directory, long brokerEpoch, Runnable callback) {
        if (!directory.isOnline()) {
            callback.run();
            return;
        }
        LogDirectory.CheckpointWrite file = directory.checkpoint();
        io.of(directory.path()).execute(() -> {
            try {
                file.run();
                CleanShutdownMarker.leave(disk, directory.path(), brokerEpoch);
            } catch (IOException e) {
                LOG.warn("Failed to mark {} as cleanly shut down.", directory, e);
            }
            callback.run();
        });
    }
}
