package io.odradek.log.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.partition.BatchTimeLookup;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class RecordStreamTest {
    @ParameterizedTest
    @EnumSource(Compression.class)
    void itReadsWhatTheIteratorReadsWhereverBlocksEnd(Compression codec) {
        var random = new SplittableRandom(1);
        var builder = new BatchBuilder().baseOffset(1L << 33).compression(codec);
        for (int i = 0; i < 10_000; i++) {
            byte[] value = new byte[random.nextInt(i % 1_000 == 0 ? 200_000 : 20)];
            random.nextBytes(value);
            List<LogRecord.Header> headers = List.of(
                    new LogRecord.Header("Delivery.Time", StandardCharsets.UTF_8.encode("" + i)),
                    new LogRecord.Header("h".repeat(random.nextInt(100)), ByteBuffer.wrap(value)),
                    new LogRecord.Header(DeliveryHeader.NAME, null));
            builder.add(random.nextInt(1_000), null, ByteBuffer.wrap(value), headers.subList(0, random.nextInt(4)));
        }
        RecordBatchView batch = new RecordBatchView().wrap(builder.build(), 0);
        var expected = new RecordIterator(batch, Integer.MAX_VALUE);

        try (var records = new RecordStream(batch)) {
            expected.forEachRemaining(record -> {
                assertTrue(records.next());
                switch (random.nextInt(3)) {
                    case 0 -> assertEquals(record, records.readRecord());
                    case 1 -> assertEquals(DeliveryHeader.of(record.headers()), records.readDeliveryTimeMs());
                    default -> assertEquals(record.offset(), records.offset());
                }
            });
            assertFalse(records.next());
            assertEquals(expected.unpackedBytes(), records.decodedBytes());
        }
    }

    @Test
    void aTimestampIsFoundFarIntoABatchAndTheSearchEndsAtTheLimit() {
        int count = Math.max(256, Codecs.MAX_DECOMPRESSED_BYTES >> 20) + 2;
        RecordBatchView batch = ofMebibytes(count);

        assertEquals(
                250,
                BatchTimeLookup.firstReaching(batch, 250, 0, _ -> 0)
                        .orElseThrow()
                        .offset());
        assertEquals(
                0,
                BatchTimeLookup.firstReaching(batch, count - 1, 0, _ -> 0)
                        .orElseThrow()
                        .offset());
    }

    /** Each record is a zstd frame of its own, and has its offset as its timestamp. */
    private static RecordBatchView ofMebibytes(int count) {
        var out = new BoundedByteArray(256, Integer.MAX_VALUE);
        out.put(new BatchBuilder()
                .compression(Compression.ZSTD)
                .add(0, null, null)
                .build()
                .limit(BatchFormat.RECORDS));
        ByteBuffer record = ByteBuffer.allocate(1 << 20);
        for (int i = 0; i < count; i++) {
            // The size, attributes, timestamp and offset. Nothing reads the zeros that follow.
            for (long field : new long[] {record.capacity() - 3, 0, i, i}) {
                Varints.write(record, field);
            }
            Codecs.compress(Compression.ZSTD, record.rewind(), out);
        }
        return new RecordBatchView()
                .wrap(
                        out.view()
                                .putInt(BatchFormat.LENGTH, out.size() - BatchFormat.PREFIX)
                                .putInt(BatchFormat.RECORD_COUNT, count),
                        0);
    }
}
