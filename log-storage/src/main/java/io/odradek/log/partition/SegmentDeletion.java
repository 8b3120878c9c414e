package io.odradek.log.partition;

import io.odradek.log.io.DiskFullException;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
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

    /** Whether the queue may hold changes that reuse or rename the files of these segments. */
    private final boolean mustFollowQueue;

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
        this.mustFollowQueue = log.truncation.isPending() || log.swap != null;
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
        try {
            drainQueue();
        } finally {
            for (Segment segment : open) {
                segment.closeHandles();
            }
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

    /** Freeing space must not wait for writes that need it. Only the segment that becomes the first must exist. */
    private void drainQueue() throws IOException {
        try {
            disk.writes.drain();
        } catch (DiskFullException full) {
            if (mustFollowQueue) {
                throw full;
            }
            OptionalWrites.unlessFull(() -> storedStart.deleteBelow(logStart, generation, disk, directory, List.of()));
            open.forEach(Segment::discard);
            OptionalWrites.unlessFull(disk.writes::drain);
            if (!exists(firstBase)) {
                int superseded = 0;
                while (superseded + 1 < baseOffsets.size() && exists(baseOffsets.get(superseded + 1))) {
                    superseded++;
                }
                storedStart.deleteBelow(logStart, generation, disk, directory, baseOffsets.subList(0, superseded));
                disk.writes.drain();
            }
        }
    }

    private boolean exists(long baseOffset) throws IOException {
        return disk.exists(SegmentFiles.of(directory, baseOffset, SegmentFiles.LOG));
    }
}
