package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.journal.Journal;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.segment.SegmentLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Opens a log's files and recovers them to a consistent state. After a clean shutdown it reads only a few kilobytes.
 * Otherwise it reads everything from the recovery point or a later {@link RecoveryMark} on, and verifies the checksums. Torn writes are restored from
 * the journal ({@link JournalReplay}) or truncated, and corruption in the middle of the log fails the recovery
 * ({@link InvalidBatchReport}).
 *
 * <p>Any sign that acknowledged records are missing is recorded in {@link LogIntegrity}.
 *
 * <p>The recovery point is trusted only up to the latest producer snapshot at or below it. A checkpoint writes a
 * snapshot and a truncation below it deletes the snapshot, so a recovery point that a truncation has made stale is
 * harmless.
 */
final class LogRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);
    private static final long INFO_LOG_THRESHOLD_BYTES = 16 << 20;

    private final LogState parts;
    private final JournalReplay replay;
    private final Path directory;
    private final Disk disk;
    private final LogConfig config;
    private final OpenInfo info;
    private final long nowMs;
    private final SegmentListing listing;
    private final NavigableSet<Long> bases;
    private final List<Segment> scanned = new ArrayList<>();
    private @Nullable Segment detachedSegment;

    private boolean rebuildsTrustedIndexes;

    /** The topic id, if the log is being created. */
    private @Nullable UUID newTopicId;

    private @Nullable SegmentChecksums lastChecksums;

    private LogRecovery(
            Disk disk, Path directory, LogConfig config, OpenInfo info, @Nullable Journal journal, long nowMs) {
        var own = new LogDisk(disk, directory);
        this.disk = own;
        this.directory = directory;
        this.config = config;
        this.info = info;
        this.nowMs = nowMs;
        this.parts = new LogState(own, directory, config, journal);
        this.replay = new JournalReplay(parts);
        this.listing = new SegmentListing(parts);
        this.bases = listing.bases();
    }

    /** Leaves no file open, because a broker may open more logs at startup than it has file descriptors. */
    static LogState open(
            Disk disk, Path directory, LogConfig config, OpenInfo info, @Nullable Journal journal, long nowMs)
            throws IOException {
        LogRecovery recovery = new LogRecovery(disk, directory, config, info, journal, nowMs);
        try {
            LogState opened = recovery.run();
            var _ = opened.segments.active().firstTimestamp(); // Loaded now, so that an append never has to read.
            if (opened.writes.isEmpty()) {
                opened.segments.closeHandles();
            }
            return opened;
        } catch (IOException | RuntimeException e) {
            recovery.abandon(e);
            throw e;
        }
    }

    static LogState create(
            Disk disk,
            Path directory,
            UUID topicId,
            LogConfig config,
            OpenInfo info,
            @Nullable Journal journal,
            long nowMs)
            throws IOException {
        LogRecovery recovery = new LogRecovery(disk, directory, config, info, journal, nowMs);
        recovery.newTopicId = topicId;
        try {
            return recovery.run();
        } catch (IOException | RuntimeException e) {
            recovery.abandon(e);
            throw e;
        }
    }

    /** Closes all files of a log that failed to open, because the caller may retry indefinitely. */
    private void abandon(Exception cause) {
        try {
            parts.writes.close();
            parts.segments.closeHandles();
            if (detachedSegment != null) {
                detachedSegment.closeHandles();
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    private LogState run() throws IOException {
        listing.read(replay, info);
        listing.deleteBelow(logStart(), nowMs);
        loadEpochs();
        boolean epochsVerified = true;
        if (bases.isEmpty()) {
            if (info.expected()) {
                parts.integrity.note(LogCondition.INCOMPLETE, "it has no segment");
            } else if (newTopicId == null) {
                parts.integrity.unverified();
            }
            startEmpty();
        } else {
            epochsVerified = checksums(bases.last()).matchesEpochs();
            if (newTopicId != null && info.expected()) {
                parts.integrity.corrupt(
                        "partition.metadata is missing, so the records may be those of a deleted topic of that name");
            }
            if (parts.storedStart.offset() >= 0) {
                parts.integrity.hole(logStart(), bases.first(), "the first segment is missing");
            }
            if (!info.cleanShutdown() || replay.isNeeded() || !openClean()) {
                recover();
            }
        }
        if (parts.segments.active().nextOffset() < logStart()) {
            restartAtStart();
        }
        long end = parts.segments.active().nextOffset();
        parts.offsets.opened(Math.min(end, Math.max(logStart(), parts.segments.baseOffset(0))), info.recoveryPoint());
        parts.epochs.clampTo(end);
        if (parts.segments.baseOffset(0) == end) {
            parts.epochs.forgetUnlessSavedAt(end);
        }
        parts.epochs.startAt(parts.offsets.logStart());
        parts.cleaned.open(info.cleanedTo(), parts.offsets.logStart(), end);
        parts.clampFacts(end);
        if (parts.deleteStateAbove(end)) {
            parts.disk.syncInOrder();
        }
        parts.truncation.makeDurable(parts.segments.active());
        if (!epochsVerified) {
            new LeaderEpochVerifier(parts).run();
        }
        verifyEnd(end);
        if (parts.segments.count() > 1) {
            parts.storedStart.storeIfAbsent(parts.segments.baseOffset(0));
        }
        if (newTopicId != null) {
            initialize(newTopicId);
        } else if (!info.expected() && end == 0) {
            // This may be the retry of a creation that failed before its directory entries were durable.
            disk.syncDirectory(directory);
            syncParent();
        }
        replay.finish();
        return parts;
    }

    private long logStart() {
        return Math.max(info.logStartOffset(), parts.storedStart.offset());
    }

    private void loadEpochs() throws IOException {
        parts.epochs.verifiableFrom(listing.importedTo());
        try {
            EpochCheckpoint.load(disk, directory, parts.epochs);
        } catch (LogException malformed) {
            LOG.warn("Ignoring a corrupt file: {}", malformed.getMessage());
            parts.epochs.clear();
            EpochCheckpoint.delete(disk, directory);
        }
        parts.epochs.markSaved(parts.epochs.version());
    }

    /** Compares the log's end with the checkpoints of its log directory, which outlive a lost or stale partition directory. */
    private void verifyEnd(long end) throws IOException {
        long known = Math.max(info.durableOffset(), info.cleanShutdown() ? info.recoveryPoint() : 0);
        if (end < known) {
            parts.integrity.note(
                    LogCondition.INCOMPLETE, "offsets %d to %d are missing at its end".formatted(end, known - 1));
        }
        parts.integrity.persistFrom(LogCondition.TORN);
    }

    /** Reads those of the last segment once, because nothing changes them before {@link #sync}. */
    private SegmentChecksums checksums(long base) throws IOException {
        if (base != bases.last()) {
            return SegmentChecksums.read(disk, directory, base);
        }
        if (lastChecksums == null || lastChecksums.base() != base) {
            lastChecksums = SegmentChecksums.read(disk, directory, base);
        }
        return lastChecksums;
    }

    private boolean hasValidIndexes(long base) throws IOException {
        SegmentChecksums checksums = checksums(base);
        return listing.isIndexed(base) && checksums.matchesLookupIndexes() && checksums.matchesTransactionIndex();
    }

    private void initialize(UUID topicId) throws IOException {
        if (!bases.isEmpty()) {
            PartitionMetadata.write(disk, directory, topicId);
            disk.syncDirectory(directory);
        }
        syncParent();
        parts.dirty.directories.clear();
    }

    private void syncParent() throws IOException {
        Path parent = directory.getParent();
        if (parent != null) {
            disk.syncDirectory(parent);
        }
    }

    private void startEmpty() throws IOException {
        if (replay.isNeeded()) {
            replay.deleteTickets();
        }
        long start = Math.max(0, logStart());
        parts.segments.add(Segment.create(parts.writes, directory, start, config.indexIntervalBytes()));
        parts.integrity.persistFrom(LogCondition.TORN);
        if (newTopicId != null) {
            // Write it now, because most file systems then sync the segment's directory entry along with it.
            PartitionMetadata.write(disk, directory, newTopicId);
        }
        // Make this segment durable before any later one, so that a crash cannot move the log's start.
        disk.syncDirectory(directory);
        parts.offsets.recovered(start, start);
        parts.epochs.clear();
        if (parts.deleteStateAbove(-1)) {
            disk.syncDirectory(directory);
        }
    }

    /**
     * The log start offset is above the end that survived the crash. The remaining records were deleted too, and their
     * offsets must not be reused.
     */
    private void restartAtStart() throws IOException {
        scanned.forEach(Segment::discard);
        parts.writes.drain();
        parts.writes.defer(null);
        parts.dirty.sealed.clear();
        LOG.info("Emptying {}: all remaining records are below its log start offset {}", directory, logStart());
        parts.deleteStateAbove(-1);
        while (parts.segments.count() > 0) {
            disk.syncDirectory(directory);
            SegmentFiles.delete(disk, directory, parts.segments.removeLast());
        }
        disk.syncDirectory(directory);
        parts.producers.clear();
        startEmpty();
    }

    // ------------------------------------------------------------------ clean open and recovery

    /** Returns false, without harm, if the files are not consistent with a clean shutdown. */
    private boolean openClean() throws IOException {
        if (!hasValidIndexes(bases.last())) {
            return false;
        }
        Segment active = SegmentLoader.openTrusted(
                parts.writes, directory, bases.last(), Long.MAX_VALUE, config.indexIntervalBytes());
        if (active == null) {
            return false;
        }
        detachedSegment = active;
        long end = active.nextOffset();
        if (active.sizeInBytes() != active.fileSize() || (end != info.recoveryPoint() && !parts.snapshots.has(end))) {
            LOG.warn("Recovering {}: its files do not match the clean shutdown marker", directory);
            active.closeHandles();
            return false;
        }
        checksums(active.baseOffset()).verifyFirstBatch(parts.integrity);
        addSealedBelow(active.baseOffset());
        parts.segments.add(active);
        long from = ProducerReplay.restore(parts, end, nowMs);
        if (end != info.recoveryPoint()) {
            parts.integrity.worsen(LogCondition.UNVERIFIED);
        }
        parts.offsets.recovered(end, from == end ? end : Math.max(from, parts.segments.baseOffset(0)));
        return true;
    }

    private void recover() throws IOException {
        if (replay.lacksJournal()) {
            parts.integrity.note(LogCondition.SUSPECT, "the journal is missing");
        }
        if (parts.truncation.isPending()) {
            // Snapshots deleted by the truncation must not reappear after another crash and vouch for indexes that were
            // being rebuilt.
            disk.syncDirectory(directory);
        }
        long trusted = parts.snapshots.loadAtMost(info.recoveryPoint(), parts.producers);
        Long base = trusted < 0 ? null : bases.floor(trusted);
        if (base == null) {
            if (!info.expected()) {
                // Perhaps the killed process had just created all of this.
                syncParent();
            }
            trusted = bases.first();
            base = trusted;
            // No bytes are trusted, but the snapshot still has the producers whose records were deleted.
            parts.snapshots.loadAtMost(base, parts.producers);
        }
        detachedSegment =
                parts.marks == null ? null : new RecoveryMarkLoader(parts, listing).load(parts.marks, trusted);
        addSealedBelow(detachedSegment == null ? base : detachedSegment.baseOffset());
        Segment segment = detachedSegment == null ? openFrom(base, trusted) : detachedSegment;
        long scannedFrom = segment.nextOffset();
        EpochHistory saved = parts.epochs.copy();
        parts.epochs.clampTo(segment.nextOffset()); // the scan rebuilds the later epochs
        RecoveryScan scan = new RecoveryScan(parts, saved, nowMs);
        long bytes = 0;
        boolean truncated = false;
        while (true) {
            parts.segments.add(segment);
            scanned.add(segment);
            int from = segment.sizeInBytes();
            SegmentChecksums checksums = checksums(segment.baseOffset());
            checksums.verifyFirstBatch(parts.integrity);
            int sizeFound = segment.fileSize();
            InvalidBatchReport invalid = scan.run(segment);
            // Replay before judging: a hole that the journal fills does not invalidate the batches after it, and an
            // interrupted replay can leave a batch that looks corrupt.
            Long next = bases.higher(segment.baseOffset());
            if ((next == null || segment.nextOffset() < next) && replay.extend(segment)) {
                long lostFrom = segment.nextOffset();
                invalid = scan.run(segment);
                LOG.info(
                        "{}: restored offsets {} to {} from the journal",
                        directory,
                        lostFrom,
                        segment.nextOffset() - 1);
            }
            boolean plainTornWrite = invalid == null || invalid.isPlainTornWrite();
            truncated |= truncateTornTail(segment, invalid);
            if (segment.sizeInBytes() < sizeFound) {
                parts.integrity.note(
                        plainTornWrite ? LogCondition.TORN : LogCondition.SUSPECT,
                        "%d bytes from offset %d on were truncated as torn or corrupt"
                                .formatted(sizeFound - segment.sizeInBytes(), segment.nextOffset()));
            }
            bytes += segment.sizeInBytes() - from;
            if (next == null) {
                replay.checkEnd(segment);
                break;
            }
            var boundary = new SegmentBoundary(segment.nextOffset(), next);
            boolean joins = boundary.isIntact(checksums, listing.importedTo());
            if (!joins && segment.nextOffset() < next && next < info.durableOffset()) {
                // No crash explains this gap, and the segments after it hold committed records.
                parts.integrity.hole(segment.nextOffset(), next, "a segment is truncated or missing");
            } else if (invalid != null || !joins) {
                parts.integrity.note(
                        LogCondition.SUSPECT,
                        "the segments after offset %d were removed".formatted(segment.nextOffset()));
                LOG.warn(
                        "{}: removing the segments after offset {}, because the data before them was lost",
                        directory,
                        segment.nextOffset());
                deleteAfter(segment.baseOffset());
                truncated = true;
                break;
            } else if (segment.nextOffset() < next && !checksums.allowsLogSize(segment.sizeInBytes())) {
                parts.integrity.corrupt("the size of imported segment %d has changed".formatted(segment.baseOffset()));
            } else {
                boundary.storeIfImported(checksums, listing.importedTo());
            }
            var _ = OptionalWrites.tryWrite(segment::sealIndexes);
            segment = SegmentLoader.openUntrusted(parts.writes, directory, next, config.indexIntervalBytes());
        }
        parts.epochs.restore(
                saved.entries(), scan.epochsFound(), parts.segments.active().nextOffset());
        scan.checkLastOffset(Math.max(listing.importedTo(), Math.max(info.recoveryPoint(), info.durableOffset())));
        if (!info.cleanShutdown() || replay.isNeeded() || parts.segments.end() != info.recoveryPoint()) {
            parts.integrity.worsen(LogCondition.UNVERIFIED);
        }
        parts.integrity.persistFrom(LogCondition.TORN);
        long end = parts.segments.active().nextOffset();
        long durable = makeDurable(bytes, truncated, trusted) ? end : scannedFrom;
        parts.offsets.recovered(durable, Math.min(trusted, durable));
        parts.offsets.unverified(bytes);
        // After a crash there is one such line per partition.
        LOG.atLevel(truncated || bytes >= INFO_LOG_THRESHOLD_BYTES ? Level.INFO : Level.DEBUG)
                .log("{}: recovered to offset {}, {} bytes read", directory, end, bytes);
    }

    /** Returns false if the scan found nothing wrong. */
    private boolean truncateTornTail(Segment segment, @Nullable InvalidBatchReport invalid) throws IOException {
        if (invalid == null) {
            return false;
        }
        invalid.failUnlessTorn(laterSegments(segment));
        LOG.warn(
                "{}: truncating a torn write at position {} (offset {}, {} bytes): {}",
                segment.path(),
                segment.sizeInBytes(),
                segment.nextOffset(),
                segment.fileSize() - segment.sizeInBytes(),
                invalid.description());
        if (!invalid.isPlainTornWrite()) {
            Quarantine.saveTail(disk, segment.path(), invalid.file(), invalid.position(), nowMs);
        }
        segment.truncateToValidSize();
        return true;
    }

    /** Opens the segment to scan, positioned after its trusted part. */
    private Segment openFrom(long base, long trusted) throws IOException {
        if (trusted > base && hasValidIndexes(base)) {
            Segment segment =
                    SegmentLoader.openTrusted(parts.writes, directory, base, trusted, config.indexIntervalBytes());
            if (segment != null && segment.nextOffset() == trusted) {
                return segment;
            }
            if (segment != null) {
                segment.closeHandles();
            }
        }
        if (trusted > base) {
            // Without a usable index, scan the whole segment and rebuild the producer state from its start.
            LOG.info("{}: the index of segment {} is unusable; rebuilding it", directory, base);
            ProducerReplay.restore(parts, base, nowMs);
            rebuildsTrustedIndexes = true;
        }
        return SegmentLoader.openUntrusted(parts.writes, directory, base, config.indexIntervalBytes());
    }

    private void addSealedBelow(long base) throws IOException {
        LostAbortIndexes.mark(parts, info, bases.headSet(base));
        var check = new SealedSegmentCheck(parts, logStart(), listing.importedTo(), nowMs);
        for (Long sealed : bases.headSet(base)) {
            check.add(sealed, Objects.requireNonNull(bases.higher(sealed)), listing.isIndexed(sealed));
        }
        parts.segments.endOfUnopened(base);
    }

    private List<Path> laterSegments(Segment segment) {
        List<Path> later = new ArrayList<>();
        for (Long base : bases.tailSet(segment.baseOffset(), false)) {
            later.add(SegmentFiles.of(directory, base, SegmentFiles.LOG));
        }
        return later;
    }

    private void deleteAfter(long base) throws IOException {
        for (Long later : bases.tailSet(base, false).descendingSet()) {
            Quarantine.moveSegment(disk, SegmentFiles.of(directory, later, SegmentFiles.LOG), nowMs);
            SegmentFiles.delete(disk, directory, later);
            disk.syncDirectory(directory);
        }
    }

    /**
     * Fsyncs the scanned segments, because a killed process leaves bytes that are only in the page cache. Returns false
     * if that is left to the next flush.
     */
    private boolean makeDurable(long bytes, boolean truncated, long trusted) throws IOException {
        Segment active = parts.segments.active();
        if (parts.writes.defers()) {
            syncLater();
            return true;
        }
        boolean empty = active.sizeInBytes() == 0;
        if (empty && active.baseOffset() > 0) {
            // A killed process may have just created this segment. Records in it are durable only with its entry.
            parts.dirty.directories.add(directory);
        }
        var checksums = checksums(active.baseOffset());
        // A power cut can keep a truncation, and also the checksum of the first batch that it removed.
        boolean staleChecksum = empty && checksums.hasFirstBatch();
        // A checkpoint takes a snapshot at the log end, as from a lost roll, for proof that the indexes are durable.
        boolean untrustedSnapshot = active.nextOffset() > trusted && parts.snapshots.has(active.nextOffset());
        // Then the next recovery can start where this one did, so the new index entries need not be durable.
        boolean onlyAppended = scanned.size() == 1
                && !truncated
                && !staleChecksum
                && !untrustedSnapshot
                && !rebuildsTrustedIndexes
                && !parts.truncation.isPending()
                && !parts.integrity.condition().isAtLeast(LogCondition.SUSPECT)
                && checksums.survivesTruncation();
        if (onlyAppended && bytes > 0 && info.deferFsync() && !replay.isNeeded()) {
            parts.dirty.directories.add(directory);
            return false;
        }
        if (onlyAppended && (empty || checksums.hasFirstBatch())) {
            if (bytes > 0) {
                active.sharedFile().file().sync();
            } else if (!replay.isNeeded()) {
                return true;
            }
        } else if (bytes > 0 || truncated || staleChecksum || replay.isNeeded() || detachedSegment != null) {
            for (Segment segment : scanned) {
                sync(segment);
            }
        } else {
            return true;
        }
        replay.deleteTickets();
        return true;
    }

    /** The journal has what the segments lack, and keeps it until the queue has written it. */
    private void syncLater() throws IOException {
        LOG.warn(
                "{}: the disk is full, so its latest records stay in the journal. Do not move this directory.",
                directory);
        for (Segment segment : scanned) {
            long base = segment.baseOffset();
            segment.log().sync();
            segment.sync();
            parts.writes.submit(() -> SegmentChecksums.rewrite(disk, directory, base));
        }
        disk.syncDirectory(directory);
        replay.deleteTickets();
    }

    /**
     * On a full disk, index entries stay in memory. The log must still open, so that its records can be read, or
     * deleted to free space.
     */
    private void sync(Segment segment) throws IOException {
        if (OptionalWrites.tryWrite(segment::sealIndexes)) {
            segment.sync();
            if (segment.baseOffset() < parts.segments.active().baseOffset()
                    || !checksums(segment.baseOffset()).isUpToDate()) {
                SegmentChecksums.rewrite(disk, directory, segment.baseOffset());
            }
            return;
        }
        segment.sharedFile().file().sync();
        if (segment.baseOffset() < parts.segments.active().baseOffset()) {
            parts.dirty.sealed.add(segment);
        }
    }
}
