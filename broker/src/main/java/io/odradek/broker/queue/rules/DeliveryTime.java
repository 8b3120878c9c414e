package io.odradek.broker.queue.rules;

import io.odradek.log.batch.LogRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/** The header by which a record says when a share group is to get it. */
public final class DeliveryTime {
    public static final String HEADER = "delivery.time";

    /** The time of a record that names none. */
    public static final long AT_ONCE = 0;

    private static final int TEXT_BYTES_MAX = 64;

    private DeliveryTime() {}

    /** In milliseconds since the epoch. Of several such headers the last counts. */
    static long of(LogRecord record) {
        long time = AT_ONCE;
        if (!record.headers().isEmpty()) {
            for (LogRecord.Header header : record.headers()) {
                if (header.key().equalsIgnoreCase(HEADER)) {
                    time = parse(header.value());
                }
            }
        }
        return time;
    }

    /** Milliseconds since the epoch, or a time with its zone as in ISO 8601. What is neither holds nothing back. */
    private static long parse(@Nullable ByteBuffer value) {
        if (value == null || value.remaining() > TEXT_BYTES_MAX) {
            return AT_ONCE;
        }
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        String text = new String(bytes, StandardCharsets.UTF_8).strip();
        try {
            return text.indexOf(':') < 0
                    ? Long.parseLong(text)
                    : OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toEpochMilli();
        } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
            return AT_ONCE;
        }
    }
}
