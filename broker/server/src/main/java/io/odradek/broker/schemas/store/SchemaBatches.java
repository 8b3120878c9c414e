package io.odradek.broker.schemas.store;

import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.common.schemas.SchemaLogException;
import io.odradek.log.batch.AbortedBatches;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RawRecordCursor;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.wire.message.FetchResponse.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between the registry's records and record batches. Decoding may decompress, so it must not run on an event loop. */
final class SchemaBatches {
    /** No further batch is decoded once a chunk has this size. */
    private static final int CHUNK_BYTES = 4 << 20;

    /** The heap that an entry needs besides its key and value. */
    private static final int ENTRY_BYTES = 96;

    /**
     * The committed records of some batches.
     *
     * @param end the position after the last of these batches
     */
    record Decoded(List<SchemaLog.Entry> entries, LogPosition end) {}

    private SchemaBatches() {}

    static ByteBuffer encode(long baseOffset, List<LogRecord> records, long wallMs) {
        BatchBuilder batch = new BatchBuilder().baseOffset(baseOffset);
        for (LogRecord record : records) {
            byte[] value = record.value();
            batch.add(wallMs, ByteBuffer.wrap(record.key()), value == null ? null : ByteBuffer.wrap(value));
        }
        return batch.build();
    }

    /**
     * Decodes a read_committed fetch from {@code start}, without markers and aborted records.
     *
     * @param batchBytesMax limits the heap for one batch
     * @throws SchemaLogException if a batch is unreadable. Skipping it could give its ids to other schemas
     */
    static Decoded decode(ByteBuffer batches, List<AbortedTransaction> aborted, LogPosition start, int batchBytesMax) {
        var abortedBatches =
                new AbortedBatches(aborted, AbortedTransaction::producerId, AbortedTransaction::firstOffset);
        List<SchemaLog.Entry> entries = new ArrayList<>();
        LogPosition end = start;
        long bytes = 0;
        BatchCursor cursor = new BatchCursor(batches);
        while (bytes < CHUNK_BYTES && cursor.next()) {
            RecordBatchView batch = cursor.view();
            if (!batch.isCrcValid()) {
                throw unreadable(end.offset(), "its CRC is wrong");
            }
            if (!abortedBatches.advance(batch) && !batch.isControl() && batch.recordCount() > 0) {
                bytes += addRecords(batch, start.offset(), batchBytesMax, entries);
            }
            end = new LogPosition(batch.nextOffset(), batch.leaderEpoch());
        }
        if (cursor.isMalformed()) {
            throw unreadable(end.offset(), "its size is invalid");
        }
        return new Decoded(entries, end);
    }

    /** Returns the heap that the batch's records need. */
    private static long addRecords(RecordBatchView batch, long from, int bytesMax, List<SchemaLog.Entry> entries) {
        long entryBytes = (long) batch.recordCount() * ENTRY_BYTES;
        if (entryBytes > bytesMax) {
            throw unreadable(
                    batch.baseOffset(), "its " + batch.recordCount() + " records are too many for this node's heap");
        }
        try {
            RawRecordCursor records = new RawRecordCursor(batch, bytesMax);
            while (records.next()) {
                if (records.offset() >= from) {
                    @Nullable ByteBuffer key = records.key();
                    @Nullable ByteBuffer value = records.value();
                    var record =
                            new LogRecord(key == null ? new byte[0] : copy(key), value == null ? null : copy(value));
                    entries.add(new SchemaLog.Entry(records.offset(), record));
                }
            }
            return entryBytes + records.recordBytes();
        } catch (MalformedRecordException e) {
            throw unreadable(batch.baseOffset(), String.valueOf(e.getMessage()));
        }
    }

    private static byte[] copy(ByteBuffer field) {
        byte[] bytes = new byte[field.remaining()];
        field.get(bytes);
        return bytes;
    }

    static SchemaLogException unreadable(long offset, String reason) {
        return SchemaLogException.lasting("the batch at offset " + offset + " is unreadable: " + reason);
    }
}
