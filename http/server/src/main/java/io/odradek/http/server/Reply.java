package io.odradek.http.server;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * A successful response, in the media type that was negotiated from the route's. A body that is flushed, or outgrows
 * the buffer, is sent in chunks. If its writer fails after that, the connection is closed without the last chunk, so
 * that the client cannot take a part for the whole.
 */
public record Reply(int status, BodyWriter body) {
    private static final int TEXT_CHUNK_CHARS = 8192;

    /** Runs on the request's thread. Writes block while the client does not read. */
    @FunctionalInterface
    public interface BodyWriter {
        void writeTo(OutputStream out) throws IOException, InterruptedException;
    }

    public static Reply noContent() {
        return new Reply(204, out -> {});
    }

    /** The text is encoded in chunks, so that a slow client does not hold a copy of it. */
    public static Reply text(String text) {
        return new Reply(200, out -> {
            int start = 0;
            while (start < text.length()) {
                int end = Math.min(text.length(), start + TEXT_CHUNK_CHARS);
                if (end < text.length() && Character.isLowSurrogate(text.charAt(end))) {
                    end++;
                }
                out.write(text.substring(start, end).getBytes(StandardCharsets.UTF_8));
                start = end;
            }
        });
    }

    public static Reply json(JsonNode value) {
        return new Reply(200, out -> {
            try (JsonGenerator json = Json.generator(out)) {
                json.writeTree(value);
            }
        });
    }

    /** A JSON array whose elements are rendered one at a time, so that a long list is never in memory as a whole. */
    public static <T> Reply jsonArray(Iterable<T> elements, Function<T, ? extends JsonNode> render) {
        return new Reply(200, out -> {
            try (JsonGenerator json = Json.generator(out)) {
                json.writeStartArray();
                for (T element : elements) {
                    json.writeTree(render.apply(element));
                }
                json.writeEndArray();
            }
        });
    }
}
