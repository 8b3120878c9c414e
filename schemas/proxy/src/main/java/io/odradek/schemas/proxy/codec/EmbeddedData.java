package io.odradek.schemas.proxy.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.odradek.schemas.format.InvalidPayloadException;
import java.io.IOException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** A key or value as a request has it. It is read before its format is known, because JSON fields come in any order. */
public final class EmbeddedData {
    /** What a schema format's tree of the value takes, at most, for each token and each byte. */
    private static final int TREE_BYTES_PER_TOKEN = 100;

    private static final int TREE_BYTES_PER_BYTE = 6;

    private final @Nullable String text;
    private final byte @Nullable [] json;
    private final int tokens;

    private EmbeddedData(@Nullable String text, byte @Nullable [] json, int tokens) {
        this.text = text;
        this.json = json;
        this.tokens = tokens;
    }

    /** Reads the value at the parser's current token. JSON's {@code null} is a null key or value in every format. */
    public static @Nullable EmbeddedData read(JsonParser parser, JsonCompactor compactor) throws IOException {
        if (parser.hasToken(JsonToken.VALUE_NULL)) {
            return null;
        }
        if (parser.hasToken(JsonToken.VALUE_STRING)) {
            JsonCompactor.requireUnicode(parser);
            return new EmbeddedData(parser.getText(), null, 1);
        }
        byte[] json = compactor.copyValue(parser);
        return new EmbeddedData(null, json, compactor.tokens());
    }

    /** The heap that this object keeps, without its fixed overhead. */
    public long retainedBytes() {
        return json != null ? json.length : text == null ? 0 : 2L * text.length();
    }

    /** The heap that {@link WriterSchema#encode} needs while it runs. */
    public long conversionBytes() {
        return (long) TREE_BYTES_PER_TOKEN * tokens + TREE_BYTES_PER_BYTE * retainedBytes();
    }

    /** The record's bytes in a format without a schema. */
    public byte[] encode(EmbeddedFormat format) throws InvalidPayloadException {
        return switch (format) {
            case BINARY -> base64(string("a base64 string"));
            case STRING -> string("a string").getBytes(UTF_8);
            case JSON -> json();
            case AVRO, JSONSCHEMA, PROTOBUF -> throw new IllegalArgumentException(format + " needs a schema");
        };
    }

    byte[] json() {
        return json != null ? json : JsonCompactor.quote(String.valueOf(text));
    }

    private String string(String expected) throws InvalidPayloadException {
        if (text == null) {
            throw new InvalidPayloadException("", "it must be " + expected);
        }
        return text;
    }

    private static byte[] base64(String text) throws InvalidPayloadException {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException wrapped) {
            // The base64 command breaks its output into lines.
            try {
                return Base64.getDecoder().decode(text.strip().replace("\r", "").replace("\n", ""));
            } catch (IllegalArgumentException e) {
                throw new InvalidPayloadException("", "it is not base64 with the standard alphabet");
            }
        }
    }
}
