package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.batch.TimestampType;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.Invariants;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The append path of a log: validates the batches, assigns offsets on a leader, writes to the active segment, and
 * updates the indexes, leader epochs and producer state. Confined to its log.
 */
final class LogAppender {

    private final LogState parts;
    private final SegmentList segments;
    private final SegmentRoller roll;
    private final LogTrimmer trim;
    private final BatchValidator validator = new BatchValidator();
    private final RecordBatchView view = new RecordBatchView();

    /** No producer reset lies at or above this offset. Only this appender's own appends are known. */
    private long resetFreeOffset = Long.MAX_VALUE;

    LogAppender(LogState parts, SegmentRoller roll, LogTrimmer trim) {
        this.parts = parts;
        this.segments = parts.segments;
        this.roll = roll;
        this.trim = trim;
    }

    /** See {@link PartitionLog#appendAsLeader}. */
    AppendOutcome appendAsLeader(
            ByteBuffer records, int leaderEpoch, long nowMs, BatchRules rules, boolean checksContent)
            throws LogException {
        parts.health.requireUsable();
        requireCurrent(leaderEpoch);
        int batches = 0;
        boolean idempotent = false;
        for (int at = records.position(); at < records.limit(); at += view.sizeInBytes()) {
            view.wrap(records, at);
            BatchProblem problem = validator.checkProduced(view, records.limit() - at, rules, nowMs);
            if (problem != null) {
                return rejected(problem);
            }
            idempotent |= view.hasProducerId();
            batches++;
        }
        if (batches == 0 || (batches > 1 && idempotent)) {
            return new AppendOutcome.Rejected(
                    RejectReason.INVALID_RECORD,
                    "A produce request must contain exactly one record batch per partition, but this one has "
                            + batches);
        }
        if (idempotent) {
            switch (parts.producers.check(view.wrap(records, records.position()))) {
                case ProducerCheckResult.Accepted _ -> {}
                case ProducerCheckResult.Duplicate _
                when checksContent && !hasContentOfOriginal(view) -> {
                    return new AppendOutcome.Rejected(
                            RejectReason.OUT_OF_ORDER_SEQUENCE,
                            "A producer with id %d, perhaps of another cluster or under the topic's former name, has used sequence number %d for other records"
                                    .formatted(view.producerId(), view.baseSequence()));
                }
                case ProducerCheckResult.Duplicate(long first, long last, long timestamp) -> {
                    return new AppendOutcome.Duplicate(first, last, logAppendTime(timestamp));
                }
                case ProducerCheckResult.Rejected(RejectReason reason, String message) -> {
                    return new AppendOutcome.Rejected(reason, message);
                }
            }
        }
        if (records.remaining() > parts.config.segmentBytes()) {
            return new AppendOutcome.Rejected(
                    RejectReason.LARGER_THAN_SEGMENT,
                    records.remaining()
                            + " bytes do not fit in a segment of segment.bytes="
                            + parts.config.segmentBytes());
        }
        return appendAssigned(records, leaderEpoch, nowMs, null);
    }

    /** False if that cannot be told any more, because storing a batch twice does less harm than losing it. */
    boolean hasContentOfOriginal(RecordBatchView retry) throws LogException {
        ProducerEntry.@Nullable Batch original = parts.producers.originalOf(retry);
        if (original == null) {
            return false;
        }
        int fingerprint = ProducerEntry.Batch.fingerprint(retry);
        if (original.fingerprint() != 0) {
            return original.fingerprint() == fingerprint;
        }
        long offset = original.lastOffset();
        int index = segments.floor(offset);
        if (index < 0) {
            return false;
        }
        try {
            Segment segment = segments.get(index, parts.config.indexIntervalBytes());
            HeaderScan scan = segment.headersFrom(segment.positionOf(offset));
            return scan.next()
                    && scan.header().lastOffset() == offset
                    && ProducerEntry.Batch.fingerprint(scan.header()) == fingerprint;
        } catch (IOException e) {
            throw parts.health.failed(e, "read");
        }
    }

    /** See {@link PartitionLog#isDuplicate}. */
    boolean isDuplicate(ByteBuffer records) {
        return records.remaining() >= BatchFormat.RECORDS
                && view.wrap(records, records.position()).magic() == BatchFormat.CURRENT_MAGIC
                && view.hasProducerId()
                && parts.producers.check(view) instanceof ProducerCheckResult.Duplicate;
    }

    /** See {@link PartitionLog#appendMarker}. */
    AppendOutcome appendMarker(
            long producerId, short producerEpoch, TransactionMarker marker, int leaderEpoch, long nowMs)
            throws LogException {
        parts.health.requireUsable();
        requireCurrent(leaderEpoch);
        ByteBuffer batch = marker.batch(producerId, producerEpoch, nowMs);
        ProducerCheckResult verdict = parts.producers.checkMarker(view.wrap(batch, 0), marker);
        if (verdict instanceof ProducerCheckResult.Rejected(RejectReason reason, String message)) {
            return new AppendOutcome.Rejected(reason, message);
        }
        return appendAssigned(batch, leaderEpoch, nowMs, marker);
    }

    private AppendOutcome appendAssigned(
            ByteBuffer records, int leaderEpoch, long nowMs, @Nullable TransactionMarker marker) throws LogException {
        long first = segments.end();
        long next = first;
        long maxTimestamp = BatchFormat.NO_TIMESTAMP;
        for (int at = records.position(); at < records.limit(); at += view.sizeInBytes()) {
            view.wrap(records, at);
            view.setBaseOffset(next);
            view.setLeaderEpoch(leaderEpoch);
            next = view.nextOffset();
            maxTimestamp = Math.max(maxTimestamp, view.maxTimestamp());
        }
        admit(records);
        append(records, maxTimestamp, nowMs, marker, null);
        return new AppendOutcome.Appended(
                first, next - 1, maxTimestamp, marker == null ? logAppendTime(maxTimestamp) : -1);
    }

    /** See {@link PartitionLog#appendAsFollower}. */
    AppendOutcome appendAsFollower(ByteBuffer batches, long nowMs, @Nullable ToLongFunction<RecordBatchView> writtenMs)
            throws LogException {
        parts.health.requireUsable();
        long next = segments.end();
        long first = -1;
        long maxTimestamp = BatchFormat.NO_TIMESTAMP;
        int at = batches.position();
        while (batches.limit() - at >= BatchFormat.MAGIC_END) {
            int available = batches.limit() - at;
            view.wrap(batches, at);
            if (view.sizeInBytes() > available && view.magic() == BatchFormat.CURRENT_MAGIC) {
                break;
            }
            BatchProblem problem = validator.checkReplicated(view, available);
            if (problem != null) {
                return rejected(problem);
            }
            boolean holdsStart = next == parts.offsets.logStart()
                    && view.baseOffset() >= 0
                    && view.baseOffset() < next
                    && next <= view.lastOffset();
            String discontinuity = holdsStart ? null : checkContinuity(view, next);
            if (discontinuity != null) {
                return new AppendOutcome.Rejected(RejectReason.UNEXPECTED_OFFSET, discontinuity);
            }
            OffsetGaps.expect(parts, Math.min(next, view.baseOffset()), view.baseOffset());
            first = first < 0 ? view.baseOffset() : first;
            next = view.nextOffset();
            maxTimestamp = Math.max(maxTimestamp, view.maxTimestamp());
            at += view.sizeInBytes();
        }
        if (first < 0) {
            return new AppendOutcome.Rejected(
                    RejectReason.CORRUPT, batches.remaining() + " bytes do not contain a complete batch");
        }
        int limit = batches.limit();
        batches.limit(at);
        try {
            admit(batches);
            if (first < segments.end()) {
                trim.prepareAppendBelowStart(first);
            }
            append(batches, maxTimestamp, nowMs, null, writtenMs);
            if (first < parts.offsets.logStart()) {
                parts.epochs.startAt(parts.offsets.logStart());
            }
        } catch (LogException e) {
            if (segments.end() < parts.offsets.logStart() && parts.health.isUsable()) {
                trim.truncateFullyAndStartAt(parts.offsets.logStart());
            }
            throw e;
        } finally {
            batches.limit(limit);
        }
        return new AppendOutcome.Appended(first, next - 1, maxTimestamp, -1);
    }

    private @Nullable String checkContinuity(RecordBatchView batch, long end) {
        if (batch.baseOffset() < end) {
            return "The leader sent offset " + batch.baseOffset() + ", but offset " + end + " is next";
        }
        if (batch.leaderEpoch() >= 0 && !parts.epochs.mayFollow(batch.leaderEpoch(), segments.end())) {
            return "The leader sent epoch "
                    + batch.leaderEpoch()
                    + " at offset "
                    + batch.baseOffset()
                    + ", but the log already has epoch "
                    + parts.epochs.latest()
                    + " before it";
        }
        return null;
    }

    private void admit(ByteBuffer batches) throws LogException {
        try {
            parts.writes.admit(batches.remaining());
        } catch (IOException e) {
            throw parts.health.failed(e, "append to");
        }
    }

    /** Appends valid batches. It rolls at each one whose offsets the active segment cannot hold. */
    private void append(
            ByteBuffer batches,
            long maxTimestamp,
            long nowMs,
            @Nullable TransactionMarker marker,
            @Nullable ToLongFunction<RecordBatchView> writtenMs)
            throws LogException {
        int position = batches.position();
        int limit = batches.limit();
        try {
            while (batches.hasRemaining()) {
                prepare(batches, maxTimestamp, nowMs);
                int end = batches.position();
                do {
                    end += view.wrap(batches, end).sizeInBytes();
                } while (end < limit
                        && segments.active().canHold(view.wrap(batches, end).lastOffset()));
                write(batches.limit(end));
                indexAppended(batches, nowMs, marker, writtenMs);
                batches.limit(limit).position(end);
            }
        } catch (LogException e) {
            throw batches.position() == position ? e : parts.health.failedMidway(e, "append to");
        } catch (RuntimeException | Error e) {
            parts.health.interrupted(e, "append to");
            throw e;
        } finally {
            batches.limit(limit).position(position);
        }
    }

    private void prepare(ByteBuffer batches, long maxTimestamp, long nowMs) throws LogException {
        try {
            view.wrap(batches, batches.position());
            roll.rollIfDue(batches.remaining(), view.baseOffset(), view.lastOffset(), maxTimestamp, nowMs);
            parts.truncation.makeDurable(segments.active());
            segments.active().prepareAppend();
        } catch (IOException e) {
            throw parts.health.failed(e, "prepare an append to");
        }
    }

    private void write(ByteBuffer bytes) throws LogException {
        int position = bytes.position();
        try {
            segments.active().write(bytes);
        } catch (IOException e) {
            try {
                segments.active().truncateToValidSize();
            } catch (IOException truncateFailure) {
                // A full disk alone would be recoverable, but a partial batch that cannot be removed is not.
                truncateFailure.addSuppressed(e);
                throw parts.health.failedMidway(truncateFailure, "remove a partially written batch from");
            }
            throw parts.health.failed(e, "append to");
        } finally {
            bytes.position(position);
        }
    }

    /** Adds the batches just written to the indexes, epochs and producer state. Performs no I/O. */
    private void indexAppended(
            ByteBuffer bytes,
            long nowMs,
            @Nullable TransactionMarker known,
            @Nullable ToLongFunction<RecordBatchView> writtenMs) {
        Segment active = segments.active();
        parts.offsets.appended(bytes.remaining());
        segments.appended(nowMs);
        for (int at = bytes.position(); at < bytes.limit(); at += view.sizeInBytes()) {
            view.wrap(bytes, at);
            active.index(view);
            if (resetFreeOffset == Long.MAX_VALUE) {
                resetFreeOffset = view.baseOffset();
            }
            if (ProducerReset.is(view)) {
                resetFreeOffset = Math.max(resetFreeOffset, view.nextOffset());
            }
            parts.epochs.assign(view.leaderEpoch(), view.baseOffset());
            long activeMs = writtenMs == null ? nowMs : writtenMs.applyAsLong(view);
            AbortedTransaction aborted = known == null
                    ? ProducerReplay.apply(parts.producers, view, activeMs)
                    : ProducerReplay.apply(parts.producers, view, known, activeMs);
            if (aborted != null) {
                active.aborted(aborted);
            }
        }
    }

    /** See {@link PartitionLog#mayHaveProducerResetFrom}. */
    boolean mayHaveProducerResetFrom(long offset) {
        return offset < resetFreeOffset;
    }

    private long logAppendTime(long maxTimestamp) {
        return parts.config.rules().timestampType() == TimestampType.LOG_APPEND_TIME ? maxTimestamp : -1;
    }

    private void requireCurrent(int leaderEpoch) {
        Invariants.check(
                leaderEpoch >= parts.epochs.latest(),
                "the leader epoch of an append is below the log's latest epoch",
                leaderEpoch,
                parts.epochs.latest());
    }

    private static AppendOutcome rejected(BatchProblem problem) {
        return new AppendOutcome.Rejected(problem.reason(), problem.message(), problem.records());
    }
}
