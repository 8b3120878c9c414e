package io.odradek.tools.web.messages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.log.batch.LogRecord;
import io.odradek.tools.web.http.Refusal;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Which records a search is for: those with exactly this key, and with this text in key or value. Pure. */
final class Wanted implements Predicate<LogRecord> {
    private static final int TEXT_BYTES_MAX = 256;
    private static final int STEP_BYTES = 64 << 10;

    private final @Nullable ByteBuffer key;

    /** A char for each byte of its UTF-8, to be looked for in bytes that need not be text. */
    private final String text;

    Wanted(byte @Nullable [] key, String text) {
        this.key = key == null ? null : ByteBuffer.wrap(key);
        this.text = new String(text.getBytes(UTF_8), ISO_8859_1);
        if (this.text.length() > TEXT_BYTES_MAX) {
            throw Refusal.invalid(
                    "The text to look for may have %d bytes: give a part of it.".formatted(TEXT_BYTES_MAX));
        }
    }

    @Override
    public boolean test(LogRecord record) {
        return (key == null || key.equals(record.key()))
                && (text.isEmpty() || isIn(record.key()) || isIn(record.value()));
    }

    private boolean isIn(@Nullable ByteBuffer bytes) {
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
