package io.odradek.http.server;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.eclipse.jetty.http.HttpField;
import org.jspecify.annotations.Nullable;

/** Decodes a request body. Invalid bytes are refused, because replacing them would store another text. Pure. */
final class BodyText {
    private static final int GZIP_FIRST_BYTE = 0x1F;

    private BodyText() {}

    static String decode(byte[] body, @Nullable String contentType) throws IOException {
        if (body.length > 0 && body[0] == GZIP_FIRST_BYTE) {
            throw new HttpError(400, "The request body is gzip data; send the header 'Content-Encoding: gzip'.");
        }
        ByteOrderMark mark;
        try (var in = BOMInputStream.builder()
                .setInputStream(new ByteArrayInputStream(body))
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get()) {
            mark = in.getBOM();
        }
        Charset charset = mark == null ? declaredCharset(contentType) : Charset.forName(mark.getCharsetName());
        ByteBuffer in = ByteBuffer.wrap(body).position(mark == null ? 0 : mark.length());
        try {
            return charset.newDecoder().decode(in).toString();
        } catch (CharacterCodingException e) {
            throw new HttpError(
                    400,
                    "The request body is not valid " + charset.name() + " at byte " + in.position()
                            + "; save it as UTF-8, or name its charset in Content-Type.");
        }
    }

    /** Whether a body with this first byte, which may be -1, needs neither decoding nor the removal of a mark. */
    static boolean isPlainUtf8(int firstByte, @Nullable String contentType) {
        return firstByte < 0x80
                && firstByte != GZIP_FIRST_BYTE
                && declaredCharset(contentType).equals(StandardCharsets.UTF_8);
    }

    private static Charset declaredCharset(@Nullable String contentType) {
        Map<String, String> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (contentType != null) {
            MediaTypes.parse("Content-Type", contentType, value -> HttpField.getValueParameters(value, parameters));
        }
        String name = Objects.requireNonNullElse(parameters.get("charset"), "UTF-8");
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new HttpError(415, "Charset " + HttpError.quote(name) + " is not supported; use UTF-8.");
        }
    }
}
