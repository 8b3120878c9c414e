package io.odradek.tools.web.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.tools.web.http.ConsoleException;
import io.odradek.tools.web.http.RequestParams;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The encoding in which a console user entered a key or a value. Pure. */
enum InputEncoding {
    TEXT,
    HEX,
    NULL;

    /** Decodes a parameter, using the encoding in the parameter of the same name with the suffix {@code As}. */
    static byte @Nullable [] bytes(RequestParams params, String field) {
        return switch (params.has(field + "As") ? params.choice(field + "As", InputEncoding.class) : TEXT) {
            case TEXT -> params.exact(field).getBytes(UTF_8);
            case HEX -> hex(field, params.text(field));
            case NULL -> null;
        };
    }

    private static byte[] hex(String field, String text) {
        try {
            return HexFormat.of().parseHex(text.replaceAll("\\b0[xX]|[\\s:]", ""));
        } catch (IllegalArgumentException _) {
            throw ConsoleException.invalid(
                    "'%s' is not hex: give two digits for each byte, as in 00 ff 1a.".formatted(field));
        }
    }
}
