package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.io.Invariants;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes records from either end of a log: truncation at the end, and retention or DeleteRecords at the start.
 * Confined to the log.
 */
final class LogTrimmer {

    private final LogState parts;
    private final SegmentRoller roll;

    /** Kept only while the log has sealed segments, because it caches nothing about the active one. */
    private @Nullable RetentionChecker retentionChecker;

    LogTrimmer(LogState parts, SegmentRoller roll) {
        this.parts = parts;
        this.roll = roll;
    }

    private long end() {
        return parts.segments.end();
    }

    private int interval() {
        return parts.config.indexIntervalBytes();
    }

    /** See {@link PartitionLog#isReadyToTruncate}. */
    boolean isReadyFor(long offset) throws LogException {
        parts.health.requireUsable();
        if (parts.segments.active().baseOffset() < offset || !parts.mayVouchAbove(offset)) {
            return true;
        }
        try {
            begin(offset);
            // The next flush fsyncs the directory, because the truncation is pending.
            var _ = parts.deleteStateAbove(offset);
            return false;
        } catch (IOException e) {
            throw parts.health.failed(e, "prepare to truncate");
        }
    }

    /** See {@link PartitionLog#truncateTo}. */
    long truncateTo(long offset) throws LogException {
        parts.health.requireUsable();
        if (offset >= end()) {
            return end();
        }
        if (offset < parts.segments.baseOffset(0)) {
            truncateFullyAndStartAt(offset);
            return end();
        }
        try {
            begin(offset);
        } catch (IOException e) {
            throw parts.health.failed(e, "truncate");
        }
        try {
            boolean losesMarks = parts.marks != null && !parts.marks.isAtOrBelow(offset);
            deleteSnapshotsAbove(offset, removesLastSegment(offset));
            while (removesLastSegment(offset)) {
                removeLastSegment();
            }
            parts.segments.active().truncateTo(offset);
            afterTruncation();
            if (losesMarks) {
                parts.offsets.unverified(parts.segments.active().sizeInBytes());
            }
            return end();
        } catch (IOException e) {
            throw parts.health.failedMidway(e, "truncate");
        }
    }

    /** The first segment is emptied instead: replacing it would make the event loop wait for an fsync. */
    private boolean removesLastSegment(long offset) {
        return parts.segments.count() > 1 && parts.segments.active().baseOffset() >= offset;
    }

    private void begin(long offset) throws IOException {
        parts.truncation.begin(parts.segments.active());
        if (parts.swap != null) {
            parts.swap.withdraw();
            parts.swap = null;
        }
        parts.cleaned.beforeTruncate(offset);
        parts.retryCompaction();
    }

    /**
     * These snapshots vouch for a recovery point that the truncation invalidates. Recovery detects that if the
     * snapshot's segment no longer reaches its offset, but it does not check earlier segments. If those may be removed,
     * the snapshots must be durably deleted first.
     */
    private void deleteSnapshotsAbove(long offset, boolean segmentsFollow) throws IOException {
        if (parts.deleteStateAbove(offset) && segmentsFollow) {
            parts.disk.syncDirectory(parts.directory);
        }
    }

    private void removeLastSegment() throws IOException {
        long end = parts.segments.removeLast();
        // Keep the snapshot at the new log end offset.
        SegmentFiles.delete(parts.disk, parts.directory, end, "");
        parts.segments.activate(interval(), end);
        parts.dirty.sealed.remove(parts.segments.active());
    }

    private void afterTruncation() throws IOException {
        long end = end();
        if (end < parts.offsets.logStart()) {
            parts.storedStart.clear();
        }
        long base = parts.segments.active().baseOffset();
        SegmentChecksums.read(parts.disk, parts.directory, base).truncated();
        parts.offsets.truncatedTo(end);
        parts.segments.truncated();
        parts.cleaned.beforeTruncate(end);
        parts.clampCompactedByAll(end);
        parts.epochs.truncateTo(end);
        var _ = parts.segments.active().firstTimestamp(); // Loaded now, so that an append never has to read.
        // Roll back in memory if possible: after a leader change, followers truncate a few batches while producers
        // wait.
        if (!parts.producers.rollBack(end)) {
            ProducerReplay.restore(parts, end, roll.activeSinceMs());
        }
    }

    /** See {@link PartitionLog#truncateFullyAndStartAt}. */
    void truncateFullyAndStartAt(long offset) throws LogException {
        restart(offset, offset);
    }

    /**
     * See {@link PartitionLog#restartAt}.
     *
     * @param savesEpoch false while a flush, which writes the same file, is in flight
     */
    void restartWith(RestartIntent intent, boolean savesEpoch) throws LogException {
        parts.health.requireUsable();
        try {
            intent.write(parts.disk, parts.directory);
        } catch (IOException e) {
            try {
                RestartIntent.delete(parts.disk, parts.directory);
            } catch (IOException deleteFailure) {
                // Recovery would repeat the restart, and so remove whatever is appended from now on.
                deleteFailure.addSuppressed(e);
                throw parts.health.failedMidway(deleteFailure, "cancel the restart of");
            }
            throw parts.health.failed(e, "restart");
        }
        complete(intent, savesEpoch);
    }

    /** Repeats the restart that recovery found unfinished, if any. */
    void finishRestart() throws IOException {
        RestartIntent intent = parts.unfinishedRestart;
        if (intent != null) {
            parts.unfinishedRestart = null;
            try {
                // A killed process may have left it in the page cache only.
                RestartIntent.makeDurable(parts.disk, parts.directory);
                complete(intent, true);
            } finally {
                parts.segments.closeHandles();
            }
        }
    }

    private void complete(RestartIntent intent, boolean savesEpoch) throws LogException {
        try {
            parts.storedStart.clear(); // Cancels the deletions in flight, which may write a snapshot.
            restart(intent.offset(), intent.start());
            parts.snapshots.writeSynced(intent.offset(), intent.producers().duplicate());
            parts.snapshots.loadAtMost(intent.offset(), parts.producers);
            parts.epochs.assign(intent.leaderEpoch(), intent.offset());
            if (savesEpoch && intent.leaderEpoch() >= 0) {
                EpochCheckpoint.save(parts.disk, parts.directory, parts.epochs.entries());
                parts.epochs.markSaved(parts.epochs.version());
            }
            parts.truncation.makeDurable(parts.segments.active());
            RestartIntent.delete(parts.disk, parts.directory);
            parts.offsets.flushedTo(intent.offset());
        } catch (IOException e) {
            throw parts.health.failedMidway(e, "restart");
        }
    }

    /** Empties the log: its segment begins at {@code offset}, and it is readable from {@code start}. */
    private void restart(long offset, long start) throws LogException {
        parts.health.requireUsable();
        try {
            begin(offset);
        } catch (IOException e) {
            throw parts.health.failed(e, "restart");
        }
        try {
            parts.ticket.abandon();

            boolean several = parts.segments.count() > 1;
            Segment last = parts.segments.active();
            boolean ahead = last.nextOffset() == last.baseOffset() && offset >= last.baseOffset();
            if (start > 0 && start >= parts.offsets.logStart() && (!ahead || parts.storedStart.offset() >= 0)) {
                // A crash may neither bring back an older start nor forget this one.
                parts.storedStart.advance(start, parts.storedStart.generation());
                parts.disk.syncDirectory(parts.directory);
            } else {
                parts.storedStart.clear();
            }
            deleteSnapshotsAbove(-1, several);
            while (parts.segments.count() > 1) {
                SegmentFiles.delete(parts.disk, parts.directory, parts.segments.removeLast());
            }
            if (several) { // A crash must leave a prefix of the log, with its original start.
                parts.disk.syncDirectory(parts.directory);
            }
            SegmentFiles.delete(parts.disk, parts.directory, parts.segments.removeLast());
            if (several || !ahead) {
                // After a crash, records must not reappear without their epochs, nor an old segment after the new one.
                parts.disk.syncDirectory(parts.directory);
            }
            parts.dirty.sealed.clear();
            parts.epochs.clear();
            EpochCheckpoint.delete(parts.disk, parts.directory);
            parts.segments.add(Segment.create(parts.disk, parts.directory, offset, interval()));
            parts.producers.clear();
            parts.clampCompactedByAll(offset);
            parts.offsets.restartedAt(offset);
            parts.offsets.startedAt(start);
        } catch (IOException e) {
            throw parts.health.failedMidway(e, "restart");
        }
    }

    /**
     * Lets an empty log accept a batch that begins at {@code base}, below its start offset. The start offset is
     * preserved, even after a crash. So are the producers that the log was restarted with.
     */
    void prepareAppendBelowStart(long base) throws LogException {
        long start = parts.offsets.logStart();
        if (parts.producers.size() == 0) {
            restart(base, start);
        } else {
            restartWith(
                    new RestartIntent(
                            base, start, BatchFormat.NO_LEADER_EPOCH, ProducerSnapshot.encode(parts.producers)),
                    false);
        }
    }

    /** See {@link PartitionLog#advanceLogStart}. */
    SegmentDeletion advanceLogStart(long offset, long nowMs) throws LogException {
        parts.health.requireUsable();
        Invariants.check(offset <= end(), "the log start offset cannot exceed the log end offset", offset, end());
        List<Long> deleted = new ArrayList<>();
        List<Segment> open = new ArrayList<>();
        if (offset > parts.offsets.logStart()) {
            parts.offsets.startedAt(offset);
            parts.epochs.startAt(offset);
            try {
                if (offset == end()) {
                    // If not even a new file can be created, keep the active segment and delete the others.
                    var _ = OptionalWrites.tryWrite(() -> roll.rollToDelete(nowMs));
                }
                while (parts.segments.count() > 1 && parts.segments.baseOffset(1) <= offset) {
                    deleted.add(parts.segments.removeFirst(open));
                }
                parts.dirty.sealed.removeAll(open);
                parts.snapshots.deleteBelow(parts.segments.baseOffset(0), deleted);
            } catch (IOException e) {
                throw parts.health.failedMidway(e, "advance the start of");
            }
        }
        return new SegmentDeletion(parts, deleted, open, nowMs);
    }

    /** See {@link PartitionLog#retentionStartOffset}. */
    long startUnder(Retention retention, long highWatermark, long nowMs, boolean thorough) throws LogException {
        parts.health.requireUsable();
        try {
            RetentionChecker checker = retentionChecker == null ? new RetentionChecker() : retentionChecker;
            retentionChecker = parts.segments.count() > 1 ? checker : null;
            int due = checker.expiredSegments(parts.segments, retention, highWatermark, nowMs, parts.config, thorough);
            if (due == 0) {
                return parts.offsets.logStart();
            }
            return Math.max(parts.segments.endOffset(due - 1), parts.offsets.logStart());
        } catch (IOException e) {
            throw parts.health.failed(e, "find the expired segments of");
        }
    }
}
