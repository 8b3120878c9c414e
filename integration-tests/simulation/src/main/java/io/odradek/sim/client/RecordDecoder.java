package io.odradek.sim.client;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordIterator;
import io.odradek.wire.codec.RecordData;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decodes the records of a fetched partition. */
public final class RecordDecoder {
    private RecordDecoder() {}

    interface Visitor {
        void record(long offset, RecordId record);
    }

    /**
     * Visits every record that has a value, including those of the first batch that precede the fetch offset.
     *
     * @return the size of the record data in bytes
     */
    static int each(@Nullable RecordData records, Visitor visitor, Runnable onCorruption) {
        return eachRecord(
                records,
                record -> {
                    ByteBuffer value = record.value();
                    if (value != null) {
                        visitor.record(record.offset(), RecordId.read(value));
                    }
                },
                onCorruption);
    }

    /** Returns the headers that have a value, as text. */
    public static Map<String, String> headers(LogRecord record) {
        Map<String, String> headers = new TreeMap<>();
        for (LogRecord.Header header : record.headers()) {
            ByteBuffer value = header.value();
            if (value != null) {
                headers.put(
                        header.key(),
                        StandardCharsets.UTF_8.decode(value.duplicate()).toString());
            }
        }
        return headers;
    }

    /** Like {@link #each}, but visits complete records. */
    static int eachRecord(@Nullable RecordData records, Consumer<LogRecord> visitor, Runnable onCorruption) {
        if (records == null || records.sizeInBytes() == 0) {
            return 0;
        }
        ByteBuffer bytes = ByteBuffer.allocate(records.sizeInBytes());
        records.copyTo(bytes);
        BatchCursor cursor = new BatchCursor(bytes.flip());
        while (cursor.next()) {
            if (!cursor.view().isCrcValid()) {
                onCorruption.run();
            }
            new RecordIterator(cursor.view(), 1 << 20).forEachRemaining(visitor);
        }
        return records.sizeInBytes();
    }
}
