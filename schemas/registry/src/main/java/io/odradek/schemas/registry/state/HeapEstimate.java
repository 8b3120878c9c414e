package io.odradek.schemas.registry.state;

import io.odradek.common.schemas.LogRecord;

/** Estimates the heap that the state needs for a record. It errs on the high side. */
public final class HeapEstimate {
    private static final int RECORD_BYTES = 400;

    /** Each JSON string may become an object in a collection, and each reference an entry of an index. */
    private static final int QUOTE_BYTES = 48;

    /** Even an empty object or array becomes a rule or a sorted set. */
    private static final int CONTAINER_BYTES = 200;

    /** An item without quotes, such as a number, also becomes a string in a collection. */
    private static final int ITEM_BYTES = 96;

    private static final int NAME_BYTES = 200;

    private HeapEstimate() {}

    public static int of(LogRecord record) {
        byte[] value = record.value();
        long bytes = RECORD_BYTES + textBytes(record.key());
        if (value != null) {
            bytes += textBytes(value) + structureBytes(value);
        }
        return Math.clamp(bytes, 0, Integer.MAX_VALUE);
    }

    /** One character outside Latin-1 doubles the size of a string. */
    private static long textBytes(byte[] json) {
        boolean latin = true;
        for (int i = 0; i < json.length && latin; i++) {
            if (json[i] == '\\' && i + 1 < json.length) {
                i++;
                latin = json[i] != 'u';
            }
            latin &= json[i] >= 0;
        }
        return latin ? json.length : 2L * json.length;
    }

    /** {@link #RECORD_BYTES} covers the top-level object. */
    private static long structureBytes(byte[] json) {
        long bytes = 0;
        int depth = 0;
        boolean quoted = false;
        for (int i = 0; i < json.length; i++) {
            byte next = json[i];
            if (next == '"') {
                quoted = !quoted;
                bytes += QUOTE_BYTES;
            } else if (quoted) {
                i += next == '\\' ? 1 : 0;
            } else if (next == '{' || next == '[') {
                bytes += depth++ > 0 ? CONTAINER_BYTES : 0;
            } else if (next == '}' || next == ']') {
                depth--;
            } else if (next == ',' && depth > 1) {
                bytes += ITEM_BYTES;
            }
        }
        return bytes;
    }

    /** For an entry of a set or map that holds only a context, a subject or a key. */
    static long ofName(int length) {
        return NAME_BYTES + 3L * length;
    }
}
