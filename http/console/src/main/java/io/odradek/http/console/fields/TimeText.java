package io.odradek.http.console.fields;

import io.odradek.common.text.TypedTime;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A year, a month, a date, a time of day or a timestamp, as ISO 8601 and SQL write them. Pure.
 *
 * @param seconds its start on its own clock, since 1970 or since midnight
 * @param length in seconds for a year, a month or a day, which stands for all its times; otherwise 0
 * @param offset null if the text has none
 */
record TimeText(
        boolean hasDate,
        BigDecimal seconds,
        long length,
        @Nullable ZoneOffset offset) {
    private static final int CHARS_MAX = 50;
    private static final long DAY_SECONDS = 86_400;
    private static final Pattern MONTH = Pattern.compile("\\d{4}-\\d\\d");

    /** Null if the text is something else, or names a day or time that does not exist. */
    static @Nullable TimeText parse(String text) {
        if (text.length() > CHARS_MAX) {
            return null;
        }
        boolean isMonth = MONTH.matcher(text).matches();
        return TypedTime.parse(isMonth ? text + "-01" : text)
                // An id such as 2030-01-31-0001 is no day with an offset.
                .filter(typed -> typed.time() != null || typed.offset() == null)
                .map(typed -> of(typed, isMonth))
                .orElse(null);
    }

    private static TimeText of(TypedTime typed, boolean isMonth) {
        LocalDate day = Objects.requireNonNullElse(typed.date(), LocalDate.EPOCH);
        var midnight = BigDecimal.valueOf(day.toEpochDay() * DAY_SECONDS);
        if (typed.time() == null) {
            return new TimeText(true, midnight, DAY_SECONDS * (isMonth ? day.lengthOfMonth() : 1), null);
        }
        return new TimeText(
                typed.date() != null,
                midnight.add(BigDecimal.valueOf(typed.time().toNanoOfDay(), 9)),
                0,
                typed.offset());
    }

    /** A year such as 2030, or a day such as 20300131; null for any other text. */
    static @Nullable TimeText ofDigits(String text) {
        if (text.matches("\\d{8}")) {
            return parse(text.substring(0, 4) + "-" + text.substring(4, 6) + "-" + text.substring(6));
        }
        return text.matches("\\d{4}") ? ofYear(Year.parse(text)) : null;
    }

    private static TimeText ofYear(Year year) {
        return new TimeText(
                true, BigDecimal.valueOf(year.atDay(1).toEpochDay() * DAY_SECONDS), DAY_SECONDS * year.length(), null);
    }

    /**
     * Whether a value lies before this time (negative), within it (0) or after it. Without an offset, this time is on the
     * value's clock, so that it matches what the value shows; a value without one is in UTC.
     */
    int locate(TimeText value) {
        int shift = offset == null
                ? 0
                : offset.getTotalSeconds() - (value.offset == null ? 0 : value.offset.getTotalSeconds());
        BigDecimal elapsed = value.seconds.add(BigDecimal.valueOf(shift)).subtract(seconds);
        return elapsed.signum() <= 0 ? elapsed.signum() : elapsed.compareTo(BigDecimal.valueOf(length)) < 0 ? 0 : 1;
    }
}
