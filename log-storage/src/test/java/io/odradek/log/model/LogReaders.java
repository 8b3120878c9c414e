package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.model.ReadableLog.Reader;
import io.odradek.log.model.ReadableLog.Response;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.segment.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a log the way clients do. */
final class LogReaders {

    record Read(
            long offset,
            long timestamp,
            String key,
            @Nullable String value) {}

    private LogReaders() {}

    static ByteBuffer bytes(LogSlice slice) throws IOException {
        try (slice) {
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
            slice.copyTo(bytes);
            return bytes.flip();
        }
    }

    /** As a follower fetches: every batch, and each must be valid. */
    static List<Read> stored(PartitionLog log, Consumer<RecordBatchView> each) throws IOException {
        return stored(new ReadableLog.Local(log), each);
    }

    static List<Read> stored(ReadableLog log, Consumer<RecordBatchView> each) throws IOException {
        List<Read> records = new ArrayList<>();
        long position = log.logStartOffset();
        while (position < log.logEndOffset()) {
            Response response = log.fetch(Reader.FOLLOWER, position, 1 << 20, log.logEndOffset());
            if (response == null) {
                assertTrue(position >= log.trailingGapFrom(), "the log's last batch is not readable");
                break;
            }
            var batches = new BatchCursor(bytes(response.slice()));
            while (batches.next()) {
                assertTrue(batches.view().isCrcValid() && batches.view().nextOffset() > position);
                each.accept(batches.view());
                add(batches.view(), position, records);
                position = batches.view().nextOffset();
            }
        }
        return records;
    }

    /** As a consumer fetches. With {@code read_committed}, each response's list of aborted transactions is all that it knows. */
    static List<Read> consume(PartitionLog log, long from, long limit, int fetchBytes, boolean committed)
            throws IOException {
        return consume(new ReadableLog.Local(log), from, limit, fetchBytes, committed);
    }

    static List<Read> consume(ReadableLog log, long from, long limit, int fetchBytes, boolean committed)
            throws IOException {
        Reader reader = committed ? Reader.READ_COMMITTED : Reader.READ_UNCOMMITTED;
        List<Read> records = new ArrayList<>();
        long position = from;
        for (Response response = log.fetch(reader, position, fetchBytes, limit);
                response != null;
                response = log.fetch(reader, position, fetchBytes, limit)) {
            var announced = new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
            announced.addAll(response.aborted());
            Set<Long> aborting = new HashSet<>();
            var batches = new BatchCursor(bytes(response.slice()));
            while (batches.next()) {
                RecordBatchView batch = batches.view();
                while (!announced.isEmpty() && announced.element().firstOffset() <= batch.lastOffset()) {
                    aborting.add(announced.remove().producerId());
                }
                if (batch.isControl()
                        && !TransactionMarker.find(batch).orElseThrow().commit()) {
                    aborting.remove(batch.producerId());
                } else if (!batch.isTransactional() || !aborting.contains(batch.producerId())) {
                    add(batch, position, records);
                }
                assertTrue(batch.nextOffset() > position, "a fetch makes progress");
                position = batch.nextOffset();
            }
        }
        return records;
    }

    private static void add(RecordBatchView batch, long from, List<Read> into) {
        if (batch.isControl()) {
            return;
        }
        var records = new RecordIterator(batch, 1 << 20);
        while (records.hasNext()) {
            LogRecord record = records.next();
            if (record.offset() >= from) {
                into.add(new Read(
                        record.offset(),
                        record.timestamp(),
                        text(Objects.requireNonNull(record.key())),
                        record.value() == null ? null : text(record.value())));
            }
        }
    }

    private static String text(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
