package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@code delivery.time} record header, which sets the earliest time at which share groups deliver a record.
 */
public final class DeliveryHeader {
    public static final String NAME = "delivery.time";

    /** The time of a record without the header. */
    public static final long NONE = 0;

    static final int TEXT_BYTES_MAX = 64;

    private DeliveryHeader() {}

    /**
     * Returns the delivery time in milliseconds since the epoch. If the header occurs more than once, the last one
     * applies.
     */
    public static long of(List<LogRecord.Header> headers) {
        long time = NONE;
        if (!headers.isEmpty()) {
            for (LogRecord.Header header : headers) {
                if (isName(header.key())) {
                    time = parse(header.value());
                }
            }
        }
        return time;
    }

    static boolean isName(String key) {
        return key.equalsIgnoreCase(NAME);
    }

    /**
     * Accepts milliseconds since the epoch, or an ISO 8601 time with a zone offset. Any other value causes no delay.
     */
    static long parse(@Nullable ByteBuffer value) {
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
