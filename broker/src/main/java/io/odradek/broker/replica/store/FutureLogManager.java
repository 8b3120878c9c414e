package io.odradek.broker.replica.store;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.dir.ReplicaSwap;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies of logs that grow in other directories and take their places (KIP-113). Everything here
 * blocks and is for I/O threads, one at a time for each copy; {@code LogDirMove} says when.
 */
public final class FutureLogManager {
    private static final Logger LOG = LoggerFactory.getLogger(FutureLogManager.class);
    private static final int CHUNK_BYTES = 1 << 20;

    private final Disk disk;
    private final LogDirectories directories;
    private final PartitionDirOperations partitions;
    private final LogDirAssignments assignments;
    private final CheckpointWriter checkpoints;
    private final Shard control;

    /**
     * @param assignments belongs to the control shard, as {@code checkpoints} does
     */
    FutureLogManager(
            Disk disk,
            LogDirectories directories,
            PartitionDirOperations partitions,
            LogDirAssignments assignments,
            CheckpointWriter checkpoints,
            Shard control) {
        this.disk = disk;
        this.directories = directories;
        this.partitions = partitions;
        this.assignments = assignments;
        this.checkpoints = checkpoints;
        this.control = control;
    }

    /** Begins a copy of a log. */
    public FutureLog open(LogDirectory to, PartitionKey key, String topic, UUID id, long start) throws IOException {
        Path path = ReplicaSwap.future(to.path(), topic + "-" + key.partition(), id);
        try {
            PartitionLog future = PartitionLog.create(
                    disk, path, key.topicId(), LogConfig.DEFAULT, OpenInfo.UNKNOWN, control.wallClockMs());
            if (start > 0) {
                future.truncateFullyAndStartAt(start);
            }
            return new FutureLog(to, id, future);
        } catch (IOException e) {
            directories.check(to, e);
            if (disk.exists(path)) {
                partitions.remove(to, path);
            }
            throw e;
        }
    }

    /** Appends what was read of the log to its copy. */
    public void append(FutureLog copy, LogSlice slice, long nowMs) throws IOException {
        ByteBuffer batches = ByteBuffer.allocate(slice.sizeInBytes());
        try (slice) {
            if (slice.validBytes() < slice.sizeInBytes() || slice.copyTo(batches) < 0) {
                throw new IOException(slice + " is not what was written; it is repaired when it is read");
            }
        }
        try {
            AppendOutcome outcome = copy.log().appendAsFollower(batches.flip(), nowMs);
            if (!(outcome instanceof AppendOutcome.Appended)) {
                throw new IllegalStateException("its own records are refused: " + outcome);
            }
        } catch (IOException e) {
            directories.check(copy.directory(), e);
            throw e;
        }
    }

    /** Gives up a copy. */
    public void discard(FutureLog copy, String topic, PartitionKey key) {
        closeQuietly(copy.log());
        remove(copy, topic + "-" + key.partition());
    }

    private void remove(FutureLog copy, String name) {
        LogDirectory directory = copy.directory();
        partitions.remove(directory, ReplicaSwap.future(directory.path(), name, copy.id()));
    }

    /**
     * Copies the rest of a log that nobody uses any more, and puts the copy in its place; {@code
     * callback} runs on the control shard, whatever came of it: the replica is to be opened again where
     * it is then.
     */
    public void replaceCurrent(FutureLog copy, PartitionLog source, LogCheckpoint state, Runnable callback) {
        String name = state.topic() + "-" + state.partition();
        try {
            copyRest(copy, source);
            copy.log().close(true);
        } catch (IOException e) {
            LOG.warn("{} is not moved to {}: {}", name, copy.directory(), e.getMessage());
            closeQuietly(source);
            closeQuietly(copy.log());
            remove(copy, name);
            control.execute(callback);
            return;
        }
        closeQuietly(source);
        swap(copy, directories.of(source), name, state, callback);
    }

    private void swap(FutureLog copy, LogDirectory from, String name, LogCheckpoint state, Runnable callback) {
        LogDirectory to = copy.directory();
        @Nullable Path toDelete = null;
        boolean promoted = false;
        try {
            ReplicaSwap.promote(disk, to.path(), name, copy.id());
            promoted = true;
            try {
                toDelete = ReplicaSwap.retire(disk, from.path(), name, copy.id());
            } catch (IOException e) {
                directories.check(from, e);
            }
            ReplicaSwap.settle(disk, to.path(), name, copy.id());
            LOG.info("Moved {} from {} to {}.", name, from, to);
        } catch (IOException e) {
            directories.check(to, e);
        }
        boolean moved = promoted;
        control.execute(() -> {
            if (moved) {
                assignments.put(new Partition(state.topic(), state.partition()), to);
                checkpoints.moved(from, to, state);
            }
            callback.run();
        });
        if (toDelete != null) {
            partitions.remove(from, toDelete);
        }
    }

    private void copyRest(FutureLog copy, PartitionLog source) throws IOException {
        PartitionLog future = copy.log();
        long now = control.wallClockMs();
        while (future.logEndOffset() < source.logEndOffset()) {
            ReadOutcome read = source.read(future.logEndOffset(), CHUNK_BYTES, source.logEndOffset(), true);
            if (!(read instanceof LogSlice slice)) {
                throw new IOException(source + " ends before its end");
            }
            append(copy, slice, now);
        }
        if (future.logEndOffset() != source.logEndOffset()) {
            throw new IOException(source + " was cut while it was copied");
        }
        try {
            future.advanceLogStart(source.logStartOffset(), now).run();
        } catch (IOException e) {
            directories.check(copy.directory(), e);
            throw e;
        }
    }

    private static void closeQuietly(PartitionLog replica) {
        try {
            replica.close(false);
        } catch (LogException e) {
            LOG.warn("Closing {} failed.", replica, e);
        }
    }
}
