package io.odradek.log.partition;

import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Manages a log's recovery marks: points from which recovery may start, like checkpoints, at the cost of one fsync
 * besides that of the segment. The indexes are not fsynced; their new entries and the producer state are appended to
 * the file {@code OFFSET.marks.tmp}, one {@link RecoveryMark} at a time. A new file supersedes it after a roll, a
 * restart, or the checkpoint of a large one.
 * A log that has marks moves them along with every checkpoint and roll. Confined to its log.
 */
final class RecoveryMarks {
    /** A checkpoint starts a new file if the current one has this size. */
    private static final int RENEW_BYTES = 64 << 10;

    /** At this size, a mark becomes a checkpoint. */
    private static final int MAX_BYTES = 4 << 20;

    private final LogState parts;

    /** Oldest first. There is a second one only while it is written, or after a crash at that time. */
    private final List<Path> files = new ArrayList<>(1);

    /** No mark in the files, or in flight, is above this offset. */
    private long endOffset = Long.MAX_VALUE;

    /** The segment of the last mark, and where its file continues; null if the next mark starts a new file. */
    private long baseOffset = -1;

    private RecoveryMarkWrite.@Nullable Target next;
    private @Nullable RecoveryMarkWrite inFlight;
    private boolean requested;

    /** The log's unverified bytes when the mark in flight began. */
    private long markedBytes;

    RecoveryMarks(LogState parts) {
        this.parts = parts;
    }

    void found(Path file) {
        files.add(file);
    }

    List<Path> files() {
        return List.copyOf(files);
    }

    /** Recovery has started from the mark in {@code file}. */
    void restored(Path file, RecoveryMark mark) throws IOException {
        deleteExcept(file);
        baseOffset = mark.baseOffset();
        endOffset = mark.endOffset();
    }

    void request() {
        requested = true;
    }

    boolean isRequested() {
        return requested;
    }

    boolean isPending() {
        return requested || inFlight != null;
    }

    /** Whether the requested mark must be a checkpoint: the file is too large, or the segment has no batch to mark. */
    boolean needsCheckpoint() {
        return requested
                && ((next != null && next.position() >= MAX_BYTES)
                        || parts.segments.active().sizeInBytes() == 0);
    }

    /** Ends a request that no flush can serve now, so that nothing waits for it. */
    void cancel() {
        if (requested) {
            requested = false;
            parts.offsets.verified(parts.offsets.unverifiedBytes());
        }
    }

    /**
     * Returns the mark for the flush that begins now, if one is due and possible.
     *
     * @param checkpoint whether that flush is a checkpoint
     * @param coversUnsyncedIndexes whether it extends the checksums over index entries that it does not fsync
     * @param producers the producer state, if the flush has encoded it already
     */
    @Nullable
    RecoveryMarkWrite begin(boolean checkpoint, boolean coversUnsyncedIndexes, @Nullable ByteBuffer producers)
            throws IOException {
        Segment active = parts.segments.active();
        boolean due = requested || (!files.isEmpty() && (checkpoint || !parts.dirty.sealed.isEmpty()));
        if (due && active.sizeInBytes() > 0 && (files.isEmpty() || active.nextOffset() != endOffset)) {
            RecoveryMarkWrite.Target target = target(active, checkpoint, coversUnsyncedIndexes);
            ByteBuffer state = producers == null ? ProducerSnapshot.encode(parts.producers) : producers.duplicate();
            var _ = OptionalWrites.tryWrite(() -> inFlight = new RecoveryMarkWrite(parts, target, state));
        }
        RecoveryMarkWrite write = inFlight;
        if (write == null) {
            cancel();
            return null;
        }
        if (!files.contains(write.path())) {
            files.add(write.path());
        }
        if (write.startsFile()) {
            parts.dirty.directories.add(parts.directory);
        }
        // An older file whose marks are unknown may have higher ones.
        endOffset = files.size() == 1 ? active.nextOffset() : Math.max(endOffset, active.nextOffset());
        markedBytes = parts.offsets.unverifiedBytes();
        requested = false;
        return write;
    }

    private RecoveryMarkWrite.Target target(Segment active, boolean checkpoint, boolean coversUnsyncedIndexes) {
        RecoveryMarkWrite.Target current = next;
        if (current != null
                && baseOffset == active.baseOffset()
                && !(checkpoint && current.position() >= RENEW_BYTES)) {
            return current;
        }
        return new RecoveryMarkWrite.Target(
                SegmentFiles.of(parts.directory, active.nextOffset(), SegmentFiles.RECOVERY_MARKS),
                0,
                coversUnsyncedIndexes ? new int[RecoveryMark.INDEXES.size()] : null);
    }

    /** The flush has ended. A mark that could not be written counts too, or a full disk would stall the log. */
    @SuppressWarnings("ReferenceEquality") // Tests for this exact write.
    void complete(RecoveryMarkWrite write, long offset) throws IOException {
        write.release();
        if (write != inFlight) {
            return;
        }
        inFlight = null;
        parts.offsets.verified(markedBytes);
        next = write.next();
        if (next != null) {
            baseOffset = write.baseOffset();
            endOffset = offset;
            deleteExcept(write.path());
        } else if (write.startsFile()) {
            delete(write.path());
        }
    }

    boolean isAtOrBelow(long offset) {
        return !files.isEmpty() && endOffset <= offset;
    }

    boolean mayExistAbove(long offset) {
        return !files.isEmpty() && endOffset > offset;
    }

    /** Deletes all marks if one may be above {@code offset}. */
    void deleteAbove(long offset) throws IOException {
        if (mayExistAbove(offset)) {
            deleteAll();
        }
    }

    /** Deletes the marks unless they are known to be in a segment from {@code offset} on. */
    void deleteBelow(long offset) throws IOException {
        if (baseOffset < offset) {
            deleteAll();
        }
    }

    void deleteAll() throws IOException {
        inFlight = null;
        next = null;
        baseOffset = -1;
        deleteExcept(null);
    }

    private void deleteExcept(@Nullable Path kept) throws IOException {
        for (Path file : files()) {
            if (!file.equals(kept)) {
                delete(file);
            }
        }
    }

    private void delete(Path file) throws IOException {
        parts.disk.deleteInOrder(file);
        files.remove(file);
        parts.snapshots.noteUnsyncedDeletion();
    }
}
