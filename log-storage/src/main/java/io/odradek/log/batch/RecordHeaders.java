package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;

/**
 * A record's headers, decoded lazily. A header object takes 50 times the 2 bytes of a minimal encoded header, and a
 * small compressed batch can hold millions. Prefer iteration, because {@link #get} scans from the first header.
 * Immutable.
 */
final class RecordHeaders extends AbstractList<LogRecord.Header> {
    private final ByteBuffer bytes;
    private final int count;

    private RecordHeaders(ByteBuffer bytes, int count) {
        this.bytes = bytes;
        this.count = count;
    }

    /** Validates the headers at the position of {@code in}, and advances past them. */
    static List<LogRecord.Header> read(ByteBuffer in) {
        int count = Varints.readInt(in);
        if (count < 0 || count > in.remaining()) {
            throw new MalformedRecordException("a record declares " + count + " headers");
        }
        int start = in.position();
        for (int i = 0; i < count; i++) {
            if (Varints.skipField(in) < 0) {
                throw new MalformedRecordException("a record header has no key");
            }
            Varints.skipField(in);
        }
        return count == 0 ? List.of() : new RecordHeaders(in.slice(start, in.position() - start), count);
    }

    @Override
    public int size() {
        return count;
    }

    @Override
    public LogRecord.Header get(int index) {
        return stream().skip(Objects.checkIndex(index, count)).findFirst().orElseThrow();
    }

    @Override
    public Iterator<LogRecord.Header> iterator() {
        ByteBuffer in = bytes.duplicate();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return in.hasRemaining();
            }

            @Override
            public LogRecord.Header next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                byte[] key = new byte[Varints.readInt(in)];
                in.get(key);
                return new LogRecord.Header(new String(key, StandardCharsets.UTF_8), Varints.readField(in));
            }
        };
    }
}
