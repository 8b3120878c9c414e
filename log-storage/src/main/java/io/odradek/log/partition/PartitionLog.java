package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.clean.ProducerTail;
import io.odradek.log.io.Disk;
import io.odradek.log.journal.Journal;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.tail.WriteQueue;
import io.odradek.log.tail.WriteScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition, in its directory {@code topic-partition/}. Confined to its event loop; only
 * {@link FlushTask}, {@link SegmentDeletion} and {@link LogSlice} may be passed to other threads.
 *
 * <p>An append is atomic, and readable when the call returns. It is durable once {@link #flushedOffset} has passed it.
 * The category of a {@link LogException} gives the resulting state: {@code FULL} and {@code RETRIABLE} changed nothing,
 * and the others make the log unusable.
 *
 * <p>Changes block on the disk, unless the log {@linkplain #deferWrites defers its writes}. An unchecked exception within a
 * change closes the log.
 *
 * <p>Reads, lookups, size queries and the retention and compaction checks may block on the disk. An event loop runs
 * them within {@link io.odradek.log.io.NonBlockingReader#tryRead}.
 *
 * <p>This class is the API. The work is done by {@link LogRecovery}, {@link LogAppender}, {@link LogReader},
 * {@link TimeLookup}, {@link SegmentRoller}, {@link LogTrimmer}, {@link LogFlusher} and {@link Cleaning}.
 */
public final class PartitionLog {

    private final LogState parts;
    private final SegmentList segments;
    private final SegmentRoller roll;
    private final LogTrimmer trim;
    private final LogFlusher flusher;
    private final long endOffsetAtOpening;

    private @Nullable Helpers helpers;

    /** The parts whose state may be lost, which an idle log does not keep. */
    private record Helpers(LogReader reader, TimeLookup times, LogAppender appender) {}

    private PartitionLog(LogState parts, long nowMs) throws IOException {
        this.parts = parts;
        this.segments = parts.segments;
        this.roll = new SegmentRoller(parts, nowMs);
        this.trim = new LogTrimmer(parts, roll);
        this.flusher = new LogFlusher(parts);
        trim.finishRestart();
        this.endOffsetAtOpening = segments.end();
    }

    private Helpers helpers() {
        if (helpers == null) {
            helpers = new Helpers(
                    new LogReader(parts), new TimeLookup(segments, parts.epochs), new LogAppender(parts, roll, trim));
        }
        return helpers;
    }

    /**
     * Opens the log in {@code directory}, creating or recovering it as necessary. This can take long after an unclean
     * shutdown, so call it on an I/O thread and then hand the log to its event loop. Throws {@link CorruptLogException}
     * if the middle of the log is corrupt.
     */
    public static PartitionLog open(Disk disk, Path directory, LogConfig config, OpenInfo info, long nowMs)
            throws LogException {
        return open(disk, directory, config, info, null, nowMs);
    }

    /** Opens a log whose small flushes go to the {@code journal} of its log directory. */
    public static PartitionLog open(
            Disk disk, Path directory, LogConfig config, OpenInfo info, @Nullable Journal journal, long nowMs)
            throws LogException {
        try {
            LogState parts = LogRecovery.open(disk, directory, config, info, journal, nowMs);
            return new PartitionLog(parts, nowMs);
        } catch (IOException e) {
            throw LogHealth.translate(e, "open", directory);
        }
    }

    /**
     * Creates the log of a partition of {@code topicId} in {@code directory}. Existing segments without a topic id are
     * adopted. The directory and its entries are durable on return. Blocks.
     */
    public static PartitionLog create(
            Disk disk, Path directory, UUID topicId, LogConfig config, OpenInfo info, long nowMs) throws LogException {
        return create(disk, directory, topicId, config, info, null, nowMs);
    }

    /** Creates a log whose small flushes go to the {@code journal} of its log directory. */
    public static PartitionLog create(
            Disk disk,
            Path directory,
            UUID topicId,
            LogConfig config,
            OpenInfo info,
            @Nullable Journal journal,
            long nowMs)
            throws LogException {
        try {
            return new PartitionLog(LogRecovery.create(disk, directory, topicId, config, info, journal, nowMs), nowMs);
        } catch (IOException e) {
            throw LogHealth.translate(e, "create", directory);
        }
    }

    // ------------------------------------------------------------------ state

    public Path directory() {
        return parts.directory;
    }

    /** Returns whether this log is known to have all the records that it acknowledged. */
    public LogIntegrity integrity() {
        return parts.integrity;
    }

    /** The first offset that may be read. */
    public long logStartOffset() {
        return parts.offsets.logStart();
    }

    /** The offset the next record will get. */
    public long logEndOffset() {
        return segments.end();
    }

    /** What {@link #logEndOffset} was before this process wrote anything. */
    public long endOffsetAtOpening() {
        return endOffsetAtOpening;
    }

    /** Everything below this offset is durable. */
    public long flushedOffset() {
        return parts.offsets.flushed();
    }

    /**
     * Where recovery may start after a crash; advanced by checkpoints. Persist it per partition in
     * {@link CheckpointFile#RECOVERY_POINTS} and pass it back in {@link OpenInfo}.
     */
    public long recoveryPoint() {
        return parts.offsets.recoveryPoint();
    }

    /** The epoch of the last batch, or of a later leader that has not written yet; -1 if none. */
    public int latestEpoch() {
        return parts.epochs.latest();
    }

    /** The largest epoch at or below {@code requestedEpoch} and where it ends (KIP-279). */
    public EpochEnd endOffsetForEpoch(int requestedEpoch) {
        return parts.epochs.endOf(requestedEpoch, logEndOffset());
    }

    /** The first offset of the oldest open transaction, or -1. */
    public long firstUnstableOffset() {
        return parts.producers.firstUnstableOffset();
    }

    /**
     * Records that the log is committed below {@code highWatermark}, and returns the last stable offset. The result
     * never decreases unless the high watermark does.
     */
    public long committed(long highWatermark) {
        parts.producers.committed(highWatermark);
        long undecided = Math.max(logStartOffset(), parts.producers.firstUndecidedOffset());
        return Math.min(highWatermark, undecided);
    }

    /**
     * The aborted transactions that have records from {@code from} up to {@code to}, which must not
     * be above the last stable offset.
     */
    public List<AbortedTransaction> aborted(long from, long to) throws LogException {
        return helpers().reader.aborted(from, to);
    }

    /** The last sequence number of an idempotent producer, or -1 if it is not known. */
    public int lastSequence(long producerId) {
        return parts.producers.lastSequence(producerId);
    }

    /** Returns the state of an idempotent producer; null if it is unknown. */
    public @Nullable ProducerState producer(long producerId) {
        return parts.producers.state(producerId);
    }

    /** Returns the state of all known idempotent producers. */
    public List<ProducerState> producers() {
        return parts.producers.states();
    }

    /**
     * Returns the producer state before the batch that holds {@code offset}, for another log to {@link #restartAt}.
     * Reads a snapshot and the batch headers after it, which are at most those of one segment as a rule.
     */
    public ProducerTracker producersAt(long offset, long nowMs) throws LogException {
        parts.health.requireUsable();
        try {
            parts.writes.drain();
            return ProducerReplay.stateAt(parts, offset, nowMs);
        } catch (IOException e) {
            throw parts.health.failed(e, "read the producer state of");
        }
    }

    /**
     * Replaces the producer state by that of another log at this log's end offset, for a copy that has not seen all of
     * that log's batches. Starts a new segment, so that a truncation keeps the state. Blocks.
     */
    public void adoptProducers(ProducerTracker producers, long nowMs) throws LogException {
        parts.health.requireUsable();
        parts.health.change("replace the producer state of", () -> {
            roll.roll(nowMs);
            parts.snapshots.writeSynced(logEndOffset(), producers.encode());
            parts.writes.drain();
            parts.snapshots.loadAtMost(logEndOffset(), parts.producers);
            parts.dirty.directories.add(parts.directory);
        });
    }

    /** The last batch of each producer, for one compaction of the remote log. */
    public ProducerTail producerTail() {
        return parts.producers.tail();
    }

    public int producerCount() {
        return parts.producers.size();
    }

    /** The heap that the producer state takes. */
    public long producerHeapBytes() {
        return parts.producers.heapBytes();
    }

    /**
     * Returns the first offset that is remembered of the producers that wrote after {@code timeMs}; {@code Long.MAX_VALUE} if
     * there are none. A copy of this log recognizes their retries without the batches below it. Visits every producer.
     */
    public long firstOffsetOfProducersSince(long timeMs) {
        return parts.producers.firstOffsetSince(timeMs);
    }

    public int segmentCount() {
        return segments.count();
    }

    /** Returns the total size of all segments. Opens those whose size is not known yet. */
    public long sizeInBytes() throws LogException {
        parts.health.requireUsable();
        try {
            return segments.sizeInBytes(parts.config.indexIntervalBytes());
        } catch (IOException e) {
            throw parts.health.failed(e, "measure");
        }
    }

    /** Returns the size of the batches from the one that holds {@code offset} to the log end. */
    public long sizeInBytesFrom(long offset) throws LogException {
        return helpers().reader.sizeFrom(offset);
    }

    public LogConfig config() {
        return parts.config;
    }

    public void reconfigure(LogConfig changed) {
        parts.config = changed;
        parts.retryCompaction();
    }

    // ------------------------------------------------------------------ append

    /**
     * Appends a producer's records for this partition: one batch, or several without producer ids. Sets offsets, epoch
     * and timestamps in place; the buffer's position and limit are unchanged.
     *
     * @param leaderEpoch this leader's epoch, at least {@link #latestEpoch}
     */
    public AppendOutcome appendAsLeader(ByteBuffer records, int leaderEpoch, long nowMs) throws LogException {
        return appendAsLeader(records, leaderEpoch, nowMs, false);
    }

    /** @param checksContent whether a duplicate must also have the same content, as where two producers may have the batch's id */
    public AppendOutcome appendAsLeader(ByteBuffer records, int leaderEpoch, long nowMs, boolean checksContent)
            throws LogException {
        return helpers().appender.appendAsLeader(records, leaderEpoch, nowMs, parts.config.rules(), checksContent);
    }

    /**
     * Appends records that the broker itself writes, such as a coordinator's. {@code bytesMax} limits the batch size
     * instead of the topic's {@code max.message.bytes}.
     */
    public AppendOutcome appendOwn(ByteBuffer records, int leaderEpoch, long nowMs, int bytesMax) throws LogException {
        return helpers()
                .appender
                .appendAsLeader(
                        records, leaderEpoch, nowMs, parts.config.rules().withMaxMessageBytes(bytesMax), false);
    }

    /** For a batch that {@link #isDuplicate}: whether it has the records of the stored one, which may have to be read. */
    public boolean hasContentOfOriginal(ByteBuffer records) throws LogException {
        return helpers().appender.hasContentOfOriginal(new RecordBatchView().wrap(records, records.position()));
    }

    /** Whether these records repeat an idempotent producer's batch, so that {@link #appendAsLeader} would write nothing. */
    public boolean isDuplicate(ByteBuffer records) {
        return helpers().appender.isDuplicate(records);
    }

    /** Ends a producer's transaction on this partition. */
    public AppendOutcome appendMarker(
            long producerId, short producerEpoch, TransactionMarker marker, int leaderEpoch, long nowMs)
            throws LogException {
        return helpers().appender.appendMarker(producerId, producerEpoch, marker, leaderEpoch, nowMs);
    }

    /**
     * Appends the leader's batches unchanged. An incomplete last batch is ignored. Offsets may have gaps, as after
     * compaction, but must never decrease. Only the first batch of an empty log may begin below its start offset,
     * because DeleteRecords can move the leader's start into a batch.
     */
    public AppendOutcome appendAsFollower(ByteBuffer batches, long nowMs) throws LogException {
        return helpers().appender.appendAsFollower(batches, nowMs, null);
    }

    /** Like the other overload, but {@code writtenMs} tells when each batch's producer counts as having been active. */
    public AppendOutcome appendAsFollower(ByteBuffer batches, long nowMs, ToLongFunction<RecordBatchView> writtenMs)
            throws LogException {
        return helpers().appender.appendAsFollower(batches, nowMs, writtenMs);
    }

    // ------------------------------------------------------------------ read

    /**
     * Returns complete batches from one segment, starting with the one that holds {@code offset} and ending below
     * {@code limitOffset} (the high watermark, the last stable offset or the log end offset). Returns at most
     * {@code maxBytes}, unless {@code atLeastOneBatch} is set and the first batch is larger.
     */
    public ReadOutcome read(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch) throws LogException {
        return helpers().reader.read(offset, maxBytes, limitOffset, atLeastOneBatch);
    }

    /** Like {@link #read}, but it skips leading empty batches if any records follow. */
    public ReadOutcome readRecords(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch)
            throws LogException {
        return helpers().reader.readRecords(offset, maxBytes, limitOffset, atLeastOneBatch);
    }

    /** Whether a read from {@code offset} may meet a {@link ProducerReset}. Always true for what was written before the log was last idle. */
    public boolean mayHaveProducerResetFrom(long offset) {
        return helpers().appender.mayHaveProducerResetFrom(offset);
    }

    /**
     * Like {@link #readRecords}, but the result does not begin with a {@link ProducerReset}. If nothing else follows, it
     * is empty at {@code limitOffset}. {@link LogSlice#beforeProducerReset} removes the later ones.
     */
    public ReadOutcome readAfterProducerResets(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch)
            throws LogException {
        return helpers().reader.readAfterProducerResets(offset, maxBytes, limitOffset, atLeastOneBatch);
    }

    /**
     * Like {@link #read}, for clients that do not know transaction markers: the result begins with a data batch. If
     * none follows, it is empty at {@code limitOffset}.
     */
    public ReadOutcome readMessages(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch)
            throws LogException {
        return helpers().reader.readMessages(offset, maxBytes, limitOffset, atLeastOneBatch);
    }

    /**
     * Returns the part below {@code limitOffset} of the segment that holds {@code offset}, for verification and repair
     * on an I/O thread; null if that part is empty.
     */
    public @Nullable HeldSegment hold(long offset, long limitOffset) throws LogException {
        return helpers().reader.hold(offset, limitOffset);
    }

    /** Returns the end offset of the segment that holds {@code offset}. */
    public long segmentEnd(long offset) {
        return segments.endOffset(Math.max(0, segments.floor(offset)));
    }

    /** Returns the base offset of the segment that holds {@code offset}; that of the active one for the log end. */
    public long segmentBase(long offset) {
        return segments.baseOffset(Math.max(0, segments.floor(offset)));
    }

    /** Describes the segment that holds {@code offset}. */
    public SegmentSummary segmentAt(long offset, long nowMs) throws LogException {
        parts.health.requireUsable();
        int interval = parts.config.indexIntervalBytes();
        int i = Math.max(0, segments.floor(offset));
        try {
            long newestMs = segments.maxTimestamp(i, interval);
            if (newestMs < 0 || newestMs > nowMs) {
                newestMs = segments.writtenMs(i).orElse(nowMs);
            }
            return new SegmentSummary(
                    segments.baseOffset(i), segments.endOffset(i), segments.sizeInBytes(i, interval), newestMs);
        } catch (IOException e) {
            throw parts.health.failed(e, "describe a segment of");
        }
    }

    /** Returns each segment's start offset and maximum timestamp (-1 if it has none), oldest first. */
    public List<TimestampedOffset> segmentStarts() throws LogException {
        parts.health.requireUsable();
        try {
            return helpers().times.segmentStarts(parts.offsets.logStart(), parts.config.indexIntervalBytes());
        } catch (IOException e) {
            throw parts.health.failed(e, "list the segments of");
        }
    }

    /** Returns the log start offset and its epoch, with timestamp -1. */
    public TimestampedOffset earliest() {
        return new TimestampedOffset(
                logStartOffset(), BatchFormat.NO_TIMESTAMP, parts.epochs.epochAt(logStartOffset()));
    }

    /** Returns the log end offset in the form of a ListOffsets result. Callers substitute their high watermark. */
    public TimestampedOffset latest() {
        return new TimestampedOffset(logEndOffset(), BatchFormat.NO_TIMESTAMP, latestEpoch());
    }

    /** Returns the first record whose timestamp is at least {@code timestampMs}. May read and decompress batches. */
    public Optional<TimestampedOffset> firstAtOrAfter(long timestampMs) throws LogException {
        return firstAtOrAfter(timestampMs, 0);
    }

    /** Like {@link #firstAtOrAfter(long)}, among the records from offset {@code from} on. */
    public Optional<TimestampedOffset> firstAtOrAfter(long timestampMs, long from) throws LogException {
        parts.health.requireUsable();
        try {
            return helpers()
                    .times
                    .firstReaching(timestampMs, Math.max(from, logStartOffset()), parts.config.indexIntervalBytes());
        } catch (IOException e) {
            throw parts.health.failed(e, "look up a timestamp in");
        }
    }

    /**
     * Returns the offset and time of the first batch from {@code from} on whose log append time is after
     * {@code timeMs}. Reads only headers.
     */
    public Optional<TimestampedOffset> firstAppendedAfter(long timeMs, long from) throws LogException {
        parts.health.requireUsable();
        try {
            return helpers()
                    .times
                    .firstAppendedAfter(
                            timeMs, Math.max(from, parts.offsets.logStart()), parts.config.indexIntervalBytes());
        } catch (IOException e) {
            throw parts.health.failed(e, "look up a timestamp in");
        }
    }

    /** The first record that has the largest timestamp in the log (KIP-734). */
    public Optional<TimestampedOffset> maxTimestamp() throws LogException {
        return maxTimestamp(0);
    }

    /** Like {@link #maxTimestamp()}, among the records from offset {@code from} on. */
    public Optional<TimestampedOffset> maxTimestamp(long from) throws LogException {
        parts.health.requireUsable();
        try {
            return helpers().times.latestTimestamp(Math.max(from, logStartOffset()), parts.config.indexIntervalBytes());
        } catch (IOException e) {
            throw parts.health.failed(e, "look up the latest timestamp in");
        }
    }

    /** The leader epoch that wrote {@code offset}, or -1. */
    public int epochAt(long offset) {
        return parts.epochs.epochAt(offset);
    }

    /** The leader epochs that start below {@code to}, beginning with the one in effect at {@code from}. */
    public List<EpochStart> epochsBetween(long from, long to) {
        int first = epochAt(from);
        return parts.epochs.entries().stream()
                .filter(entry -> entry.epoch() >= first && entry.startOffset() < to)
                .map(entry -> new EpochStart(entry.epoch(), entry.startOffset()))
                .toList();
    }

    // ------------------------------------------------------------------ epochs, truncation

    /** Records the start offset of a new leader's epoch; durable with the next flush. */
    public void assignEpochStart(int epoch, long startOffset) {
        parts.epochs.assign(epoch, startOffset);
    }

    /**
     * Returns whether {@link #truncateTo} can run without waiting for an fsync, which it needs if whole segments are
     * removed, or for queued writes. If not, this starts the preparation, and the next flush completes it. No records are removed.
     */
    public boolean isReadyToTruncate(long offset) throws LogException {
        return trim.isReadyFor(offset);
    }

    /** Reads what {@link #truncateTo} will read, and changes nothing. An event loop runs it as a non-blocking read. */
    public void prefetchTruncation(long offset) throws LogException {
        parts.health.requireUsable();
        try {
            trim.prefetch(offset);
        } catch (IOException e) {
            throw parts.health.failed(e, "prepare to truncate");
        }
    }

    /**
     * Removes everything from {@code offset} on, including the whole batch that holds it, and returns the new end
     * offset. Does nothing if the log ends earlier. If this lowers {@link #logStartOffset}, persist that before the
     * next append. Also flush before appending, or the append blocks on an fsync. This call itself blocks on one unless
     * {@link #isReadyToTruncate} returned true.
     */
    public long truncateTo(long offset) throws LogException {
        return trim.truncateTo(offset);
    }

    /**
     * Removes everything; the next record gets {@code offset}. If that is below {@link #logStartOffset}, first persist
     * {@code offset} as the log start offset, because a crash in between would otherwise hide the next records. Flush
     * before appending, as after {@link #truncateTo}.
     */
    public void truncateFullyAndStartAt(long offset) throws LogException {
        trim.truncateFullyAndStartAt(offset);
    }

    /**
     * Like {@link #truncateFullyAndStartAt}, for a log whose earlier records are elsewhere: it continues with their
     * producer state. Atomic and durable on return, so it blocks on several fsyncs. Only the epoch waits for the next
     * flush, if one is in flight.
     *
     * @param leaderEpoch the epoch at {@code offset - 1}, or -1
     * @param producers the state before the batch that holds {@code offset}; it is copied
     */
    public void restartAt(long offset, int leaderEpoch, ProducerTracker producers) throws LogException {
        trim.restartWith(new RestartIntent(offset, offset, leaderEpoch, producers.encode()), !isFlushing());
        parts.health.change("restart", parts.writes::drain);
    }

    /**
     * Raises the log start offset. Persist it in {@link CheckpointFile#LOG_START_OFFSETS}, then run the returned task,
     * which deletes the segments entirely below it. If that includes the active segment, a new one is rolled. The
     * producers of deleted records stay known, also after a crash if {@code offset} is at most {@link #flushedOffset}.
     */
    public SegmentDeletion advanceLogStart(long offset, long nowMs) throws LogException {
        return trim.advanceLogStart(offset, nowMs);
    }

    /**
     * Returns the log start offset that {@code retention} requires, for {@link #advanceLogStart}. It is at most
     * {@code highWatermark}, and equals {@link #logStartOffset} if nothing has expired.
     */
    public long retentionStartOffset(Retention retention, long highWatermark, long nowMs) throws LogException {
        return retentionStartOffset(retention, highWatermark, nowMs, true);
    }

    /**
     * @param thorough false in a cluster without share groups. The size limit then ignores {@code delivery.time} headers, and the time limit
     *     assumes that a segment has none if its first MiB has none
     */
    public long retentionStartOffset(Retention retention, long highWatermark, long nowMs, boolean thorough)
            throws LogException {
        return trim.startUnder(retention, highWatermark, nowMs, thorough);
    }

    /**
     * Sets a listener that is called once when this log fails permanently. It runs inside the failing call, which then
     * throws the same exception.
     */
    public void whenUnusable(Consumer<LogException> listener) {
        parts.health.whenUnusable(listener);
    }

    /**
     * Sets a listener that runs before this log opens any file, on the thread that opens it. A file that is opened on
     * the log's event loop may stay open until {@link #releaseHandles}. The listener must not use this log.
     */
    public void beforeFileOpen(Runnable listener) {
        parts.disk.setListener(listener);
    }

    /** Whether a truncation waits for a flush. */
    public boolean isTruncationPending() {
        return parts.truncation.isPending();
    }

    // ------------------------------------------------------------------ deferred writes

    /**
     * From now on, changes wait in {@link #writes} for an I/O thread, and records in the log's tail. Only the methods that
     * are documented to block still do. Call {@link #checkWrites} after each drain, and {@link WriteQueue#sweep} periodically.
     *
     * @param scheduler null to write at once again
     */
    public void deferWrites(@Nullable WriteScheduler scheduler) {
        parts.writes.defer(scheduler);
    }

    /** Lets a purge of the topic find what the log writes to the journal from now on. */
    public void markJournalEntries(UUID topicId) {
        parts.ticket.markWith(topicId);
    }

    public WriteQueue writes() {
        return parts.writes;
    }

    /** The records below this offset are in the operating system's hands, and so survive the end of the process. */
    public long writtenOffset() {
        return Math.min(logEndOffset(), parts.writes.firstUnwrittenOffset());
    }

    /** Throws if a deferred write has failed. After a shortage, appends and flushes fail until a drain succeeds. */
    public void checkWrites() throws LogException {
        parts.health.guard("write to", parts.writes::requireProgress);
    }

    // ------------------------------------------------------------------ flush

    /**
     * Begins a group commit of everything appended so far. It ends with {@link #completeFlush}. No other may be in
     * flight, unless that one {@link FlushTask#mayBeOverlapped}.
     */
    public FlushTask beginFlush() throws LogException {
        return flusher.beginFlush();
    }

    /**
     * Like {@link #beginFlush}, but also makes the indexes and the producer state durable, which advances
     * {@link #recoveryPoint}. Call it periodically, not for every acknowledgement.
     */
    public FlushTask beginCheckpoint() throws LogException {
        return flusher.beginCheckpoint();
    }

    /**
     * The bytes appended since the last recovery mark, or those that opening the log has read and the later ones. After
     * a crash, recovery reads no more than these, unless a full disk has prevented that mark.
     */
    public long unverifiedBytes() {
        return parts.offsets.unverifiedBytes();
    }

    /**
     * Has the next flush write a recovery mark, from which recovery can start. That costs one more fsync, and needs no
     * checkpoint file. From then on, every checkpoint and roll writes one too.
     */
    public void requestRecoveryMark() {
        parts.marks().request();
    }

    /** Whether a recovery mark was requested or is being written. */
    public boolean isRecoveryMarkPending() {
        return parts.marks != null && parts.marks.isPending();
    }

    /** Whether a flush has something to do. */
    public boolean needsFlush() {
        return flusher.needsFlush();
    }

    /** Whether a flush is in flight. */
    public boolean isFlushing() {
        return flusher.isFlushing();
    }

    /**
     * Applies the result of a {@code task} that has run. Throws with category {@code FAILED} if the fsync failed: the
     * kernel may have dropped the data, so the log is unusable from then on. If only an auxiliary file met a
     * {@linkplain LogException#isTransient() shortage}, the next flush retries.
     */
    public void completeFlush(FlushTask task) throws LogException {
        flusher.completeFlush(task);
    }

    // ------------------------------------------------------------------ compaction

    /**
     * The offset below which the log is compacted. Persist it per partition in {@link CheckpointFile#CLEANED_OFFSETS}
     * and pass it back in {@link OpenInfo}.
     */
    public long cleanedTo() {
        return Math.max(parts.cleaned.cleanedTo(), parts.offsets.logStart());
    }

    /** Whether compaction may have acted on records from {@code offset} on. */
    public boolean isCompactedBeyond(long offset) {
        return cleanedTo() > Math.max(offset, logStartOffset());
    }

    /**
     * Lets compaction remove expired tombstones and markers only below {@code offset}: the least {@link #cleanedTo} of all replicas. A
     * log that is never given one has no such limit. The offset is stored first; while that fails, the stored one applies.
     */
    public void allowRemovalBelow(long offset) {
        try {
            parts.health.requireUsable();
            parts.store(ReplicaFact.COMPACTED_BY_ALL, Math.max(compactedByAll(), Math.min(offset, logEndOffset())));
            parts.gate().removableBelow(offset);
        } catch (IOException _) {
            // The next call retries, and the next append or flush reports a failed disk.
            parts.gate().removableBelow(Math.min(offset, compactedByAll()));
        }
    }

    /** The highest offset given to {@link #allowRemovalBelow}, also before a restart; at most the log end offset. */
    public long compactedByAll() {
        return parts.state.get(ReplicaFact.COMPACTED_BY_ALL);
    }

    /**
     * Decides whether to compact the log now. Rolls the active segment if its records exceed the maximum compaction
     * lag, because only sealed segments can be compacted.
     *
     * @param highWatermark records at or above it are not touched, because they could still be truncated
     */
    public CleanPlan.Decision planCleaning(CleanRules rules, long highWatermark, long nowMs) throws LogException {
        parts.health.requireUsable();
        try {
            return CompactionPlanner.plan(parts, roll, rules, highWatermark, nowMs);
        } catch (IOException e) {
            throw parts.health.failed(e, "plan the compaction of");
        }
    }

    /**
     * Begins the compaction that {@link #planCleaning} returned; at most one at a time.
     *
     * @param map must be empty, and not used elsewhere meanwhile
     */
    public Cleaning beginCleaning(CleanPlan.Clean plan, CleanRules rules, OffsetMap map, long nowMs) {
        return new Cleaning(parts, plan, rules, map, nowMs);
    }

    // ------------------------------------------------------------------ housekeeping and closing

    /** Whether this log was last {@linkplain #markTiered marked} as the local part of a tiered partition. */
    public boolean isMarkedTiered() {
        return parts.state.has(ReplicaFact.TIERED);
    }

    /** Records whether a remote log may have records below this log's start. Durable with the next flush. */
    public void markTiered(boolean tiered) {
        try {
            parts.health.requireUsable();
            parts.store(ReplicaFact.TIERED, tiered ? 1 : 0);
        } catch (IOException _) {
            // The next call retries, and the next append or flush reports a failed disk.
        }
    }

    /** Expires producers that have been inactive for {@code producer.id.expiration.ms}. */
    public void expireProducers(long nowMs) {
        parts.producers.expire(nowMs, parts.config.producerIdExpirationMs(), PackedProducer::lastSeenMs);
    }

    /**
     * Passes on when each settled producer was last active. A settled producer has no open transaction, and no records
     * from {@code highWatermark} on. One that has only markers in the log was never active: {@code Long.MIN_VALUE}.
     */
    public void forEachSettledProducer(long highWatermark, LongConsumer lastSeenMs) {
        parts.producers.forEach(producer -> {
            if (producer.isSettled(highWatermark)) {
                lastSeenMs.accept(producer.lastWriteMs());
            }
        });
    }

    /** Expires the {@linkplain #forEachSettledProducer settled} producers that were not active after that time. */
    public void evictSettledProducers(long highWatermark, long seenUpToMs) {
        parts.producers.removeIf(producer -> producer.isSettled(highWatermark) && producer.lastWriteMs() <= seenUpToMs);
    }

    /** Like {@link #releaseHandles}, but keeps the loaded segments, without which a read that waits for the disk would start over. */
    public void closeFiles() throws LogException {
        release(false);
    }

    /** Releases the file handles and caches of an idle log, unless it has queued writes. They are restored on demand. */
    public void releaseHandles() throws LogException {
        release(true);
    }

    private void release(boolean unloads) throws LogException {
        parts.health.requireUsable();
        if (!parts.writes.isEmpty() || (parts.writes.defers() && isFlushing())) {
            return;
        }
        helpers = null;
        parts.producers.pack();
        parts.epochs.dropCachedCopy();
        parts.state.dropCachedCopy();
        try {
            segments.releaseSealed(parts.dirty.sealed, unloads);
            if (!needsFlush()) {
                segments.closeHandles();
            }
        } catch (IOException e) {
            throw parts.health.failed(e, "close files of");
        }
    }

    /**
     * Closes the log. A clean close first makes everything durable, so that the next open needs no recovery; if that
     * fails, it throws and the shutdown is unclean. Either kind blocks.
     */
    public void close(boolean clean) throws LogException {
        if (parts.health.isClosed()) {
            return;
        }
        parts.writes.defer(null);
        if (clean) {
            parts.health.requireUsable();
            flusher.flushBeforeClose();
        }
        if (!parts.writes.tryDrain()) {
            parts.ticket.keepEntries();
        }
        closeHandles("was closed");
    }

    private void closeHandles(String reason) throws LogException {
        parts.health.closed(reason);
        parts.storedStart.cancelAdvances();
        parts.state.close();
        try {
            parts.writes.close();
            segments.closeHandles();
        } catch (IOException e) {
            throw LogHealth.translate(e, "close", parts.directory);
        }
    }

    /** Deletes the log's directory and everything in it. Slices being read stay readable. */
    public void delete() throws LogException {
        closeHandles("was deleted");
        try {
            for (Path file : parts.disk.list(parts.directory)) {
                parts.disk.delete(file);
            }
            parts.disk.delete(parts.directory);
            Path parent = parts.directory.getParent();
            if (parent != null) {
                parts.disk.syncDirectory(parent);
            }
        } catch (IOException e) {
            throw LogHealth.translate(e, "delete", parts.directory);
        }
    }

    @Override
    public String toString() {
        return parts.directory + " [" + logStartOffset() + ", " + logEndOffset() + ")";
    }
}
