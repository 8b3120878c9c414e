package io.odradek.http.console.download;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.http.console.download.RecordFieldStream.Field;
import io.odradek.http.server.HttpError;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RejectReason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xerial.snappy.Snappy;

final class RecordFieldStreamTest {
    private static final byte[] KEY = bytes(70_000);
    private static final byte[] VALUE = bytes(200_001);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    /** Offsets 10 to 12, as Kafka's Java producer writes them. */
    private static byte[] batch(CompressionType codec) {
        return Utils.toArray(MemoryRecords.withRecords(
                        10L,
                        Compression.of(codec).build(),
                        new SimpleRecord(1, null, KEY),
                        new SimpleRecord(1L << 50, KEY, VALUE),
                        new SimpleRecord(2, new byte[0], null))
                .buffer());
    }

    private byte[] download(byte[] batch, long offset, Field field) throws IOException {
        out.reset();
        try (var stream = new RecordFieldStream(new ByteArrayInputStream(batch))) {
            stream.copyTo(out, stream.seek(offset, field));
        }
        return out.toByteArray();
    }

    private int status(byte[] batch, long offset, Field field) {
        return assertThrows(HttpError.class, () -> download(batch, offset, field))
                .status();
    }

    @ParameterizedTest
    @EnumSource
    void everyFieldIsCopiedExactly(CompressionType codec) throws IOException {
        byte[] batch = batch(codec);
        assertArrayEquals(KEY, download(batch, 10, Field.VALUE));
        assertArrayEquals(KEY, download(batch, 11, Field.KEY));
        assertArrayEquals(VALUE, download(batch, 11, Field.VALUE));
        assertArrayEquals(new byte[0], download(batch, 12, Field.KEY));
        assertEquals(404, status(batch, 12, Field.VALUE));
        assertEquals(404, status(batch, 9, Field.VALUE));
        assertEquals(404, status(batch, 13, Field.VALUE));
    }

    @ParameterizedTest
    @EnumSource
    void corruptValueIsNeverCompleted(CompressionType codec) {
        byte[] batch = batch(codec);
        batch[batch.length - 1000] ^= 1;
        assertThrows(IOException.class, () -> download(batch, 11, Field.VALUE));
        assertTrue(out.size() < VALUE.length);
    }

    /** As librdkafka writes it. */
    private static byte[] unframedSnappy(byte[] records) throws IOException {
        byte[] compressed = Snappy.compress(records);
        var batch = ByteBuffer.allocate(BatchFormat.RECORDS + compressed.length)
                .put(batch(CompressionType.SNAPPY), 0, BatchFormat.RECORDS)
                .put(compressed);
        var crc = new CRC32C();
        crc.update(batch.array(), BatchFormat.ATTRIBUTES, batch.limit() - BatchFormat.ATTRIBUTES);
        return batch.putInt(BatchFormat.LENGTH, batch.limit() - BatchFormat.PREFIX)
                .putInt(BatchFormat.CRC, (int) crc.getValue())
                .array();
    }

    @Test
    void unframedSnappyIsReadUpToItsLimit() throws IOException {
        byte[] plain = batch(CompressionType.NONE);
        byte[] records = Arrays.copyOfRange(plain, BatchFormat.RECORDS, plain.length);
        assertArrayEquals(VALUE, download(unframedSnappy(records), 11, Field.VALUE));
        byte[] large = unframedSnappy(Arrays.copyOf(records, 9 << 20));
        assertEquals(
                RejectReason.TOO_LARGE,
                assertThrows(MalformedRecordException.class, () -> download(large, 11, Field.VALUE))
                        .reason());
    }
}
