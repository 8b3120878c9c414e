package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.segment.Segment;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Scans a segment batch by batch from the end of its trusted part, verifies every checksum, and applies each valid
 * batch to the segment's indexes, the leader epochs and the producer state. Not thread-safe.
 */
final class RecoveryScan {

    /** Reused, direct and small enough for the processor's cache, so that the bytes are copied once. */
    private static final ThreadLocal<ByteBuffer> CHUNKS =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(256 << 10));

    private final LogState parts;
    private final long nowMs;
    private final BatchValidator validator = new BatchValidator();
    private final RecordBatchView view = new RecordBatchView();
    private final List<EpochHistory.Span> found = new ArrayList<>();
    private final EpochHistory saved;

    /** The expected and the actual base offset of the last batch. */
    private long lastExpected;

    private long lastBase;
    private ByteBuffer chunk = CHUNKS.get();

    /** @param saved the epochs as leader-epoch-checkpoint has them */
    RecoveryScan(LogState parts, EpochHistory saved, long nowMs) {
        this.saved = saved;
        this.parts = parts;
        this.nowMs = nowMs;
    }

    /** Returns what stopped the scan before the end of the file, or null. */
    @Nullable
    InvalidBatchReport run(Segment segment) throws IOException {
        DiskFile file = segment.sharedFile().file();
        int fileSize = segment.fileSize();
        int start = 0; // of the next batch inside the chunk
        chunk.limit(0);
        while (true) {
            int position = segment.sizeInBytes();
            if (position == fileSize) {
                return null;
            }
            int available = chunk.limit() - start;
            int needed = available < BatchFormat.RECORDS ? BatchFormat.RECORDS : size(start);
            if (needed > available && (needed <= fileSize - position || available == 0)) {
                chunk.position(start);
                chunk = needed <= chunk.capacity()
                        ? chunk.compact()
                        : ByteBuffer.allocate(needed).put(chunk);
                fill(file, position, fileSize);
                start = 0;
                continue;
            }
            view.wrap(chunk, start);
            String problem = check(segment, available);
            if (problem != null) {
                return new InvalidBatchReport(segment.path(), file, position, fileSize, segment.nextOffset(), problem);
            }
            accept(segment);
            start += view.sizeInBytes();
        }
    }

    private int size(int start) {
        return Math.max(BatchFormat.RECORDS, view.wrap(chunk, start).sizeInBytes());
    }

    private @Nullable String check(Segment segment, int available) {
        BatchProblem problem = validator.checkReplicated(view, available);
        if (problem != null) {
            return problem.message();
        }
        long offset = view.baseOffset();
        if (offset < segment.nextOffset() || !segment.canHold(view.lastOffset())) {
            return "Found a batch with base offset " + offset + " where offset " + segment.nextOffset()
                    + " was expected";
        }
        return null;
    }

    private void accept(Segment segment) throws IOException {
        checkEpoch();
        lastExpected = segment.nextOffset();
        lastBase = view.baseOffset();
        segment.index(view);
        parts.epochs.assign(view.leaderEpoch(), view.baseOffset());
        noteEpoch(view.leaderEpoch(), view.baseOffset(), view.lastOffset());
        AbortedTransaction aborted = ProducerReplay.apply(parts.producers, view, nowMs);
        if (aborted != null) {
            segment.aborted(aborted);
        }
    }

    /** No checksum covers the epoch. One that the checkpoint lacks was never flushed, or is corrupt. */
    private void checkEpoch() {
        int epoch = view.leaderEpoch();
        long offset = view.baseOffset();
        if (epoch == BatchFormat.NO_LEADER_EPOCH || offset < saved.verifiableFrom()) {
            return;
        }
        if (epoch < 0 || !parts.epochs.mayFollow(epoch, offset)) {
            parts.integrity.corrupt("the leader epoch decreases to %d at offset %d".formatted(epoch, offset));
        } else if (saved.contradicts(offset, epoch)) {
            parts.integrity.unconfirmedEpoch(offset);
        }
    }

    /**
     * No checksum covers a base offset either, and no later batch contradicts that of the last one.
     */
    void checkLastOffset(long knownEnd) {
        if (OffsetGaps.isSuspicious(parts, lastExpected, lastBase) && parts.segments.end() > knownEnd) {
            parts.integrity.offsetJump(lastExpected, lastBase);
        }
    }

    private void noteEpoch(int epoch, long first, long last) {
        if (epoch < 0) {
            return;
        }
        boolean more = !found.isEmpty() && found.getLast().epoch() == epoch;
        found.add(new EpochHistory.Span(epoch, more ? found.removeLast().first() : first, last));
    }

    /** The epochs of the batches it has seen. */
    List<EpochHistory.Span> epochsFound() {
        return found;
    }

    /** Completes the chunk, which starts at {@code position} of the file. */
    private void fill(DiskFile file, int position, int fileSize) throws IOException {
        chunk.limit(Math.min(chunk.capacity(), fileSize - position));
        while (chunk.hasRemaining()) {
            if (file.read(chunk, (long) position + chunk.position()) < 0) {
                throw new EOFException("A segment shrank while it was recovered");
            }
        }
        chunk.flip();
    }
}
