package io.odradek.http.proxy.consume.support;

import io.odradek.common.text.TypedTime;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import java.util.Optional;

/** Reads numbers and times from a query. */
public final class QueryValues {
    public static final String TIME_FORMS = "milliseconds since 1970, or a time such as 2026-01-31T12:00:00Z";

    private QueryValues() {}

    public static Optional<Long> number(Exchange exchange, String name, long min, long max) {
        return exchange.query().text(name).map(text -> {
            String expected = max == Long.MAX_VALUE
                    ? "an integer" + (min == Long.MIN_VALUE ? "" : " of at least " + min)
                    : "an integer from " + min + " to " + max;
            return parse(text)
                    .filter(value -> value >= min && value <= max)
                    .orElseThrow(() -> invalid(name, text, expected));
        });
    }

    public static Optional<Long> parse(String text) {
        try {
            return Optional.of(Long.parseLong(text.strip()));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Milliseconds since 1970, from one of the {@link #TIME_FORMS}. */
    public static Optional<Long> parseTime(String text) {
        return parse(text).or(() -> parseDate(text)).filter(epochMs -> epochMs >= 0);
    }

    private static Optional<Long> parseDate(String text) {
        // In a query, the plus sign of a zone offset that was not escaped arrives as a space.
        return TypedTime.parse(text.strip().replaceFirst("(:\\d\\d[.\\d]*) (\\d\\d:\\d\\d)$", "$1+$2"))
                .filter(time -> time.offset() != null)
                .flatMap(TypedTime::epochMs);
    }

    public static HttpError invalid(String name, String text, String expected) {
        return new HttpError(
                400, "The query parameter " + name + " must be " + expected + ", not " + HttpError.quote(text) + ".");
    }
}
