package io.odradek.log.partition;

import io.odradek.log.io.Invariants;
import io.odradek.log.io.SharedFile;
import io.odradek.log.journal.Piece;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates and completes a log's group commits (fsync) and checkpoints. Confined to the log. */
final class LogFlusher {

    private final LogState parts;
    private @Nullable FlushTask inFlight;

    LogFlusher(LogState parts) {
        this.parts = parts;
    }

    private long end() {
        return parts.segments.end();
    }

    /** See {@link PartitionLog#beginFlush}. */
    FlushTask beginFlush() throws LogException {
        return begin(false, true);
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
            boolean hadTicket = parts.ticket.isHeld();
            parts.ticket.release(parts.segments.active());
            if (hadTicket) {
                // The journal is deleted next, and a ticket that a power loss brought back would report it as lost.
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
                || !parts.epochs.isSaved();
    }

    /** See {@link PartitionLog#isFlushing}. */
    boolean isFlushing() {
        return inFlight != null;
    }

    /**
     * @param staysOpen whether more records may be appended afterwards
     */
    private FlushTask begin(boolean checkpoint, boolean staysOpen) throws LogException {
        parts.health.requireUsable();
        Invariants.check(inFlight == null, "a flush of this log is already in flight");
        Segment active = parts.segments.active();
        var position = new FlushTask.LogPosition(
                end(), JournalTicket.SegmentPosition.endOf(active), parts.truncation.count(), checkpoint);
        try {
            Piece piece = checkpoint || needsOwnFsync() ? null : parts.ticket.unflushedRange(active);
            FlushTask task = piece == null
                    ? ownFilesTask(active, position, staysOpen)
                    : new FlushTask(
                            parts,
                            position,
                            List.of(active.sharedFile().retain()),
                            FlushTask.AuxiliaryWrites.NONE,
                            piece);
            inFlight = task;
            return task;
        } catch (IOException e) {
            throw parts.health.failed(e, "flush the indexes of");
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
        files.forEach(SharedFile::retain);
        JournalTicket.Change change = parts.ticket.change(active, parts.truncation.isPending(), written && staysOpen);
        if (change.changesDirectory()) {
            parts.dirty.directories.add(parts.directory);
        }
        var auxiliary = new FlushTask.AuxiliaryWrites(
                List.copyOf(parts.dirty.directories),
                parts.epochs.isSaved() ? null : parts.epochs.entries(),
                parts.epochs.version(),
                snapshot ? ProducerSnapshot.encode(parts.producers) : null,
                change,
                indexed);
        parts.dirty.sealed.clear();
        parts.dirty.directories.clear();
        return new FlushTask(parts, position, files, auxiliary, null);
    }

    /** See {@link PartitionLog#completeFlush}. */
    @SuppressWarnings("ReferenceEquality") // Tests for this exact exception instance.
    void completeFlush(FlushTask task) throws LogException {
        Invariants.check(
                task == inFlight && task.hasRun(), "the completed flush is not the one in flight, or has not run");
        inFlight = null;
        IOException failure = task.failure();
        try {
            task.release();
            if (failure != null) {
                if (LogException.categoryOf(failure) == LogException.Category.FULL) {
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
                parts.truncation.markDurable();
                parts.offsets.flushedTo(task.endOffset());
            }
            if (!current) {
                parts.ticket.discard(task.ticketChange());
            } else if (task.isJournaled()) {
                parts.ticket.journaled(task.end());
            } else {
                parts.ticket.synced(task.end(), task.ticketChange());
            }
            if (task.isCheckpoint()) {
                completeCheckpoint(task, current);
            }
        } catch (IOException e) {
            LogException translated = LogHealth.translate(e, "flush", parts.directory);
            boolean retriable = e == failure && task.hasSynced() && translated.category() == LogException.Category.FULL;
            if (retriable) {
                parts.dirty.directories.addAll(task.directories());
            }
            throw parts.health.fail(translated, !retriable);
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
