package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.SuspendedLogWorker.Work;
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
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and fills future logs in other log directories, and swaps them in for the current logs (KIP-113). All methods
 * block and run on I/O threads, one at a time for each copy; {@code LogDirMove} drives them.
 */
public final class FutureLogManager {
    private static final Logger LOG = LoggerFactory.getLogger(FutureLogManager.class);
    private static final int CHUNK_BYTES = 1 << 20;

    /** A recall leaves a tenth of the disk free, or this much if that is less. */
    private static final long RECALL_MARGIN_BYTES_MAX = 10L << 30;

    private static final int RECALL_MARGIN_DIVISOR = 10;

    private final Disk disk;
    private final LogDirectories directories;
    private final PartitionDirOperations partitions;
    private final LogDirAssignments assignments;
    private final CheckpointWriter checkpoints;
    private final Shard control;
    private final LogDirThreads io;

    /**
     * @param assignments confined to the control event loop, as is {@code checkpoints}
     */
    FutureLogManager(
            Disk disk,
            LogDirectories directories,
            PartitionDirOperations partitions,
            LogDirAssignments assignments,
            CheckpointWriter checkpoints,
            Shard control,
            LogDirThreads io) {
        this.disk = disk;
        this.directories = directories;
        this.partitions = partitions;
        this.assignments = assignments;
        this.checkpoints = checkpoints;
        this.control = control;
        this.io = io;
    }

    /** Creates an empty future log. */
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
            partitions.remove(to, path);
            throw e;
        }
    }

    /** Creates an empty future log in the log directory of {@code current}, if that has space for {@code bytes}. */
    public FutureLog openBeside(PartitionLog current, long bytes, PartitionKey key, String topic, UUID id, long start)
            throws IOException {
        LogDirectory directory = directories.of(current);
        requireSpace(directory, bytes);
        return open(directory, key, topic, id, start);
    }

    /** Throws unless {@code bytes} fit into the directory with a margin for its other partitions. */
    public void requireSpace(LogDirectory directory, long bytes) throws IOException {
        long margin = Math.min(RECALL_MARGIN_BYTES_MAX, disk.totalBytes(directory.path()) / RECALL_MARGIN_DIVISOR);
        long free = disk.usableBytes(directory.path());
        if (free - margin < bytes) {
            throw new LogException(
                    LogException.Category.FULL,
                    ("The records need %d more bytes in %s, which has %d free and must keep %d free. Add space, lower"
                                    + " the topic's retention, or switch tiered storage on again")
                            .formatted(bytes, directory, free, margin),
                    null);
        }
    }

    /** Reads a slice of the current log, and closes it. A corrupt batch fails with the category {@code CORRUPT}. */
    public static ByteBuffer read(LogSlice slice) throws IOException {
        try (slice) {
            ByteBuffer batches = slice.copyValid();
            if (batches.remaining() < slice.sizeInBytes()) {
                throw new LogException(
                        LogException.Category.CORRUPT,
                        slice + " is corrupt, and can be copied only after its repair",
                        null);
            }
            return batches;
        }
    }

    public void append(FutureLog copy, ByteBuffer batches, long nowMs) throws IOException {
        try {
            AppendOutcome outcome = copy.log().appendAsFollower(batches, nowMs);
            if (!(outcome instanceof AppendOutcome.Appended)) {
                throw new LogException(
                        LogException.Category.CORRUPT, "The future log rejected the records: " + outcome, null);
            }
        } catch (IOException e) {
            directories.check(copy.directory(), e);
            throw e;
        }
    }

    /** Closes and deletes a copy. */
    public void discard(FutureLog copy, String topic, PartitionKey key) {
        closeQuietly(copy.log());
        remove(copy, topic + "-" + key.partition());
    }

    void abandon(FutureLog copy, String name, IOException cause) {
        LOG.warn("Failed to replace {} by its copy in {}: {}", name, copy.directory(), LogException.reason(cause));
        closeQuietly(copy.log());
        remove(copy, name);
    }

    private void remove(FutureLog copy, String name) {
        LogDirectory directory = copy.directory();
        partitions.remove(directory, ReplicaSwap.future(directory.path(), name, copy.id()));
    }

    /**
     * Copies the rest of a suspended log and swaps in the copy. {@code callback} runs on the control event loop
     * whatever the outcome, and must reopen the replica in whichever directory it is then.
     */
    public void replaceCurrent(FutureLog copy, PartitionLog source, LogCheckpoint state, Runnable callback) {
        String name = state.topic() + "-" + state.partition();
        try {
            long copied = copy.log().logEndOffset();
            // The copy has missed the producers of deleted and offloaded records, and takes all others for active.
            if (source.producerCount() > 0 || copy.log().producerCount() > 0) {
                long now = control.wallClockMs();
                copy.log().adoptProducers(source.producersAt(copied, now), now);
            }
            copyRest(copy, source, copied, source.logStartOffset());
            copy.log().close(true);
        } catch (IOException e) {
            closeQuietly(source);
            abandon(copy, name, e);
            control.execute(callback);
            return;
        }
        closeQuietly(source);
        LogDirectory from = directories.of(source);
        swap(
                copy,
                from,
                name,
                swapped -> control.execute(() -> {
                    if (swapped) {
                        LOG.info("Moved {} from {} to {}.", name, from, copy.directory());
                        assignments.put(new Partition(state.topic(), state.partition()), copy.directory());
                        checkpoints.moved(from, copy.directory(), state);
                    }
                    callback.run();
                }));
    }

    /**
     * Replaces the closed log in {@code from} by its complete copy.
     *
     * @param done receives false if the copy was abandoned instead
     */
    void swap(FutureLog copy, LogDirectory from, String name, Consumer<Boolean> done) {
        Path to = copy.directory().path();
        Work retire = _ -> {
            // Unless the promotion is durable, the old log may be the only one.
            if (copy.directory().isOnline()) {
                Path old = ReplicaSwap.retire(disk, from.path(), name, copy.id());
                io.deletions(old).execute(() -> partitions.remove(from, old));
            }
        };
        Runnable settle = () -> finishStep(
                copy.directory(), name, _ -> ReplicaSwap.settle(disk, to, name, copy.id()), () -> done.accept(true));
        Runnable afterPromotion = () -> finishStep(from, name, retire, settle);
        Work promote = _ -> ReplicaSwap.promote(disk, to, name, copy.id());
        try {
            promote.run(disk);
        } catch (IOException e) {
            directories.check(copy.directory(), e);
            if (isUnpromoted(copy, name)) {
                abandon(copy, name, e);
                done.accept(false);
            } else {
                finishStep(copy.directory(), name, promote, afterPromotion);
            }
            return;
        }
        afterPromotion.run();
    }

    /** If the step fails, the next start completes the swap, and would drop whatever the old log received until then. */
    private void finishStep(LogDirectory directory, String name, Work step, Runnable next) {
        partitions.change(
                directory,
                "replace " + name + " by its copy",
                failure -> {
                    if (failure != null) {
                        directories.fail(directory, failure);
                    }
                    next.run();
                },
                step);
    }

    private boolean isUnpromoted(FutureLog copy, String name) {
        try {
            return disk.exists(ReplicaSwap.future(copy.directory().path(), name, copy.id()));
        } catch (IOException _) {
            return false;
        }
    }

    /** Copies the source from offset {@code from} to its end, and makes the copy begin at {@code start}. */
    void copyRest(FutureLog copy, PartitionLog source, long from, long start) throws IOException {
        PartitionLog future = copy.log();
        long now = control.wallClockMs();
        while (future.logEndOffset() < source.logEndOffset()) {
            ReadOutcome read =
                    source.read(Math.max(from, future.logEndOffset()), CHUNK_BYTES, source.logEndOffset(), true);
            if (!(read instanceof LogSlice slice)) {
                throw new IOException(source + " has no records up to its log end offset");
            }
            append(copy, read(slice), now);
        }
        if (future.logEndOffset() != source.logEndOffset()) {
            throw new IOException(source + " was truncated while it was being copied");
        }
        try {
            future.advanceLogStart(start, now).run();
        } catch (IOException e) {
            directories.check(copy.directory(), e);
            throw e;
        }
    }

    static void closeQuietly(PartitionLog replica) {
        try {
            replica.close(false);
        } catch (LogException e) {
            LOG.warn("Failed to close {}.", replica, e);
        }
    }
}
