package io.odradek.tools.web.messages;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of decoding a key, a value or a header value. Pure.
 *
 * @param text null if the browser is to display the bytes
 * @param problem why the bytes are not in the requested format; null if they are
 */
record Decoded(@Nullable String text, @Nullable String problem) {
    /** Bytes that need no decoding. */
    static final Decoded RAW = new Decoded(null, null);

    static Decoded of(String text) {
        return new Decoded(text, null);
    }

    static Decoded malformed(String problem) {
        return new Decoded(null, problem);
    }
}
