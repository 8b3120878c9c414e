package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.io.Invariants;
import io.odradek.log.io.NonBlockingReader;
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
        if (parts.writes.defers() && (!parts.writes.isEmpty() || parts.truncation.isPending())) {
            parts.dirty.directories.add(parts.directory); // Makes the next flush drain the queue.
            return false;
        }
        if (parts.segments.active().baseOffset() < offset || !parts.mayVouchAbove(offset)) {
            return true;
        }
        parts.health.guard("prepare to truncate", () -> {
            begin(offset);
            // The next flush fsyncs the directory, because the truncation is pending.
            var _ = parts.deleteStateAbove(offset);
        });
        return false;
    }

    /** See {@link PartitionLog#prefetchTruncation}. */
    void prefetch(long offset) throws IOException {
        parts.writes.requireProgress();
        if (!parts.writes.isEmpty()) {
            NonBlockingReader.defer(parts.directory, parts.writes::tryDrain);
        }
        if (offset < end() && offset >= parts.segments.baseOffset(0)) {
            long end = parts.segments
                    .get(Math.max(0, parts.segments.floor(offset - 1)), interval())
                    .previewTruncation(offset);
            if (!parts.producers.canRollBack(end)) {
                ProducerReplay.prefetch(parts, end);
            }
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
        parts.health.guard("truncate", () -> {
            parts.writes.drain(); // Producer snapshots are read by name.
            begin(offset);
        });
        parts.health.change("truncate", () -> {
            boolean losesMarks = parts.marks != null && !parts.marks.isAtOrBelow(offset);
            deleteSnapshotsAbove(offset, removesLastSegment(offset));
            while (removesLastSegment(offset)) {
                long base = parts.segments.removeLast();
                // Keep the snapshot at the new log end offset.
                parts.writes.submit(() -> SegmentFiles.delete(parts.disk, parts.directory, base, ""));
            }
            parts.segments.activate(interval());
            parts.dirty.sealed.removeIf(segment -> !parts.segments.isSealed(segment));
            parts.segments.active().truncateTo(offset);
            afterTruncation();
            if (losesMarks) {
                parts.offsets.unverified(parts.segments.active().sizeInBytes());
            }
        });
        return end();
    }

    /** The first segment is emptied instead: replacing it would cost another fsync. */
    private boolean removesLastSegment(long offset) {
        return parts.segments.count() > 1 && parts.segments.baseOffset(parts.segments.count() - 1) >= offset;
    }

    private void begin(long offset) throws IOException {
        parts.truncation.begin(parts.segments.active());
        if (parts.swap != null) {
            parts.swap.withdrawInOrder();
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
            parts.disk.syncInOrder();
        }
    }

    private void deleteLastSegment() throws IOException {
        long base = parts.segments.removeLast();
        parts.writes.submit(() -> SegmentFiles.delete(parts.disk, parts.directory, base));
    }

    private void afterTruncation() throws IOException {
        long end = end();
        if (end < parts.offsets.logStart()) {
            parts.storedStart.clear(parts.writes);
        }
        long base = parts.segments.active().baseOffset();
        parts.writes.submit(
                () -> SegmentChecksums.read(parts.disk, parts.directory, base).truncated());
        var _ = parts.deleteStateAbove(end); // After a gap, the log ends below the offset that was asked for.
        parts.offsets.truncatedTo(end);
        parts.segments.truncated();
        parts.cleaned.beforeTruncate(end);
        parts.clampFacts(end);
        parts.epochs.truncateTo(end);
        var _ = parts.segments.active().firstTimestamp(); // Loaded now, so that an append never has to read.
        // Roll back in memory if possible: after a leader change, followers truncate a few batches while producers
        // wait.
        if (!parts.producers.rollBack(end)) {
            ProducerStateTable before = parts.producers.takeProducers();
            ProducerReplay.restore(parts, end, roll.activeSinceMs());
            parts.producers.keepActivityOf(before);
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
            parts.writes.submit(() -> intent.write(parts.disk, parts.directory));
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
                parts.writes.defer(null);
                // A killed process may have left it in the page cache only.
                RestartIntent.makeDurable(parts.disk, parts.directory);
                complete(intent, true);
            } finally {
                parts.segments.closeHandles();
            }
        }
    }

    private void complete(RestartIntent intent, boolean savesEpoch) throws LogException {
        parts.health.change("restart", () -> {
            parts.storedStart.clear(parts.writes); // Cancels the deletions in flight, which may write a snapshot.
            restart(intent.offset(), intent.start());
            parts.snapshots.writeSynced(intent.offset(), intent.producers());
            Invariants.check(
                    ProducerSnapshot.decode(intent.producers().duplicate(), parts.producers),
                    "a restart's producer state is unreadable");
            parts.producers.restoredAt(intent.offset());
            parts.epochs.assign(intent.leaderEpoch(), intent.offset());
            if (savesEpoch && intent.leaderEpoch() >= 0) {
                List<EpochHistory.Entry> epochs = parts.epochs.entries();
                parts.writes.submit(() -> EpochCheckpoint.save(parts.disk, parts.directory, epochs));
                parts.epochs.markSaved(parts.epochs.version());
            }
            parts.truncation.makeDurable(parts.segments.active());
            parts.writes.submit(() -> RestartIntent.delete(parts.disk, parts.directory));
            parts.offsets.flushedTo(intent.offset());
        });
    }

    /** Empties the log: its segment begins at {@code offset}, and it is readable from {@code start}. */
    private void restart(long offset, long start) throws LogException {
        parts.health.requireUsable();
        parts.health.guard("restart", () -> begin(offset));
        parts.health.change("restart", () -> {
            parts.ticket.abandon();

            boolean several = parts.segments.count() > 1;
            Segment last = parts.segments.active();
            boolean ahead = last.nextOffset() == last.baseOffset() && offset >= last.baseOffset();
            if (start > 0
                    && start >= parts.offsets.logStart()
                    && (!ahead || parts.writes.defers() || parts.storedStart.offset() >= 0)) {
                // A crash may neither bring back an older start nor forget this one.
                parts.writes.submit(() -> parts.storedStart.raise(start));
                parts.disk.syncInOrder();
            } else {
                parts.storedStart.clear(parts.writes);
            }
            deleteSnapshotsAbove(-1, several);
            while (parts.segments.count() > 1) {
                deleteLastSegment();
            }
            if (several) { // A crash must leave a prefix of the log, with its original start.
                parts.disk.syncInOrder();
            }
            deleteLastSegment();
            if (several || !ahead) {
                // After a crash, records must not reappear without their epochs, nor an old segment after the new one.
                parts.disk.syncInOrder();
            }
            parts.dirty.sealed.clear();
            parts.epochs.clear();
            parts.writes.submit(() -> EpochCheckpoint.delete(parts.disk, parts.directory));
            parts.segments.add(Segment.create(parts.writes, parts.directory, offset, interval()));
            parts.producers.clear();
            parts.clampFacts(offset);
            parts.offsets.restartedAt(offset);
            parts.offsets.startedAt(start);
        });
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
            parts.health.change("advance the start of", () -> {
                parts.offsets.startedAt(offset);
                parts.epochs.startAt(offset);
                if (offset == end()) {
                    // If not even a new file can be created, keep the active segment and delete the others.
                    var _ = OptionalWrites.tryWrite(() -> roll.rollToDelete(nowMs));
                }
                while (parts.segments.count() > 1 && parts.segments.baseOffset(1) <= offset) {
                    deleted.add(parts.segments.removeFirst(open));
                }
                parts.dirty.sealed.removeAll(open);
                parts.snapshots.deleteBelow(parts.segments.baseOffset(0), deleted);
            });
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
