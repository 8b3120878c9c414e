package io.odradek.broker.mirror.fetch;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardIoScheduler;
import io.odradek.broker.replica.request.DeleteRecordsSink;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchIdentity;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ProducerState;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The log of a mirror partition, while this broker leads it. Failures are {@link MirrorException}s. Confined to its event loop. */
final class MirrorLog {
    private static final int SCAN_BYTES = 1 << 20;
    private static final int UNCOMMITTED_BYTES_MAX = 2 * SourceBroker.BYTES_MAX;

    /** Further ones are counted with the last. */
    private static final int UNCOMMITTED_APPENDS_MAX = 32;

    /** A segment spans at most this many offsets. */
    private static final long SPAN_MAX = Integer.MAX_VALUE;

    private final HostedPartition hosted;
    private final PartitionLog log;
    private final Deque<Append> uncommitted = new ArrayDeque<>();
    private long uncommittedBytes;
    private Tail tail = Tail.UNKNOWN;
    private boolean loaded;

    /** No transaction marker follows this offset. */
    private long lastMarker;

    private record Append(long end, int bytes) {}

    private record Tail(Optional<BatchIdentity> batch, long timestampMs) {
        static final Tail UNKNOWN = new Tail(Optional.empty(), -1);
    }

    MirrorLog(HostedPartition hosted) {
        this.hosted = hosted;
        this.log = hosted.log();
        this.lastMarker =
                log.producers().stream().anyMatch(producer -> producer.coordinatorEpoch() >= 0) ? end() - 1 : -1;
    }

    HostedPartition hosted() {
        return hosted;
    }

    long start() {
        return hosted.access().logStartOffset();
    }

    long end() {
        return log.logEndOffset();
    }

    long watermark() {
        return hosted.replica().highWatermark();
    }

    boolean isCommitted() {
        return watermark() >= end();
    }

    /** Whether the disks and the followers keep up. */
    boolean acceptsMore() {
        while (!uncommitted.isEmpty() && uncommitted.getFirst().end <= watermark()) {
            uncommittedBytes -= uncommitted.removeFirst().bytes;
        }
        return uncommittedBytes < UNCOMMITTED_BYTES_MAX && hosted.replica().hasMinIsr() && !hosted.mustDelayAppend();
    }

    boolean isLoaded() {
        return loaded;
    }

    /** Reads {@link #last}. */
    CompletableFuture<Boolean> load() {
        return read(end() - 1, 1, MirrorLog::tailOf).thenApply(found -> {
            tail = found;
            loaded = true;
            return true;
        });
    }

    /** The last batch; empty if it is not in the local log, or may not be the source's. */
    Optional<BatchIdentity> last() {
        return tail.batch;
    }

    /** That of the last batch; -1 if it is not in the local log. */
    long lastTimestampMs() {
        return tail.timestampMs;
    }

    private static Tail tailOf(ByteBuffer batches) {
        var cursor = new BatchCursor(batches);
        boolean found = false;
        while (cursor.next()) {
            found = true;
        }
        RecordBatchView last = cursor.view();
        return found
                ? new Tail(
                        ProducerReset.is(last) ? Optional.empty() : Optional.of(BatchIdentity.of(last)),
                        last.maxTimestamp())
                : Tail.UNKNOWN;
    }

    /** The offset of the first commit marker from {@code from} on; the log end offset if there is none. */
    CompletableFuture<Long> firstCommit(long from) {
        long offset = Math.max(from, hosted.access().localReadableStart());
        if (offset >= end()) {
            return CompletableFuture.completedFuture(end());
        }
        var result = new CompletableFuture<Long>();
        scan(offset, result);
        return result;
    }

    private record Scan(long offset, boolean found) {}

    private void scan(long offset, CompletableFuture<Long> result) {
        var _ = read(offset, SCAN_BYTES, MirrorLog::scan).whenComplete((scan, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (scan.found || scan.offset >= end()) {
                result.complete(scan.offset);
            } else if (scan.offset <= offset) {
                result.completeExceptionally(
                        MirrorException.retriable("Its log cannot be read at offset " + offset + "."));
            } else {
                scan(scan.offset, result);
            }
        });
    }

    private static Scan scan(ByteBuffer batches) {
        long next = -1;
        for (var cursor = new BatchCursor(batches);
                cursor.next();
                next = cursor.view().nextOffset()) {
            RecordBatchView batch = cursor.view();
            if (batch.isControl()
                    && TransactionMarker.find(batch)
                            .filter(TransactionMarker::commit)
                            .isPresent()) {
                return new Scan(batch.baseOffset(), true);
            }
        }
        return new Scan(next, false);
    }

    /** Runs {@code parser} on an I/O thread. It gets no bytes if the offset is not in the local log. */
    private <T> CompletableFuture<T> read(long offset, int bytesMax, Function<ByteBuffer, T> parser) {
        var result = new CompletableFuture<T>();
        read(offset, bytesMax, parser, new NonBlockingReader(), result);
        return result;
    }

    private <T> void read(
            long offset,
            int bytesMax,
            Function<ByteBuffer, T> parser,
            NonBlockingReader reader,
            CompletableFuture<T> result) {
        ShardIoScheduler disk = hosted.context().disk();
        if (hosted.isClosed()) {
            result.completeExceptionally(MirrorException.retriable("Its log was closed."));
            return;
        }
        try {
            if (offset >= hosted.access().localReadableStart()
                    && reader.tryRead(() -> log.read(offset, bytesMax, end(), true)) instanceof LogSlice slice) {
                disk.run(
                        slice.path(),
                        () -> parse(slice, parser),
                        parsed -> parsed.ifPresentOrElse(result::complete, () -> {
                            hosted.reportCorruption(offset);
                            result.completeExceptionally(
                                    MirrorException.retriable("Its log cannot be read at offset " + offset + "."));
                        }));
            } else {
                result.complete(parser.apply(ByteBuffer.allocate(0)));
            }
        } catch (PageCacheMissException miss) {
            disk.prefetch(miss, () -> read(offset, bytesMax, parser, reader, result));
        } catch (LogException e) {
            result.completeExceptionally(failed(e));
        }
    }

    private static <T> Optional<T> parse(LogSlice slice, Function<ByteBuffer, T> parser) {
        try (slice) {
            return Optional.of(slice.copyValid())
                    .filter(ByteBuffer::hasRemaining)
                    .map(parser);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Moves the log end to {@code offset} with {@link ProducerReset}s.
     *
     * @param timestampMs no later than that of the records that follow, or their segment would neither roll nor expire in time
     */
    void skipTo(long offset, long timestampMs) {
        if (offset - end() > SPAN_MAX) {
            // A log rolls over a wider gap only after a batch.
            writeOwn(ProducerReset.batch(end(), timestampMs));
        }
        if (end() < offset) {
            writeOwn(ProducerReset.batch(offset - 1, timestampMs));
        }
    }

    /** Moves the log end to {@code offset}, or as far towards it as one empty batch can. Producers stay known. */
    void leaveUnused(long offset) {
        if (end() < offset) {
            writeOwn(BatchBuilder.empty(end(), (int) Math.min(offset - end(), SPAN_MAX)));
        }
    }

    /**
     * Call before appending at {@code offset}. A leader epoch must begin at the log end: a follower would take a gap before it
     * for part of the former epoch, and keep the records that it has there.
     */
    void beginEpochBefore(long offset) {
        if (log.latestEpoch() < hosted.replica().leaderEpoch()) {
            leaveUnused(offset);
        }
    }

    void abortOpenTransactions() {
        long nowMs = hosted.context().wallClockMs();
        for (ProducerState producer : openTransactions()) {
            ByteBuffer abort = new TransactionMarker(false, Math.max(0, producer.coordinatorEpoch()))
                    .batch(producer.producerId(), producer.epoch(), nowMs);
            new RecordBatchView().wrap(abort, 0).setBaseOffset(end());
            writeOwn(abort);
        }
    }

    /** Whether a transaction may have ended at this offset or later. */
    boolean mayHaveMarkerFrom(long offset) {
        return lastMarker >= offset;
    }

    /** The oldest first. */
    List<ProducerState> openTransactions() {
        return log.producers().stream()
                .filter(ProducerState::isInTransaction)
                .sorted(Comparator.comparingLong(ProducerState::transactionStart))
                .toList();
    }

    private void writeOwn(ByteBuffer batch) {
        append(batch).ifPresent(rejected -> {
            throw new IllegalStateException("The log rejected a batch of the mirror: " + rejected.message());
        });
    }

    /** Returns the refusal, if the log rejects the batches. */
    Optional<AppendOutcome.Rejected> append(ByteBuffer batches) {
        try {
            if (hosted.asLeader().appendMirrored(batches) instanceof AppendOutcome.Rejected rejected) {
                return Optional.of(rejected);
            }
        } catch (LogException e) {
            throw failed(e);
        }
        tail = tailOf(batches);
        for (var cursor = new BatchCursor(batches); cursor.next(); ) {
            lastMarker = cursor.view().isControl() && cursor.view().hasProducerId()
                    ? cursor.view().baseOffset()
                    : lastMarker;
        }
        int merged = uncommitted.size() < UNCOMMITTED_APPENDS_MAX ? 0 : uncommitted.removeLast().bytes;
        uncommitted.add(new Append(end(), merged + batches.remaining()));
        uncommittedBytes += batches.remaining();
        return Optional.empty();
    }

    /** Completes once every in-sync or eligible replica starts at {@code offset}, which must be committed. */
    CompletableFuture<Boolean> deleteBefore(long offset) {
        var result = new CompletableFuture<Boolean>();
        hosted.deleter().deleteRecords(offset, 0, new DeleteRecordsSink() {
            @Override
            public void deleted(int index, ErrorCode error, long lowWatermark) {
                var _ = error == ErrorCode.NONE
                        ? result.complete(true)
                        : result.completeExceptionally(
                                MirrorException.retriable("Failed to advance its log start offset: " + error + "."));
            }

            @Override
            public Cause cause() {
                return CauseCode.SOURCE_LOG_START.because("the mirror's source deleted these records");
            }
        });
        return Async.on(hosted.context().loop(), result);
    }

    private MirrorException failed(LogException e) {
        hosted.context().disk().logFailed(hosted.access(), e);
        return MirrorException.retriable("Its log has failed: " + LogException.reason(e));
    }
}
