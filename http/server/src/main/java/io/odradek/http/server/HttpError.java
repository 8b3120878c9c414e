package io.odradek.http.server;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Ends a request with an error, whose body has the {@link ErrorFormat} of its API. */
public final class HttpError extends RuntimeException {
    /** Confluent's code for a denied operation. */
    public static final int FORBIDDEN = 40301;

    private static final int MAX_QUOTED_CHARS = 200;

    private final int code;
    private final List<Map.Entry<String, String>> headers = new ArrayList<>();

    /** {@code code} is an HTTP status, or one followed by two more digits. */
    public HttpError(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** Quotes text from the client for a message, and shortens it if it is long. */
    public static String quote(String text) {
        if (text.codePointCount(0, text.length()) <= MAX_QUOTED_CHARS) {
            return "'" + text + "'";
        }
        return "'" + text.substring(0, text.offsetByCodePoints(0, MAX_QUOTED_CHARS)) + "...'";
    }

    public int code() {
        return code;
    }

    public int status() {
        return code > 999 ? code / 100 : code;
    }

    HttpError withHeader(String name, String value) {
        headers.add(Map.entry(name, value));
        return this;
    }

    public HttpError withRetryAfter(Duration delay) {
        return withHeader("Retry-After", Long.toString(Math.max(1, Math.ceilDiv(delay.toMillis(), 1000))));
    }

    List<Map.Entry<String, String>> headers() {
        return headers;
    }
}
