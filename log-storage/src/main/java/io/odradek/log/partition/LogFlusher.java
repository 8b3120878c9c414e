package io.odradek.log.partition;

import io.odradek.log.io.Invariants;
import io.odradek.log.io.SharedFile;
import io.odradek.log.journal.JournalOverlap;
import io.odradek.log.journal.Piece;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Creates and completes a log's group commits (fsync) and checkpoints. Confined to the log. */
final class LogFlusher {
    /** An overlapping flush writes the bytes of those in flight again, which is worth it only for a few. */
    private static final int MAX_OVERLAPPING_BYTES = 64 << 10;

    private final LogState parts;
    private int inFlight;

    /** The end offset of the newest flush in flight. */
    private long flushingTo;

    /** The size of the active segment when that flush began. */
    private int flushingBytes;

    /** Whether the flush in flight fsyncs the log's own files. No other may overlap it. */
    private boolean exclusive;

    /** Whether flushes have overlapped since none was in flight. */
    private boolean overlapped;

    LogFlusher(LogState parts) {
        this.parts = parts;
    }

    private long end() {
        return parts.segments.end();
    }

    /** See {@link PartitionLog#beginFlush}. */
    FlushTask beginFlush() throws LogException {
        return begin(parts.marks != null && parts.marks.needsCheckpoint(), true);
    }

    /** See {@link PartitionLog#beginCheckpoint}. */
    FlushTask beginCheckpoint() throws LogException {
        return begin(true, true);
    }

    /** Prepares a clean close: makes the log's own files durable and releases its journal ticket. */
    void flushBeforeClose() throws LogException {
        if (needsFlush() || parts.offsets.recoveryPoint() < end()) {
            FlushTask task = begin(true, false);
            task.run();
            completeFlush(task);
        }
        try {
            parts.writes.drain();
            boolean hadTicket = parts.ticket.isHeld();
            parts.ticket.release(parts.segments.active());
            if (parts.offsets.logStart() > 0) {
                // Deleted records must not come back if the log is opened without its checkpoints.
                parts.storedStart.advance(parts.offsets.logStart(), parts.storedStart.generation());
            }
            // The journal is deleted next, and a ticket that a power loss brought back would report it as lost.
            if (hadTicket || parts.state.isUnsynced()) {
                parts.disk.syncDirectory(parts.directory);
            }
            // A clean shutdown must not vouch for a log that was never confirmed.
            parts.integrity.persistFrom(LogCondition.UNVERIFIED);
        } catch (IOException e) {
            throw parts.health.failed(e, "close");
        }
    }

    /** See {@link PartitionLog#needsFlush}. */
    boolean needsFlush() {
        return end() > parts.offsets.flushed() || needsOwnFsync();
    }

    /** Returns whether there are pending changes that the journal cannot make durable. */
    private boolean needsOwnFsync() {
        return parts.truncation.isPending()
                || !parts.dirty.sealed.isEmpty()
                || !parts.dirty.directories.isEmpty()
                || !parts.epochs.isSaved()
                || (parts.marks != null && parts.marks.isRequested());
    }

    /** See {@link PartitionLog#isFlushing}. */
    boolean isFlushing() {
        return inFlight > 0;
    }

    /** Overlapping flushes need the journal, so without held space they must come to an end. */
    boolean mayBeginOverlappingFlush() {
        return mayOverlapFlush() && parts.writes.holdsSpace();
    }

    private boolean mayOverlapFlush() {
        if (inFlight == 0 || inFlight >= JournalOverlap.MAX_WRITES || exclusive || !parts.health.isUsable()) {
            return false;
        }
        Segment active = parts.segments.active();
        return end() > flushingTo
                && !needsOwnFsync()
                && parts.ticket.hasUnflushedRange(active)
                && parts.ticket.unflushedBytes(active) <= MAX_OVERLAPPING_BYTES;
    }

    /**
     * @param staysOpen whether more records may be appended afterwards
     */
    private FlushTask begin(boolean checkpoint, boolean staysOpen) throws LogException {
        parts.health.requireUsable();
        Invariants.check(
                inFlight == 0 || (!checkpoint && mayOverlapFlush()), "a flush of this log is already in flight");
        Segment active = parts.segments.active();
        var position = new FlushTask.LogPosition(
                end(),
                JournalTicket.SegmentPosition.endOf(active),
                inFlight == 0 ? parts.ticket.unflushedBytes(active) : active.sizeInBytes() - flushingBytes,
                parts.truncation.count(),
                checkpoint);
        try {
            parts.writes.requireProgress();
            boolean ownFiles = checkpoint
                    || needsOwnFsync()
                    || (inFlight == 0 && (!parts.writes.holdsSpace() || parts.ticket.exceedsLimit(active)));
            Piece piece = ownFiles ? null : parts.ticket.unflushedRange(active);
            FlushTask task = piece == null
                    ? ownFilesTask(active, position, staysOpen)
                    : new FlushTask(
                            this,
                            parts,
                            position,
                            List.of(active.log().shared().retain()),
                            FlushTask.AuxiliaryWrites.NONE,
                            piece);
            overlapped = inFlight++ > 0;
            exclusive = piece == null;
            flushingTo = position.endOffset();
            flushingBytes = active.sizeInBytes();
            return task;
        } catch (IOException e) {
            if (parts.marks != null) {
                parts.marks.cancel();
            }
            throw parts.health.failed(e, "flush");
        } catch (RuntimeException | Error e) {
            parts.health.interrupted(e, "flush");
            throw e;
        }
    }

    private FlushTask ownFilesTask(Segment active, FlushTask.LogPosition position, boolean staysOpen)
            throws IOException {
        boolean snapshot = position.checkpoint() && !parts.snapshots.has(position.endOffset());
        boolean written = position.endOffset() > parts.offsets.flushed();
        List<SharedFile> files = new ArrayList<>();
        boolean firstBatch = written && parts.offsets.flushed() <= active.baseOffset();
        List<Long> indexed = new ArrayList<>(snapshot || firstBatch ? List.of(active.baseOffset()) : List.of());
        for (Segment sealed : parts.dirty.sealed) {
            indexed.add(sealed.baseOffset());
            files.addAll(sealed.filesForCheckpoint());
        }
        if (snapshot || parts.truncation.isPending()) {
            files.addAll(active.filesForCheckpoint());
            parts.dirty.directories.add(parts.directory); // index files may be new
        } else if (written || parts.ticket.isOnlyInJournal(active)) {
            files.add(active.sharedFile());
        }
        ByteBuffer producers = snapshot ? ProducerSnapshot.encode(parts.producers) : null;
        RecoveryMarkWrite mark = parts.marks == null || !staysOpen
                ? null
                : parts.marks.begin(position.checkpoint(), firstBatch && !snapshot, producers);
        files.forEach(SharedFile::retain);
        JournalTicket.Change change = parts.ticket.change(active, parts.truncation.isPending(), written && staysOpen);
        if (change.changesDirectory()) {
            parts.dirty.directories.add(parts.directory);
        }
        var auxiliary = new FlushTask.AuxiliaryWrites(
                List.copyOf(parts.dirty.directories),
                parts.epochs.isSaved() ? null : parts.epochs.entries(),
                parts.epochs.version(),
                producers,
                change,
                indexed,
                List.copyOf(parts.dirty.sealed),
                mark);
        parts.dirty.sealed.clear();
        parts.dirty.directories.clear();
        return new FlushTask(this, parts, position, files, auxiliary, null);
    }

    /** See {@link PartitionLog#completeFlush}. */
    @SuppressWarnings("ReferenceEquality") // Tests for this exact exception instance.
    void completeFlush(FlushTask task) throws LogException {
        Invariants.check(
                task.isInFlightFor(this) && task.hasRun(),
                "the completed flush is not the one in flight, or has not run");
        inFlight--;
        IOException failure = task.failure();
        try {
            task.release();
            RecoveryMarkWrite mark = task.mark();
            if (mark != null) {
                parts.marks().complete(mark, task.endOffset());
            }
            if (failure != null) {
                if (LogException.isTransient(failure)) {
                    parts.ticket.discard(task.ticketChange());
                }
                throw failure;
            }
            if (!parts.health.isUsable()) {
                return;
            }
            if (task.savedEpochs()) {
                parts.epochs.markSaved(task.epochVersion());
            }
            boolean current = task.truncations() == parts.truncation.count();
            if (current) {
                Invariants.check(task.endOffset() <= end(), "a flush ends above its log", task.endOffset(), end());
                Invariants.check(
                        task.isJournaled() || task.isEmpty() || task.endOffset() <= parts.writes.firstUnwrittenOffset(),
                        "an fsync has missed queued records");
                parts.truncation.markDurable();
                parts.offsets.flushedTo(task.endOffset());
            }
            if (!current) {
                parts.ticket.discard(task.ticketChange());
            } else if (task.isJournaled() || overlapped) {
                // Even if this task fsynced the segment, others may have later bytes only in the journal.
                parts.ticket.journaled(task.end());
            } else {
                parts.ticket.synced(task.end(), task.ticketChange());
            }
            if (task.isCheckpoint()) {
                completeCheckpoint(task, current);
            }
        } catch (IOException e) {
            if (e == failure && !task.failedInFsync() && LogException.isTransient(e)) {
                parts.dirty.directories.addAll(task.directories());
                parts.dirty.sealed.addAll(
                        0,
                        task.sealed().stream().filter(parts.segments::isSealed).toList());
                throw parts.health.failed(e, "flush");
            }
            throw parts.health.failedMidway(e, "flush");
        } catch (RuntimeException | Error e) {
            parts.health.interrupted(e, "flush");
            throw e;
        }
    }

    private void completeCheckpoint(FlushTask task, boolean current) throws IOException {
        long at = task.endOffset();
        if (task.hasSnapshot()) {
            if (!current) {
                parts.snapshots.discardPrepared(at);
                return;
            }
            parts.snapshots.publish(at);
        }
        if (current) {
            parts.offsets.checkpointed(at);
            parts.snapshots.deleteSuperseded(at, parts.segments);
        }
    }
}
