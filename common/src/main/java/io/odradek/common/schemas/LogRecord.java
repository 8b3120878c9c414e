package io.odradek.common.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The key and value of a record of {@code _schemas}. It shares its arrays, so nobody may change them. */
public final class LogRecord {
    private final byte[] key;
    private final byte @Nullable [] value;

    /** A record without a key has an empty one. A null value is a tombstone. */
    public LogRecord(byte[] key, byte @Nullable [] value) {
        this.key = key;
        this.value = value;
    }

    public static LogRecord of(String key, @Nullable String value) {
        return new LogRecord(key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
    }

    public byte[] key() {
        return key;
    }

    public byte @Nullable [] value() {
        return value;
    }

    public int sizeBytes() {
        return key.length + (value == null ? 0 : value.length);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LogRecord that && Arrays.equals(key, that.key) && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(key) + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return new String(key, UTF_8) + " " + (value == null ? "null" : new String(value, UTF_8));
    }
}
