package io.odradek.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes a text file in UTF-8, with or without a byte-order mark. Stateless. */
public final class TextFile {
    /** What {@link #decodeLeniently} returns for invalid bytes. */
    static final char INVALID = '\uFFFD';

    private TextFile() {}

    /** @throws IOException naming the line that is in another encoding */
    public static String decode(ByteBuffer bytes) throws IOException {
        String text = decodeLeniently(bytes);
        int invalid = text.indexOf(INVALID);
        if (invalid >= 0) {
            throw notUtf8("line " + text.substring(0, invalid + 1).lines().count());
        }
        return text;
    }

    /** @throws IOException if the file has zero bytes, as one in UTF-16 does */
    static String decodeLeniently(ByteBuffer bytes) throws IOException {
        byte[] content = new byte[bytes.remaining()];
        bytes.duplicate().get(content);
        try (var in = BOMInputStream.builder()
                .setInputStream(new ByteArrayInputStream(content))
                .get()) {
            String text = new String(in.readAllBytes(), UTF_8);
            if (text.indexOf('\0') >= 0) {
                throw notUtf8("it");
            }
            return text;
        }
    }

    static IOException notUtf8(String what) {
        return new IOException(what + " is not in UTF-8: save the file as UTF-8");
    }
}
