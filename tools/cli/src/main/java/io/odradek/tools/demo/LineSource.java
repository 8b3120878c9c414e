package io.odradek.tools.demo;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream into records: one per line, including its line feed, and several for a very long line. Concatenating
 * the records gives back the stream byte for byte, whatever it contains.
 */
final class LineSource {

    /** A longer line continues in the next record. */
    static final int MAX_RECORD_BYTES = 64 << 10;

    private final InputStream in;

    LineSource(InputStream in) {
        this.in = new BufferedInputStream(in, MAX_RECORD_BYTES);
    }

    /** The next record, or null at the end of the stream. */
    byte @Nullable [] next() throws IOException {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        while (record.size() < MAX_RECORD_BYTES) {
            int b = in.read();
            if (b < 0) {
                break;
            }
            record.write(b);
            if (b == '\n') {
                break;
            }
        }
        return record.size() == 0 ? null : record.toByteArray();
    }
}
