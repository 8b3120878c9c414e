package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds one record batch in message format v2. Used for control records, coordinator records, up-conversion for
 * clients before 0.11, and tests. Single-use and not thread-safe.
 */
public final class BatchBuilder {

    private static final int MAX_BYTES = Integer.MAX_VALUE - 64;

    private final BoundedByteArray records = new BoundedByteArray(512, MAX_BYTES);
    private final BoundedByteArray record = new BoundedByteArray(256, MAX_BYTES);
    private long baseOffset;
    private int leaderEpoch = BatchFormat.NO_LEADER_EPOCH;
    private Compression compression = Compression.NONE;
    private TimestampType timestampType = TimestampType.CREATE_TIME;
    private long appendTimeMs;
    private long producerId = BatchFormat.NO_PRODUCER_ID;
    private short producerEpoch = BatchFormat.NO_PRODUCER_EPOCH;
    private int baseSequence = BatchFormat.NO_SEQUENCE;
    private boolean transactional;
    private boolean control;
    private int count;
    private int lastOffsetDelta = -1;
    private long baseTimestamp = BatchFormat.NO_TIMESTAMP;
    private long maxTimestamp = BatchFormat.NO_TIMESTAMP;

    /** A batch without records or timestamp that occupies {@code offsets} offsets, as compaction can leave one. */
    public static ByteBuffer empty(long baseOffset, int offsets) {
        var builder = new BatchBuilder().baseOffset(baseOffset);
        builder.lastOffsetDelta = offsets - 1;
        return builder.build();
    }

    /**
     * Two empty batches, to be appended one by one, that leave a range of any size without records. A consumer whose
     * position is in the range continues with the first record after it; a higher log start offset would instead trigger
     * its {@code auto.offset.reset}. The first batch begins the leader epoch at the log's end, so that clients that
     * check epochs rewind to it.
     *
     * @param to exclusive, and at least 2 above {@code from}
     */
    public static List<ByteBuffer> gap(long from, long to, int leaderEpoch) {
        List<ByteBuffer> batches = List.of(empty(from, 1), empty(to - 1, 1));
        batches.forEach(batch -> new RecordBatchView().wrap(batch, 0).setLeaderEpoch(leaderEpoch));
        return batches;
    }

    public BatchBuilder baseOffset(long offset) {
        baseOffset = offset;
        return this;
    }

    public BatchBuilder leaderEpoch(int epoch) {
        leaderEpoch = epoch;
        return this;
    }

    public BatchBuilder compression(Compression codec) {
        compression = codec;
        return this;
    }

    /** Marks the batch with log append time. */
    public BatchBuilder appendTime(long timestampMs) {
        timestampType = TimestampType.LOG_APPEND_TIME;
        appendTimeMs = timestampMs;
        return this;
    }

    /** Sets the fields of an idempotent (or, with {@link #transactional}, transactional) producer. */
    public BatchBuilder producer(long id, short epoch, int sequence) {
        producerId = id;
        producerEpoch = epoch;
        baseSequence = sequence;
        return this;
    }

    public BatchBuilder transactional() {
        transactional = true;
        return this;
    }

    public BatchBuilder control() {
        control = true;
        return this;
    }

    public BatchBuilder add(long timestampMs, @Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        return add(timestampMs, key, value, List.of());
    }

    public BatchBuilder add(
            long timestampMs, @Nullable ByteBuffer key, @Nullable ByteBuffer value, List<LogRecord.Header> headers) {
        return addAt(lastOffsetDelta + 1, timestampMs, key, value, headers);
    }

    /**
     * Adds a record at an explicit offset delta, which must exceed the previous one. Allows batches with offset gaps.
     */
    public BatchBuilder addAt(
            int offsetDelta,
            long timestampMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<LogRecord.Header> headers) {
        if (offsetDelta <= lastOffsetDelta) {
            throw new IllegalArgumentException("Offset deltas must increase, but got " + offsetDelta);
        }
        if (count == 0) {
            baseTimestamp = timestampMs;
        }
        maxTimestamp = Math.max(maxTimestamp, timestampMs);
        record.clear();
        record.put((byte) 0);
        Varints.write(record, timestampMs - baseTimestamp);
        Varints.write(record, offsetDelta);
        field(key);
        field(value);
        Varints.write(record, headers.size());
        for (LogRecord.Header header : headers) {
            field(StandardCharsets.UTF_8.encode(header.key()));
            field(header.value());
        }
        Varints.write(records, record.size());
        records.put(record.view());
        lastOffsetDelta = offsetDelta;
        count++;
        return this;
    }

    private void field(@Nullable ByteBuffer bytes) {
        if (bytes == null) {
            Varints.write(record, -1);
        } else {
            Varints.write(record, bytes.remaining());
            record.put(bytes);
        }
    }

    /** Returns the size of the batch so far, before compression. */
    public int sizeInBytes() {
        return BatchFormat.RECORDS + records.size();
    }

    public int count() {
        return count;
    }

    public ByteBuffer build() {
        BoundedByteArray out = new BoundedByteArray(BatchFormat.RECORDS + records.size(), MAX_BYTES);
        out.put(ByteBuffer.allocate(BatchFormat.RECORDS));
        Codecs.compress(compression, records.view(), out);
        ByteBuffer batch = out.view();
        int attributes = compression.id();
        attributes |= timestampType == TimestampType.LOG_APPEND_TIME ? BatchFormat.LOG_APPEND_TIME_BIT : 0;
        attributes |= transactional ? BatchFormat.TRANSACTIONAL_BIT : 0;
        attributes |= control ? BatchFormat.CONTROL_BIT : 0;
        batch.putLong(BatchFormat.BASE_OFFSET, baseOffset);
        batch.putInt(BatchFormat.LENGTH, batch.limit() - BatchFormat.PREFIX);
        batch.putInt(BatchFormat.LEADER_EPOCH, leaderEpoch);
        batch.put(BatchFormat.MAGIC, BatchFormat.CURRENT_MAGIC);
        batch.putShort(BatchFormat.ATTRIBUTES, (short) attributes);
        batch.putInt(BatchFormat.LAST_OFFSET_DELTA, Math.max(0, lastOffsetDelta));
        batch.putLong(BatchFormat.BASE_TIMESTAMP, baseTimestamp);
        batch.putLong(
                BatchFormat.MAX_TIMESTAMP,
                timestampType == TimestampType.LOG_APPEND_TIME ? appendTimeMs : maxTimestamp);
        batch.putLong(BatchFormat.PRODUCER_ID, producerId);
        batch.putShort(BatchFormat.PRODUCER_EPOCH, producerEpoch);
        batch.putInt(BatchFormat.BASE_SEQUENCE, baseSequence);
        batch.putInt(BatchFormat.RECORD_COUNT, count);
        RecordBatchView view = new RecordBatchView().wrap(batch, 0);
        batch.putInt(BatchFormat.CRC, view.computeCrc());
        return batch;
    }
}
