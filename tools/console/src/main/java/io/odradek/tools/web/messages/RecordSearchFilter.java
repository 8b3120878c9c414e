package io.odradek.tools.web.messages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.log.batch.LogRecord;
import io.odradek.tools.web.http.ConsoleException;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Matches the records of a console search: those with exactly this key, and with this text in the key or value. Pure.
 */
final class RecordSearchFilter implements Predicate<LogRecord> {
    private static final int MAX_TEXT_BYTES = 256;
    private static final int STEP_BYTES = 64 << 10;

    private final @Nullable ByteBuffer key;

    /** One char per byte of the text's UTF-8 encoding, so that it can be searched for in binary data. */
    private final String text;

    RecordSearchFilter(byte @Nullable [] key, String text) {
        this.key = key == null ? null : ByteBuffer.wrap(key);
        this.text = new String(text.getBytes(UTF_8), ISO_8859_1);
        if (this.text.length() > MAX_TEXT_BYTES) {
            throw ConsoleException.invalid(
                    "The search text may have at most %d bytes: shorten it.".formatted(MAX_TEXT_BYTES));
        }
    }

    @Override
    public boolean test(LogRecord record) {
        return (key == null || key.equals(record.key()))
                && (text.isEmpty() || containsText(record.key()) || containsText(record.value()));
    }

    private boolean containsText(@Nullable ByteBuffer bytes) {
        for (int at = 0; bytes != null && at < bytes.remaining(); at += STEP_BYTES) {
            byte[] part = new byte[Math.min(STEP_BYTES + text.length(), bytes.remaining() - at)];
            bytes.get(bytes.position() + at, part);
            if (new String(part, ISO_8859_1).contains(text)) {
                return true;
            }
        }
        return false;
    }
}
