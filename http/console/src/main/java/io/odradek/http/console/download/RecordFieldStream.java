package io.odradek.http.console.download;

import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.server.HttpError;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.Codecs;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.Varints;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** Extracts one key or value from a record batch as it arrives, and decompresses it on the way. Confined to a request. */
final class RecordFieldStream implements Closeable {
    static final int BLOCK_BYTES_MAX = 8 << 20;
    private static final int CHUNK_BYTES = 16 << 10;

    enum Field {
        KEY,
        VALUE
    }

    private final RecordBatchView header;
    private final CheckedInputStream body;
    private final InputStream records;

    /**
     * @param batch positioned at the start of a batch
     */
    RecordFieldStream(InputStream batch) throws IOException {
        byte[] bytes = read(batch, BatchFormat.RECORDS);
        header = new RecordBatchView().wrap(ByteBuffer.wrap(bytes), 0);
        var crc = new CRC32C();
        crc.update(bytes, BatchFormat.ATTRIBUTES, bytes.length - BatchFormat.ATTRIBUTES);
        body = new CheckedInputStream(new LimitedInputStream(batch, header.sizeInBytes() - bytes.length), crc);
        Compression codec = Compression.byId(header.compressionId())
                .orElseThrow(() -> new IOException("the batch is corrupt: its compression type is unknown"));
        records = new BufferedInputStream(Codecs.open(codec, body, BLOCK_BYTES_MAX), CHUNK_BYTES);
    }

    /**
     * Advances to the first byte of a field, and returns its size.
     *
     * @throws HttpError if the batch has no such record, or the field is null
     */
    int seek(long offset, Field field) throws IOException {
        for (int i = 0; i < header.recordCount() && !header.isControl(); i++) {
            var record = new LimitedInputStream(records, Varints.readLong(records));
            record.skipNBytes(1); // attributes
            long _ = Varints.readLong(record); // timestamp
            long recordOffset = header.baseOffset() + Varints.readLong(record);
            if (recordOffset > offset) {
                break;
            }
            if (recordOffset == offset) {
                return seekField(record, offset, field);
            }
            record.skipNBytes(record.remaining());
        }
        verify();
        throw ConsoleErrors.noRecord(offset);
    }

    private int seekField(LimitedInputStream record, long offset, Field field) throws IOException {
        long size = Varints.readLong(record);
        if (field == Field.VALUE) {
            record.skipNBytes(size);
            size = Varints.readLong(record);
        }
        if (size > record.remaining() || size > Integer.MAX_VALUE) {
            throw new IOException("the batch is corrupt: a field is larger than its record");
        }
        if (size <= 0) {
            verify();
        }
        if (size < 0) {
            throw new HttpError(
                    404,
                    "The %s of the record at offset %d is null."
                            .formatted(field.name().toLowerCase(Locale.ROOT), offset));
        }
        return (int) size;
    }

    /** The last bytes are written only after the batch's CRC has matched, so a corrupt field is never complete. */
    void copyTo(OutputStream out, int size) throws IOException {
        for (int left = size; left > 0; left -= CHUNK_BYTES) {
            byte[] chunk = read(records, Math.min(left, CHUNK_BYTES));
            if (left <= CHUNK_BYTES) {
                verify();
            }
            out.write(chunk);
        }
    }

    private void verify() throws IOException {
        long _ = body.transferTo(OutputStream.nullOutputStream());
        if ((int) body.getChecksum().getValue() != header.crc()) {
            throw new IOException("the batch is corrupt: its CRC does not match");
        }
    }

    private static byte[] read(InputStream in, int count) throws IOException {
        return new LimitedInputStream(in, count).readNBytes(count);
    }

    @Override
    public void close() throws IOException {
        records.close();
    }
}
