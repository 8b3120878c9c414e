package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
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
    private final SequencedSet<Runnable> removals = new LinkedHashSet<>();
    private final Set<LogDirectory> writing = new HashSet<>();
    private final Set<LogDirectory> dirty = new HashSet<>();
    private boolean closed;
    private boolean writeScheduled;
    private @Nullable Runnable finalWrite;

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
        if (closed) {
            return;
        }
        apply(checkpoints);
        write();
    }

    private void apply(List<LogCheckpoint> checkpoints) {
        for (LogCheckpoint checkpoint : checkpoints) {
            Partition partition = new Partition(checkpoint.topic(), checkpoint.partition());
            @Nullable LogDirectory directory = assignments.of(partition);
            if (directory != null) {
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
        removals.add(removal);
        Runnable once = () -> {
            if (removals.remove(removal)) {
                removal.run();
            }
        };
        remove(directory, partition, once, _ -> once.run());
        if (closed) {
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
        if (closed || writing.contains(directory) || !dirty.remove(directory)) {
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

    private Map<LogDirectory, LogDirectory.CheckpointWrite> files() {
        Map<LogDirectory, LogDirectory.CheckpointWrite> files = new LinkedHashMap<>();
        directories.all().stream()
                .filter(LogDirectory::isOnline)
                .forEach(directory -> files.put(directory, directory.checkpoint()));
        return files;
    }

    private void onWritten(LogDirectory directory, LogDirectory.CheckpointWrite file, @Nullable IOException failure) {
        writing.remove(directory);
        if (finalWrite != null) {
            if (writing.isEmpty()) {
                finalWrite.run();
            }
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

    /**
     * Writes the final checkpoints and the clean shutdown markers, once every log is closed. Only one write may run at
     * a time, so it waits for one that is in flight.
     */
    public void close(List<LogCheckpoint> checkpoints, long brokerEpoch, Runnable callback) {
        apply(checkpoints);
        closed = true;
        while (!removals.isEmpty()) {
            removals.removeFirst().run();
        }
        if (!writing.isEmpty()) {
            finalWrite = () -> writeFinal(brokerEpoch, callback);
        } else {
            writeFinal(brokerEpoch, callback);
        }
    }

    private void writeFinal(long brokerEpoch, Runnable callback) {
        Map<LogDirectory, LogDirectory.CheckpointWrite> files = files();
        io.execute(() -> {
            files.forEach((directory, file) -> {
                try {
                    file.run();
                    CleanShutdownMarker.leave(disk, directory.path(), brokerEpoch);
                } catch (IOException e) {
                    LOG.warn("Failed to mark {} as cleanly shut down.", directory, e);
                }
            });
            callback.run();
        });
    }
}
