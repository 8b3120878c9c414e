package io.odradek.log.batch;

import java.nio.ByteBuffer;

/**
 * Locates the key, the value and two named headers of each record of a produced batch, without allocating. Not
 * thread-safe.
 *
 * <p>It throws {@link MalformedRecordException} for any batch that two readers could parse differently, such as one with
 * bytes after its last record. So the records that it returns are exactly those that consumers will get.
 */
public final class RecordFieldCursor {
    /** The position of a field in the records' buffer. */
    public static final class Field {
        private int at;
        private int length;

        public int at() {
            return at;
        }

        /** Negative if the field is null or absent. */
        public int length() {
            return length;
        }
    }

    private final Field key = new Field();
    private final Field value = new Field();
    private final Field keyHeader = new Field();
    private final Field valueHeader = new Field();
    private final byte[] keyHeaderName;
    private final byte[] valueHeaderName;
    private final int count;
    private int index = -1;
    private int position;
    private int end;

    /** The names are in UTF-8. */
    public RecordFieldCursor(RecordBatchView batch, byte[] keyHeaderName, byte[] valueHeaderName) {
        this.count = batch.recordCount();
        this.keyHeaderName = keyHeaderName;
        this.valueHeaderName = valueHeaderName;
    }

    /**
     * The records of a batch whose header is valid, from index 0: a view of it, or a decompressed copy of at most {@code
     * maxBytes}.
     */
    public static ByteBuffer recordsOf(RecordBatchView batch, int maxBytes) {
        ByteBuffer stored =
                batch.buffer().slice(batch.position() + BatchFormat.RECORDS, batch.sizeInBytes() - BatchFormat.RECORDS);
        return batch.isCompressed()
                ? Codecs.decompressProduced(batch.compression(), stored, maxBytes)
                        .slice()
                : stored;
    }

    /**
     * Moves to the next record; false after the last.
     *
     * @param records from {@link #recordsOf}. The cursor does not retain it, so it can be dropped and decompressed again.
     */
    public boolean next(ByteBuffer records) {
        end = records.limit();
        if (index + 1 == count) {
            if (position != end) {
                throw inconsistent((end - position) + " bytes follow the last of " + count + " records");
            }
            return false;
        }
        index++;
        int size = readInt(records);
        if (size < 1 || size > end - position) {
            throw inconsistent("record " + index + " declares " + size + " bytes");
        }
        end = position + size;
        position++;
        skipTimestamp(records);
        if (readInt(records) != index) {
            throw inconsistent("record " + index + " has another offset delta");
        }
        read(records, key);
        read(records, value);
        readHeaders(records);
        if (position != end) {
            throw inconsistent("record " + index + " does not match its declared size");
        }
        return true;
    }

    public Field key() {
        return key;
    }

    public Field value() {
        return value;
    }

    /** The value of the record's last header with the first name. */
    public Field keyHeader() {
        return keyHeader;
    }

    /** The value of the record's last header with the second name. */
    public Field valueHeader() {
        return valueHeader;
    }

    private void readHeaders(ByteBuffer records) {
        keyHeader.length = -1;
        valueHeader.length = -1;
        int headers = readInt(records);
        if (headers < 0) {
            throw inconsistent("record " + index + " declares " + headers + " headers");
        }
        for (int i = 0; i < headers; i++) {
            int nameLength = skipField(records);
            if (nameLength < 0) {
                throw inconsistent("record " + index + " has a header without a key");
            }
            if (justRead(records, nameLength, valueHeaderName)) {
                read(records, valueHeader);
            } else if (justRead(records, nameLength, keyHeaderName)) {
                read(records, keyHeader);
            } else {
                skipField(records);
            }
        }
    }

    private boolean justRead(ByteBuffer records, int length, byte[] name) {
        if (length != name.length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (records.get(position - length + i) != name[i]) {
                return false;
            }
        }
        return true;
    }

    private void read(ByteBuffer records, Field field) {
        field.length = skipField(records);
        field.at = position - Math.max(0, field.length);
    }

    private int skipField(ByteBuffer records) {
        int length = readInt(records);
        if (length > end - position) {
            throw inconsistent("record " + index + " has a field that is longer than the record");
        }
        position += Math.max(0, length);
        return length;
    }

    /** Small enough to be inlined, and sufficient for values from -8,192 to 8,191. */
    private int readInt(ByteBuffer records) {
        int at = position;
        if (end - at >= Short.BYTES) {
            int pair = records.getShort(at);
            if (pair >= 0) {
                position = at + 1;
                return decode(pair >>> 8);
            }
            if ((pair & 0x80) == 0) {
                position = at + 2;
                return decode((pair >>> 8 & 0x7f) | (pair & 0x7f) << 7);
            }
        }
        return readAnyInt(records);
    }

    private static int decode(int zigzag) {
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    private int readAnyInt(ByteBuffer records) {
        int zigzag = 0;
        for (int shift = 0; position < end; shift += 7) {
            byte next = records.get(position++);
            if (shift == 28 && (next & 0xf0) != 0) {
                break;
            }
            zigzag |= (next & 0x7f) << shift;
            if (next >= 0) {
                return decode(zigzag);
            }
        }
        throw inconsistent("record " + index + " has an incomplete or oversized number");
    }

    private void skipTimestamp(ByteBuffer records) {
        for (int i = 0; i < 10 && position < end; i++) {
            if (records.get(position++) >= 0) {
                return;
            }
        }
        throw inconsistent("record " + index + " has an incomplete or oversized timestamp");
    }

    private static MalformedRecordException inconsistent(String problem) {
        return new MalformedRecordException(RejectReason.INVALID_RECORD, problem);
    }
}
