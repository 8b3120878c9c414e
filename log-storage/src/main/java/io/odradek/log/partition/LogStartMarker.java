package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * An empty file {@code OFFSET.log-start} that is durable before any segment below that offset is deleted. It
 * distinguishes retention from a lost first segment. A log gets one with its second segment or its first deletion.
 *
 * <p>Thread-safe: an I/O thread advances it, and a generation number cancels an advance that a truncation or close has
 * overtaken.
 */
final class LogStartMarker {

    private final Disk disk;
    private final Path directory;
    private final SortedOffsets offsets = new SortedOffsets();
    private int generation;
    private boolean closed;

    LogStartMarker(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    synchronized void found(Path file) {
        SegmentFiles.offset(file, SegmentFiles.LOG_START).ifPresent(offsets::add);
    }

    /** -1 without a marker. */
    synchronized long offset() {
        return offsets.last();
    }

    synchronized int generation() {
        return generation;
    }

    /** Durable with the directory's next fsync. */
    void createIfAbsent(long offset) throws IOException {
        if (offset() < 0) {
            create(offset, generation());
        }
    }

    /** Fsyncs the directory. Blocks. */
    void advance(long offset, int ofGeneration) throws IOException {
        // Deleting must work even where no file can be created. Without a marker nothing is checked.
        var _ = OptionalWrites.tryWrite(() -> create(offset, ofGeneration));
        disk.syncDirectory(directory);
        deleteBelow(offset, ofGeneration);
    }

    /** The log restarts, or ends below its start. */
    void clear() throws IOException {
        deleteBelow(Long.MAX_VALUE, cancelAdvances());
    }

    /** Runs a short write unless the generation has changed; it cannot change meanwhile. Returns whether it ran. */
    synchronized boolean runIfCurrent(int ofGeneration, OptionalWrites.Write write) throws IOException {
        if (ofGeneration == generation) {
            write.run();
        }
        return ofGeneration == generation;
    }

    synchronized void close() {
        closed = true;
        cancelAdvances();
    }

    synchronized boolean isClosed() {
        return closed;
    }

    private synchronized int cancelAdvances() {
        return ++generation;
    }

    private void create(long offset, int ofGeneration) throws IOException {
        if (ofGeneration != generation()) {
            return;
        }
        disk.open(path(offset), Disk.Mode.CREATE).close();
        synchronized (this) {
            if (ofGeneration == generation) {
                offsets.add(offset);
                return;
            }
        }
        disk.delete(path(offset));
    }

    private void deleteBelow(long offset, int ofGeneration) throws IOException {
        List<Long> outdated;
        synchronized (this) {
            outdated = ofGeneration == generation ? offsets.between(0, offset) : List.of();
            outdated.forEach(offsets::remove);
        }
        for (long old : outdated) {
            disk.delete(path(old));
        }
    }

    private Path path(long offset) {
        return SegmentFiles.of(directory, offset, SegmentFiles.LOG_START);
    }
}
