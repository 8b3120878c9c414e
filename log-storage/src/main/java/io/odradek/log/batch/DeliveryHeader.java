package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The record header that says when a record is due in share groups. */
public final class DeliveryHeader {
    public static final String NAME = "delivery.time";

    /** The time of a record without the header. */
    public static final long NONE = 0;

    private static final int TEXT_BYTES_MAX = 64;

    private DeliveryHeader() {}

    /** In milliseconds since the epoch. Of several such headers the last counts. */
    public static long of(List<LogRecord.Header> headers) {
        long time = NONE;
        if (!headers.isEmpty()) {
            for (LogRecord.Header header : headers) {
                if (header.key().equalsIgnoreCase(NAME)) {
                    time = parse(header.value());
                }
            }
        }
        return time;
    }

    /** Milliseconds since the epoch, or a time with its zone as in ISO 8601. What is neither holds nothing back. */
    private static long parse(@Nullable ByteBuffer value) {
        if (value == null || value.remaining() > TEXT_BYTES_MAX) {
            return NONE;
        }
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        String text = new String(bytes, StandardCharsets.UTF_8).strip();
        try {
            return text.indexOf(':') < 0
                    ? Long.parseLong(text)
                    : OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toEpochMilli();
        } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
            return NONE;
        }
    }
}
