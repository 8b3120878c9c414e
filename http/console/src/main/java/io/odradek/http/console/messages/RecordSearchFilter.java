package io.odradek.http.console.messages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.RequestParams;
import io.odradek.log.batch.LogRecord;
import io.odradek.tools.cli.Json;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds the filter of a console search, which matches the records that meet all of its conditions. Pure. */
final class RecordSearchFilter {
    private RecordSearchFilter() {}

    /**
     * Reads {@code key} (the whole key, or its decoded form), {@code header} (a header's whole name), {@code headerValue} (in the value of
     * that header, or of any) and {@code contains} (text in the key or value, as they are displayed).
     */
    static Predicate<LogRecord> of(RequestParams params, RecordDecoder decoder) {
        Predicate<LogRecord> filter = _ -> true;
        byte[] key = key(params);
        if (key != null) {
            ByteBuffer wanted = ByteBuffer.wrap(key);
            filter = record -> wanted.equals(record.key());
            if (decoder.decodesSchemaKeys()) {
                filter = filter.or(hasDecodedKey(params.exact("key"), decoder));
            }
        }
        if (params.has("header") || !params.exact("headerValue").isEmpty()) {
            filter = filter.and(hasHeader(params.text("header"), headerValue(params, decoder.headers())));
        }
        String text = params.exact("contains");
        return text.isEmpty() ? filter : filter.and(contains(text, decoder));
    }

    /** The key that the user entered; null if there is none. */
    static byte @Nullable [] key(RequestParams params) {
        String key = params.exact("key");
        return key.isEmpty() ? null : PayloadFormat.of(params, "keyAs").encode("key", key);
    }

    /** The key's JSON, with any spacing; a string also matches without its quotes. */
    private static Predicate<LogRecord> hasDecodedKey(String key, RecordDecoder decoder) {
        String json = compact(key);
        String quoted = Json.write(key);
        return record -> {
            String text = decoder.key(record).text();
            return text != null && (text.equals(quoted) || compact(text).equals(json));
        };
    }

    /** Removes the white space outside of strings. */
    private static String compact(String json) {
        var result = new StringBuilder(json.length());
        boolean inString = false;
        boolean escaped = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (inString || !Character.isWhitespace(c)) {
                result.append(c);
            }
            inString ^= c == '"' && !escaped;
            escaped = c == '\\' && !escaped;
        }
        return result.toString();
    }

    private static Predicate<LogRecord> hasHeader(String name, Predicate<LogRecord.Header> value) {
        return record -> {
            for (LogRecord.Header header : record.headers()) {
                if ((name.isEmpty() || name.equals(header.key())) && value.test(header)) {
                    return true;
                }
            }
            return false;
        };
    }

    /** Text and hex match any part of the value; a number or UUID must be the whole value. */
    private static Predicate<LogRecord.Header> headerValue(RequestParams params, PayloadFormat format) {
        String input = params.exact("headerValue");
        if (input.isEmpty()) {
            return _ -> true;
        }
        byte[] bytes = format.encode("headerValue", input);
        if (bytes == null) {
            return header -> header.value() == null;
        }
        if (format.isFixedSize()) {
            ByteBuffer wanted = ByteBuffer.wrap(bytes);
            return header -> wanted.equals(header.value());
        }
        var pattern = new BytePattern(bytes);
        return header -> pattern.occursIn(header.value());
    }

    private static Predicate<LogRecord> contains(String text, RecordDecoder decoder) {
        var pattern = new BytePattern(text.getBytes(UTF_8));
        return record -> shows(decoder.key(record), record.key(), text, pattern)
                || shows(decoder.value(record), record.value(), text, pattern);
    }

    private static boolean shows(Decoded decoded, @Nullable ByteBuffer bytes, String text, BytePattern pattern) {
        return decoded.text() == null ? pattern.occursIn(bytes) : decoded.text().contains(text);
    }

    /** A sequence of bytes to search for in keys, values or headers of any size. Pure. */
    static final class BytePattern {
        private static final int MAX_BYTES = 256;
        private static final int STEP_BYTES = 64 << 10;

        /** One char per byte, so that the JDK's string search applies to binary data. */
        private final String chars;

        BytePattern(byte[] bytes) {
            if (bytes.length > MAX_BYTES) {
                throw ConsoleErrors.invalid(
                        "The search text may have at most %d bytes: shorten it.".formatted(MAX_BYTES));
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
}
