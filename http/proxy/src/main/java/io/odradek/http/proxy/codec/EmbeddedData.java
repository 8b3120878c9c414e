package io.odradek.http.proxy.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.Utf8Check;
import io.odradek.schemas.format.framing.RecordPart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;

/**
 * A key or value as a request has it: a range of the body that holds one JSON value with valid syntax. Only a value
 * with escapes is parsed again. Confined to its request.
 */
public final class EmbeddedData {
    /** A parser holds a string as characters, in a builder and as a string, before it is decoded. */
    private static final int PARSING_BYTES_PER_BYTE = 6;

    /** What a schema format's tree takes, at most, for each member or element. */
    private static final int TREE_BYTES_PER_VALUE = 200;

    private final JsonCompactor compactor;
    private final byte[] bytes;
    private final int start;
    private final int end;

    /** Whether the value is a string without escapes. */
    private final boolean plainString;

    EmbeddedData(JsonCompactor compactor, byte[] bytes, int start, int end, boolean plainString) {
        this.compactor = compactor;
        this.bytes = bytes;
        this.start = start;
        this.end = end;
        this.plainString = plainString;
    }

    /** The heap that {@link #encode} may need while it runs. */
    public long encodingBytes() {
        return (long) PARSING_BYTES_PER_BYTE * (end - start);
    }

    public long encodingBytes(EmbeddedFormat format, RecordPart part) {
        return JsonKeys.applyTo(format, part) ? conversionBytes() : encodingBytes();
    }

    /** The heap that {@link WriterSchema#encode} may need while it runs. */
    public long conversionBytes() {
        long values = 1;
        for (int at = start; at < end; at++) {
            values += bytes[at] == ',' || bytes[at] == '[' || bytes[at] == '{' ? 1 : 0;
        }
        return TREE_BYTES_PER_VALUE * values + encodingBytes();
    }

    public byte[] encode(EmbeddedFormat format, RecordPart part) throws InvalidPayloadException {
        return JsonKeys.applyTo(format, part) ? canonicalKey(json()) : encode(format);
    }

    byte[] canonicalKey(byte[] json) throws InvalidPayloadException {
        return JsonKeys.canonical(json, compactor);
    }

    /** The bytes in a format without a schema. */
    public byte[] encode(EmbeddedFormat format) throws InvalidPayloadException {
        return switch (format) {
            case BINARY -> base64();
            case STRING -> string("a string");
            case JSON -> json();
            case AVRO, JSONSCHEMA, PROTOBUF -> throw new IllegalArgumentException(format + " needs a schema");
        };
    }

    /** The value without whitespace and needless escapes, so that equal keys have equal bytes. */
    byte[] json() throws InvalidPayloadException {
        requireUtf8();
        byte[] compact = new byte[end - start];
        int length = 0;
        int kept = start;
        int at = start;
        while (at < end) {
            byte b = bytes[at++];
            if (b == '"') {
                at = JsonSource.nextQuoteOrBackslash(bytes, at, end);
                if (bytes[at++] == '\\') {
                    return reparsedJson();
                }
            } else if (b <= ' ') {
                System.arraycopy(bytes, kept, compact, length, at - 1 - kept);
                length += at - 1 - kept;
                kept = at;
            }
        }
        System.arraycopy(bytes, kept, compact, length, end - kept);
        length += end - kept;
        return length == compact.length ? compact : Arrays.copyOf(compact, length);
    }

    private byte[] reparsedJson() throws InvalidPayloadException {
        try (JsonParser parser = compactor.parser(bytes, start, end - start)) {
            parser.nextToken();
            return compactor.copyValue(parser);
        } catch (IOException e) {
            throw notJson(e);
        }
    }

    private byte[] string(String expected) throws InvalidPayloadException {
        if (bytes[start] != '"') {
            throw new InvalidPayloadException("", "it must be " + expected);
        }
        requireUtf8();
        if (plainString) {
            return Arrays.copyOfRange(bytes, start + 1, end - 1);
        }
        try (JsonParser parser = compactor.parser(bytes, start, end - start)) {
            parser.nextToken();
            JsonCompactor.requireUnicode(parser);
            return parser.getText().getBytes(UTF_8);
        } catch (IOException e) {
            throw notJson(e);
        }
    }

    private byte[] base64() throws InvalidPayloadException {
        try {
            if (plainString) {
                ByteBuffer decoded = Base64.getDecoder().decode(ByteBuffer.wrap(bytes, start + 1, end - start - 2));
                byte[] array = decoded.array();
                return array.length == decoded.limit() ? array : Arrays.copyOf(array, decoded.limit());
            }
            // The base64 command breaks its output into lines.
            String text = new String(string("a base64 string"), UTF_8);
            return Base64.getDecoder().decode(text.replace("\r", "").replace("\n", ""));
        } catch (IllegalArgumentException e) {
            throw new InvalidPayloadException("", "it is not base64 with the standard alphabet");
        }
    }

    /** The parser accepts overlong forms and encoded surrogates. */
    private void requireUtf8() throws InvalidPayloadException {
        if (!Utf8Check.isValid(ByteBuffer.wrap(bytes), start, end)) {
            throw new InvalidPayloadException("", "it is not valid UTF-8");
        }
    }

    static InvalidPayloadException notJson(IOException failure) {
        return new InvalidPayloadException("", "it is not valid JSON" + JsonCompactor.explain(failure));
    }
}
