package io.odradek.broker.coordinator.runtime;

import io.odradek.broker.coordinator.runtime.CoordinatorLoader.CoordinatorLoadException;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.partition.LogSlice;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parsed batches of a coordinator's log. Built on an I/O thread, then handed to the event loop.
 *
 * @param unknown the number of skipped records of unknown types
 * @param compactedUntilMs the timestamp of the last batch before or in which offsets are missing; -1 if there is none
 */
record CoordinatorLogChunk(List<Entry> entries, int unknown, int bytes, long compactedUntilMs) {
    private static final byte FORMAT = 2;

    /** A record or transaction marker at an offset. */
    sealed interface Entry {
        long offset();
    }

    record Plain(long offset, CoordinatorRecord record) implements Entry {}

    /** A record of a producer's transaction. */
    record Transactional(long offset, long producerId, CoordinatorRecord record) implements Entry {}

    /** The end of a producer's transaction. */
    record TransactionEnd(long offset, long producerId, boolean commit) implements Entry {}

    /** Reads the slice and closes it. Blocks. */
    static CoordinatorLogChunk read(LogSlice slice, CoordinatorKind.RecordReader reader)
            throws CoordinatorLoadException {
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
        try (slice) {
            slice.copyTo(bytes);
        } catch (IOException e) {
            throw new CoordinatorLoadException("failed to read the log: " + e.getMessage(), e);
        }
        return decode(bytes.flip(), slice.firstOffset(), reader);
    }

    /**
     * @param from records below this offset are skipped
     */
    static CoordinatorLogChunk decode(ByteBuffer bytes, long from, CoordinatorKind.RecordReader reader)
            throws CoordinatorLoadException {
        List<Entry> entries = new ArrayList<>();
        int unknown = 0;
        long compactedUntilMs = -1;
        long expected = from;
        BatchCursor cursor = new BatchCursor(bytes);
        while (cursor.next()) {
            RecordBatchView batch = cursor.view();
            if (batch.lastOffset() < from) {
                continue;
            }
            check(batch);
            if (batch.baseOffset() > expected || batch.recordCount() <= batch.lastOffsetDelta()) {
                compactedUntilMs = Math.max(compactedUntilMs, batch.maxTimestamp());
            }
            expected = batch.nextOffset();
            if (batch.isControl()) {
                // Markers end transactions; other control records are ignored.
                TransactionMarker.find(batch)
                        .ifPresent(marker -> entries.add(
                                new TransactionEnd(batch.baseOffset(), batch.producerId(), marker.commit())));
                continue;
            }
            unknown += records(batch, from, reader, entries);
        }
        if (cursor.isMalformed() || cursor.remaining() > 0) {
            throw new CoordinatorLoadException(
                    "the batch after offset " + last(entries, from) + " is truncated or malformed", null);
        }
        return new CoordinatorLogChunk(entries, unknown, bytes.limit(), compactedUntilMs);
    }

    private static long last(List<Entry> entries, long from) {
        return entries.isEmpty() ? from : entries.getLast().offset();
    }

    private static void check(RecordBatchView batch) throws CoordinatorLoadException {
        if (batch.magic() != FORMAT) {
            throw new CoordinatorLoadException(
                    "the batch at offset %d has message format %d; coordinators write format 2"
                            .formatted(batch.baseOffset(), batch.magic()),
                    null);
        }
        if (!batch.isCrcValid()) {
            throw new CoordinatorLoadException(
                    "the batch at offset %d fails its CRC check".formatted(batch.baseOffset()), null);
        }
    }

    private static int records(
            RecordBatchView batch, long from, CoordinatorKind.RecordReader reader, List<Entry> entries)
            throws CoordinatorLoadException {
        int unknown = 0;
        long at = batch.baseOffset();
        try {
            RecordIterator records = new RecordIterator(batch, CoordinatorRuntimeSettings.DECOMPRESSED_BYTES_MAX);
            while (records.hasNext()) {
                LogRecord record = records.next();
                at = record.offset();
                if (at < from) {
                    continue;
                }
                Optional<CoordinatorRecord> decoded = decode(record, reader);
                if (decoded.isEmpty()) {
                    unknown++;
                    continue;
                }
                entries.add(
                        batch.isTransactional()
                                ? new Transactional(at, batch.producerId(), decoded.get())
                                : new Plain(at, decoded.get()));
            }
        } catch (MalformedRecordException | MalformedMessageException | UnsupportedVersionException e) {
            throw new CoordinatorLoadException(
                    "the record at or after offset %d cannot be read: %s".formatted(at, e.getMessage()), e);
        }
        return unknown;
    }

    private static Optional<CoordinatorRecord> decode(LogRecord record, CoordinatorKind.RecordReader reader)
            throws CoordinatorLoadException {
        @Nullable ByteBuffer key = record.key();
        if (key == null) {
            throw new CoordinatorLoadException("the record at offset " + record.offset() + " has no key", null);
        }
        @Nullable ByteBuffer value = record.value();
        // Copied, so that a value retained by the state machine does not pin the whole chunk.
        return reader.read(
                key,
                value == null
                        ? null
                        : ByteBuffer.allocate(value.remaining()).put(value).flip());
    }
}
