package io.odradek.schemas.registry.state;

import io.odradek.common.schemas.LogRecord;

/** Estimates the heap that the state needs for a record. It errs on the high side. */
public final class HeapEstimate {
    private static final int RECORD_BYTES = 400;

    /** Each JSON string may become an object in a collection, and each reference an entry of an index. */
    private static final int QUOTE_BYTES = 48;

    private static final int NAME_BYTES = 200;

    private HeapEstimate() {}

    public static int of(LogRecord record) {
        byte[] value = record.value();
        long bytes = RECORD_BYTES + (long) record.key().length;
        if (value != null) {
            boolean latin = true;
            for (int i = 0; i < value.length; i++) {
                if (value[i] == '\\' && i + 1 < value.length) {
                    i++;
                    latin &= value[i] != 'u';
                } else if (value[i] == '"') {
                    bytes += QUOTE_BYTES;
                }
                latin &= value[i] >= 0;
            }
            // One character outside Latin-1 doubles the size of a string.
            bytes += latin ? value.length : 2L * value.length;
        }
        return Math.clamp(bytes, 0, Integer.MAX_VALUE);
    }

    /** For an entry of a set or map that holds only a context, a subject or a key. */
    static long ofName(int length) {
        return NAME_BYTES + 3L * length;
    }
}
