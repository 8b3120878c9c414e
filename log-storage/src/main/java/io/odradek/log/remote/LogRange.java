package io.odradek.log.remote;

import io.odradek.log.partition.EpochStart;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.segment.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a local log that is to become one object. {@link #collect} runs on the log's event loop and reads no
 * records; {@link #encode} copies and verifies them on an I/O thread. The holder must close it.
 */
public final class LogRange implements AutoCloseable {
    /** Each slice keeps a segment's file open. */
    private static final int SLICES_MAX = 128;

    /**
     * An object keeps this many producers, or as many as the local log knows, which the broker's heap limits. They expire
     * by upload time, so a backlog would otherwise accumulate all producers of its history.
     */
    private static final int PRODUCERS_MIN = 4_096;

    private final long baseOffset;
    private final int producersMax;
    private final List<LogSlice> slices = new ArrayList<>();
    private long endOffset;
    private int sizeInBytes;
    private List<EpochStart> epochs = List.of();
    private List<AbortedTransaction> aborted = List.of();

    private LogRange(long baseOffset, int producersMax) {
        this.producersMax = producersMax;
        this.baseOffset = baseOffset;
        this.endOffset = baseOffset;
    }

    /**
     * Collects batches from {@code from} on, below the last stable offset: at most {@code maxBytes}, unless the first is
     * larger. Returns empty if there is no stable offset from {@code from} on. It may be aborted by a page cache miss and
     * repeated. The log must have no holes ({@code LogIntegrity}), which would look like gaps left by compaction.
     *
     * @param from at least the local log start offset
     * @param highWatermark or any lower batch boundary at which the range is to end
     */
    public static Optional<LogRange> collect(PartitionLog log, long from, long highWatermark, int maxBytes)
            throws IOException {
        Frame.require(from >= log.logStartOffset(), "offset " + from + " is below the start of " + log);
        long limit = Math.min(log.committed(highWatermark), log.logEndOffset());
        if (from >= limit) {
            return Optional.empty();
        }
        var range = new LogRange(from, Math.max(PRODUCERS_MIN, log.producerCount()));
        try {
            range.addSlices(log, limit, maxBytes);
            range.epochs = log.epochsBetween(from, range.endOffset);
            range.aborted = log.aborted(from, range.endOffset);
            return Optional.of(range);
        } catch (IOException | RuntimeException e) {
            range.close();
            throw e;
        }
    }

    private void addSlices(PartitionLog log, long limit, int maxBytes) throws IOException {
        while (endOffset < limit && slices.size() < SLICES_MAX && (slices.isEmpty() || sizeInBytes < maxBytes)) {
            ReadOutcome outcome = log.read(endOffset, maxBytes - sizeInBytes, limit, true);
            if (!(outcome instanceof LogSlice slice)) {
                endOffset = limit; // Compaction has removed everything up to it.
            } else if (!slices.isEmpty() && slice.sizeInBytes() > maxBytes - sizeInBytes) {
                slice.close();
                return;
            } else {
                slices.add(slice);
                if (slice.nextOffset() <= endOffset) {
                    throw new InvalidBatchException(endOffset);
                }
                sizeInBytes += slice.sizeInBytes();
                endOffset = Math.min(slice.nextOffset(), limit);
            }
        }
    }

    public long baseOffset() {
        return baseOffset;
    }

    /** Exclusive. */
    public long endOffset() {
        return endOffset;
    }

    /** The size of the batches, which is about the heap that {@link #encode} allocates. */
    public int sizeInBytes() {
        return sizeInBytes;
    }

    /**
     * Builds the object. Blocks on the disk. Throws {@link InvalidBatchException} if the local log is corrupt.
     *
     * @param before the state at the base offset: see {@link RemoteLog#producersAt}
     */
    public EncodedObject encode(
            RemotePartition partition,
            KeyAllocator keys,
            ObjectWriter.Options options,
            RemoteProducers before,
            long nowMs,
            long producerIdExpirationMs)
            throws IOException {
        var writer = new ObjectWriter(partition, baseOffset, options);
        for (LogSlice slice : slices) {
            ByteBuffer batches = slice.copyValid();
            writer.add(batches);
            if (batches.remaining() < slice.sizeInBytes() || writer.nextOffset() > endOffset) {
                throw new InvalidBatchException(Math.min(writer.nextOffset(), endOffset));
            }
        }
        RemoteProducers producers =
                before.after(writer.batches(), endOffset, aborted, nowMs, producerIdExpirationMs, producersMax);
        return writer.finish(keys, endOffset, epochs, aborted, producers, nowMs);
    }

    /** Releases the segment files. A second call does nothing. */
    @Override
    public void close() throws IOException {
        IOException failure = null;
        for (LogSlice slice : slices) {
            try {
                slice.close();
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
