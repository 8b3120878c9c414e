package io.odradek.common.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;

/**
 * Decodes a text file in UTF-8 or UTF-16, with or without a byte-order mark. A line in another encoding is accepted if
 * its content does not matter, such as a comment, and is otherwise rejected with its line number. Stateless.
 */
public final class TextFile {
    private static final char MARK = '\uFEFF';

    private TextFile() {}

    /**
     * Decodes a file in which every line must be valid.
     *
     * @throws IOException naming the line that is in another encoding
     */
    public static String decode(ByteBuffer bytes) throws IOException {
        return decode(bytes, _ -> false);
    }

    /**
     * @param isComment identifies the lines whose content does not matter
     * @throws IOException naming the line that is in another encoding
     */
    static String decode(ByteBuffer bytes, Predicate<String> isComment) throws IOException {
        String text = isUtf16(bytes) ? utf16(bytes) : utf8(bytes, isComment);
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }

    private static boolean isUtf16(ByteBuffer bytes) {
        if (bytes.remaining() < 2) {
            return false;
        }
        int first = bytes.get(bytes.position()) & 0xFF;
        int second = bytes.get(bytes.position() + 1) & 0xFF;
        boolean mark = first + second == 0xFF + 0xFE && first != second && first >= 0xFE;
        // Without a mark, one byte of an ASCII character in UTF-16 is zero.
        return mark || ((first == 0) != (second == 0));
    }

    private static String utf16(ByteBuffer bytes) throws IOException {
        int first = bytes.get(bytes.position()) & 0xFF;
        boolean bigEndian = first == 0 || first == 0xFE;
        Charset charset = bigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
        try {
            return charset.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException e) {
            throw new IOException("it starts as UTF-16 but is not valid UTF-16: save it as UTF-8", e);
        }
    }

    private static String utf8(ByteBuffer bytes, Predicate<String> isComment) throws IOException {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException e) {
            return byLine(bytes.duplicate(), isComment);
        }
    }

    private static String byLine(ByteBuffer bytes, Predicate<String> isComment) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int number = 1; bytes.hasRemaining(); number++) {
            ByteBuffer line = line(bytes);
            try {
                text.append(StandardCharsets.UTF_8.newDecoder().decode(line.duplicate()));
            } catch (CharacterCodingException e) {
                String other = StandardCharsets.ISO_8859_1.decode(line).toString();
                if (!isComment.test(other)) {
                    throw new IOException("line %d is not in UTF-8: save the file as UTF-8".formatted(number), e);
                }
                text.append(other);
            }
        }
        return text.toString();
    }

    /** Returns the next line, including its terminator. */
    private static ByteBuffer line(ByteBuffer bytes) {
        int start = bytes.position();
        while (bytes.hasRemaining() && bytes.get() != '\n') {
            // Legacy encodings use this byte only for a line feed.
        }
        return bytes.duplicate().flip().position(start);
    }
}
