package io.odradek.log.partition;

import static io.odradek.log.partition.ReplicaFact.LOG_START;

import io.odradek.log.io.Disk;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Keeps {@link ReplicaFact#LOG_START}, which is durable before any segment below it is deleted, and so distinguishes
 * retention from a lost first segment.
 *
 * <p>Thread-safe: an I/O thread advances it, and a generation number cancels an advance that a truncation has
 * overtaken.
 */
final class StoredLogStart {
    private final ReplicaStateFile state;

    /** Only the log changes it, without the lock, which is held during writes. */
    private volatile int generation;

    StoredLogStart(ReplicaStateFile state) {
        this.state = state;
    }

    /** -1 if none is stored. */
    long offset() {
        return state.written(LOG_START);
    }

    int generation() {
        return generation;
    }

    synchronized void storeIfAbsent(long offset) throws IOException {
        if (offset() < 0) {
            state.write(LOG_START, offset);
        }
    }

    void advance(long offset, int ofGeneration) throws IOException {
        runIfCurrent(ofGeneration, () -> raise(offset));
    }

    synchronized void raise(long offset) throws IOException {
        state.write(LOG_START, Math.max(offset, offset()));
    }

    /** Makes {@code offset} durable, and deletes these segments below it, oldest first. Blocks. */
    void deleteBelow(long offset, int ofGeneration, Disk disk, Path directory, List<Long> baseOffsets)
            throws IOException {
        boolean stored = OptionalWrites.tryWrite(() -> advance(offset, ofGeneration));
        // Also makes later segments durable, so that a crash cannot leave a log with a later start.
        disk.syncDirectory(directory);
        for (long baseOffset : baseOffsets) {
            SegmentFiles.delete(disk, directory, baseOffset);
            // On a full copy-on-write file system, even overwriting needs the space that deleting frees.
            stored = stored || OptionalWrites.tryWrite(() -> advance(offset, ofGeneration));
            disk.syncDirectory(directory);
        }
        if (!stored) {
            advance(offset, ofGeneration);
            disk.syncDirectory(directory);
        }
    }

    /** The log restarts, or ends below its start. Confined to the log. */
    void clear(WriteQueue writes) throws IOException {
        cancelAdvances();
        writes.submit(this::erase);
    }

    private synchronized void erase() throws IOException {
        state.write(LOG_START, -1);
    }

    /** Runs a short write unless the generation has changed. The writes of a later one follow it. Returns whether it ran. */
    synchronized boolean runIfCurrent(int ofGeneration, OptionalWrites.Write write) throws IOException {
        boolean current = ofGeneration == generation;
        if (current) {
            write.run();
        }
        return current;
    }

    /** Confined to the log. */
    void cancelAdvances() {
        int next = generation + 1;
        generation = next;
    }
}
