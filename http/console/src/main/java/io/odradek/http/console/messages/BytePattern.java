package io.odradek.http.console.messages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.odradek.http.console.http.ConsoleErrors;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A sequence of bytes to search for in keys, values or headers of any size. Pure. */
final class BytePattern {
    private static final int MAX_BYTES = 256;
    private static final int STEP_BYTES = 64 << 10;

    /** One char per byte, so that the JDK's string search applies to binary data. */
    private final String chars;

    BytePattern(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw ConsoleErrors.invalid("The search text may have at most %d bytes: shorten it.".formatted(MAX_BYTES));
        }
        this.chars = new String(bytes, ISO_8859_1);
    }

    boolean occursIn(@Nullable ByteBuffer bytes) {
        for (int at = 0; bytes != null && at < bytes.remaining(); at += STEP_BYTES) {
            byte[] part = new byte[Math.min(STEP_BYTES + chars.length(), bytes.remaining() - at)];
            bytes.get(bytes.position() + at, part);
            if (new String(part, ISO_8859_1).contains(chars)) {
                return true;
            }
        }
        return false;
    }
}
