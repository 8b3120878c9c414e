package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Prepares the records of another cluster's fetch response for a log. Pure. */
public final class SourceBatches {
    private static final int CONVERTED_BYTES_MAX = 8 << 20;

    private SourceBatches() {}

    /**
     * The complete batches that reach {@code offset}, in the current format. They share the response's memory unless they had
     * to be converted. A response that changes its format is cut there.
     *
     * @throws MalformedRecordException if they cannot be parsed
     */
    public static ByteBuffer from(ByteBuffer records, long offset) {
        if (UpConversion.isNeeded(records)) {
            return converted(records, offset);
        }
        int from = records.position();
        int to = from;
        for (int size = entrySize(records, to);
                size > 0 && records.get(to + BatchFormat.MAGIC) >= BatchFormat.CURRENT_MAGIC;
                size = entrySize(records, to)) {
            if (size < BatchFormat.RECORDS) {
                throw new MalformedRecordException("a batch has only " + size + " bytes");
            }
            if (from == to && new RecordBatchView().wrap(records, to).lastOffset() < offset) {
                from += size;
            }
            to += size;
        }
        return records.slice(from, to - from);
    }

    /** 0 if the entry is incomplete. */
    private static int entrySize(ByteBuffer records, int position) {
        if (records.limit() - position < BatchFormat.MAGIC_END) {
            return 0;
        }
        int length = records.getInt(position + BatchFormat.LENGTH);
        if (length < BatchFormat.MAGIC_END - BatchFormat.PREFIX) {
            throw new MalformedRecordException("a batch has the length " + length);
        }
        return length > records.limit() - position - BatchFormat.PREFIX ? 0 : BatchFormat.PREFIX + length;
    }

    /** A message of the old formats carries the offset of its last record. */
    private static ByteBuffer converted(ByteBuffer records, long offset) {
        List<ByteBuffer> batches = new ArrayList<>();
        int position = records.position();
        long bytes = 0;
        for (int size = entrySize(records, position);
                size > 0 && bytes < CONVERTED_BYTES_MAX;
                size = entrySize(records, position)) {
            ByteBuffer entry = records.slice(position, size);
            if (!UpConversion.isNeeded(entry)) {
                break;
            }
            if (entry.getLong(0) >= offset) {
                batches.add(UpConversion.ofStored(entry, BatchFormat.NO_LEADER_EPOCH, 0));
                bytes += batches.getLast().remaining();
            }
            position += size;
        }
        ByteBuffer joined = ByteBuffer.allocate(Math.toIntExact(bytes));
        batches.forEach(joined::put);
        return joined.flip();
    }

    /**
     * Looks for the first offset from {@code from} on that compaction has removed, and ignores those below {@code accepted}.
     *
     * @return the timestamp of the batch before it, or -1 if it precedes the batches; empty if there is no such offset
     */
    public static OptionalLong timestampBeforeHole(ByteBuffer batches, long from, long accepted) {
        long timestamp = -1;
        long next = from;
        for (var cursor = new BatchCursor(batches);
                cursor.next();
                next = cursor.view().nextOffset()) {
            RecordBatchView batch = cursor.view();
            if (batch.baseOffset() > Math.max(next, accepted)
                    || (batch.recordCount() <= batch.lastOffsetDelta() && batch.lastOffset() >= accepted)) {
                return OptionalLong.of(timestamp);
            }
            timestamp = Math.max(timestamp, batch.maxTimestamp());
        }
        return OptionalLong.empty();
    }
}
