package io.odradek.log.partition;

import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Segments that were removed from a log, for an I/O thread to close and delete, because both can be slow on a busy file
 * system. They are deleted oldest first, each durably before the next, so that a crash leaves no gap between segments.
 */
public final class SegmentDeletion {

    private final LogDisk disk;
    private final LogHealth health;
    private final Path directory;
    private final List<Long> baseOffsets;
    private final List<Segment> open;
    private final StoredLogStart storedStart;
    private final int generation;
    private final long logStart;
    private final long firstBase;
    private final @Nullable FirstSnapshot firstSnapshot;

    /**
     * @param open those of them that are to be closed
     */
    SegmentDeletion(LogState log, List<Long> baseOffsets, List<Segment> open, long nowMs) {
        this.disk = log.disk;
        this.health = log.health;
        this.directory = log.directory;
        this.storedStart = log.storedStart;
        this.generation = storedStart.generation();
        this.logStart = log.offsets.logStart();
        this.baseOffsets = baseOffsets;
        this.open = open;
        this.firstBase = log.segments.baseOffset(0);
        this.firstSnapshot = baseOffsets.isEmpty() || log.producers.size() == 0
                ? null
                : new FirstSnapshot(disk, directory, storedStart, generation, nowMs);
    }

    /** The number of segments that this task deletes. */
    public int segmentCount() {
        return baseOffsets.size();
    }

    public boolean isEmpty() {
        return baseOffsets.isEmpty();
    }

    /** Closes the log after {@link #run} has failed, so that its recovery finishes the deletion. Confined to the log. */
    public void interrupted(IOException cause) {
        var _ = health.failedMidway(cause, "delete segments of");
    }

    /** Also persists the new log start, even if it {@link #isEmpty}. Call it once, on any one thread. */
    public void run() throws IOException {
        for (Segment segment : open) {
            segment.closeHandles();
        }
        if (disk.state.isClosed()) {
            // The directory's name may belong to another log by now. Opening this one again deletes what is below its
            // start.
            return;
        }
        if (firstSnapshot != null) {
            firstSnapshot.secure(baseOffsets, firstBase);
        }
        storedStart.deleteBelow(logStart, generation, disk, directory, baseOffsets);
    }
}
