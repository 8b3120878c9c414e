package io.odradek.it.differential;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/** Generates batches with a correct checksum around faulty contents, in every codec. */
final class MalformedBatches {
    private static final int LENGTH_AT = 8;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int MAX_TIMESTAMP_AT = 35;
    private static final int COUNT_AT = 57;
    private static final int HEADER_BYTES = 61;

    /** Each record has a key and a value of one byte, so all its fields are one byte long. */
    private static final int RECORD_BYTES = 9;

    private static final int OFFSET_DELTA_IN_RECORD = 3;
    private static final int VALUE_LENGTH_IN_RECORD = 6;
    private static final int COUNT = 3;

    private enum Fault {
        OFFSET_DELTA,
        MAX_TIMESTAMP,
        RECORD_COUNT,
        RECORD_LENGTH,
        VALUE_LENGTH,
        BYTES_AFTER_RECORDS,
        UNFINISHED_STREAM,
        BYTES_AFTER_STREAM,
        OTHER_CODEC
    }

    private MalformedBatches() {}

    static MemoryRecords generate(Dice dice) {
        Fault fault = dice.oneOf(Fault.values());
        ByteBuffer plain = valid(dice);
        int record = HEADER_BYTES + RECORD_BYTES * dice.below(COUNT);
        int otherCount = COUNT + dice.oneOf(-1, 1);
        switch (fault) {
            case OFFSET_DELTA -> plain.put(record + OFFSET_DELTA_IN_RECORD, (byte) dice.below(10));
            case MAX_TIMESTAMP ->
                plain.putLong(MAX_TIMESTAMP_AT, dice.oneOf(-1L, 0L, Batches.timestamp(dice), Long.MAX_VALUE));
            case RECORD_COUNT -> plain.putInt(COUNT_AT, otherCount).putInt(LAST_OFFSET_DELTA_AT, otherCount - 1);
            case RECORD_LENGTH -> plain.put(record, (byte) dice.below(24));
            case VALUE_LENGTH -> plain.put(record + VALUE_LENGTH_IN_RECORD, (byte) dice.below(24));
            case BYTES_AFTER_RECORDS -> plain.limit(plain.limit() + 1);
            case UNFINISHED_STREAM, BYTES_AFTER_STREAM, OTHER_CODEC -> {}
        }
        ByteBuffer batch = compress(
                plain,
                Compression.of(dice.oneOf("none", "gzip", "snappy", "lz4", "zstd"))
                        .build());
        switch (fault) {
            case UNFINISHED_STREAM -> batch.limit(batch.limit() - dice.oneOf(1, 4, 8, 12));
            case BYTES_AFTER_STREAM -> batch.limit(batch.limit() + dice.oneOf(1, 20));
            case OTHER_CODEC -> batch.putShort(ATTRIBUTES_AT, (short) dice.below(5));
            default -> {}
        }
        var crc = new CRC32C();
        crc.update(batch.duplicate().position(ATTRIBUTES_AT));
        return MemoryRecords.readableRecords(batch.putInt(CRC_AT, (int) crc.getValue())
                .putInt(LENGTH_AT, batch.limit() - LENGTH_AT - Integer.BYTES));
    }

    private static ByteBuffer valid(Dice dice) {
        MemoryRecordsBuilder builder =
                MemoryRecords.builder(ByteBuffer.allocate(256), Compression.NONE, TimestampType.CREATE_TIME, 0);
        for (byte i = 0; i < COUNT; i++) {
            builder.append(Batches.timestamp(dice), new byte[] {i}, new byte[] {i});
        }
        return ByteBuffer.allocate(256).put(builder.build().buffer()).flip();
    }

    private static ByteBuffer compress(ByteBuffer plain, Compression codec) {
        byte[] bytes = Utils.toArray(plain);
        ByteBuffer batch = ByteBuffer.allocate(512).put(bytes, 0, HEADER_BYTES);
        try (var records = codec.wrapForOutput(new ByteBufferOutputStream(batch), RecordBatch.MAGIC_VALUE_V2)) {
            records.write(bytes, HEADER_BYTES, plain.limit() - HEADER_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return batch.flip().putShort(ATTRIBUTES_AT, codec.type().id);
    }
}
