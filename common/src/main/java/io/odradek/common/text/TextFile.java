package io.odradek.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.util.stream.IntStream;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes a text file in UTF-8, with or without a byte-order mark. Stateless. */
public final class TextFile {
    /** What {@link #decodeLeniently} returns for invalid bytes. Unicode reserves it for such uses. */
    static final char INVALID = '\uFFFF';

    private TextFile() {}

    /** @throws IOException naming the line that is in another encoding */
    public static String decode(ByteBuffer bytes) throws IOException {
        ByteBuffer content = content(bytes);
        try {
            return UTF_8.newDecoder().decode(content).toString();
        } catch (CharacterCodingException _) {
            throw notUtf8("line " + (UTF_8.decode(content.flip()) + ".").lines().count());
        }
    }

    static String decodeLeniently(ByteBuffer bytes) throws IOException {
        return UTF_8.newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(INVALID))
                .decode(content(bytes))
                .toString();
    }

    /** @throws IOException if the file has zero bytes. Text in UTF-16 has them, and would otherwise pass as UTF-8. */
    private static ByteBuffer content(ByteBuffer bytes) throws IOException {
        byte[] all = new byte[bytes.remaining()];
        bytes.duplicate().get(all);
        if (IntStream.range(0, all.length).anyMatch(at -> all[at] == 0)) {
            throw notUtf8("it");
        }
        try (var in = BOMInputStream.builder()
                .setInputStream(new ByteArrayInputStream(all))
                .get()) {
            return ByteBuffer.wrap(in.readAllBytes());
        }
    }

    static IOException notUtf8(String what) {
        return new IOException(what + " is not in UTF-8: save the file as UTF-8");
    }
}
