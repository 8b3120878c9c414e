package io.odradek.common.text;

import java.text.Format;
import java.text.ParsePosition;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A date, a time of day or both, with or without an offset, as ISO 8601 and SQL write them. */
public record TypedTime(
        @Nullable LocalDate date,
        @Nullable LocalTime time,
        @Nullable ZoneOffset offset) {
    /** Later years overflow the milliseconds. */
    private static final int YEAR_MAX = 290_000_000;

    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]++");

    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendPattern("H:mm[:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .toFormatter(Locale.ROOT);

    /** Unlike the formatter itself, it fails without an exception, which a search would cause for each record. */
    private static final Format FORMAT = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("[uuuu-M-d]['T'][' ']")
            .appendOptional(TIME)
            .appendPattern("[' '][XXX][XX][X]")
            .appendOptional(utc("UTC"))
            .appendOptional(utc("GMT"))
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT)
            .toFormat();

    private static DateTimeFormatter utc(String name) {
        return new DateTimeFormatterBuilder().appendOffset("+HH", name).toFormatter(Locale.ROOT);
    }

    /** Empty if the text is something else, or names a day or time that does not exist. */
    public static Optional<TypedTime> parse(String text) {
        String plain = SPACES.matcher(text).replaceAll(" ").replace(',', '.');
        var position = new ParsePosition(0);
        if (!(FORMAT.parseObject(plain, position) instanceof TemporalAccessor parsed)
                || position.getIndex() < plain.length()) {
            return Optional.empty();
        }
        return Optional.of(new TypedTime(
                        parsed.query(TemporalQueries.localDate()),
                        parsed.query(TemporalQueries.localTime()),
                        parsed.query(TemporalQueries.offset())))
                .filter(typed -> typed.date != null || typed.time != null);
    }

    /** Empty unless it has a date and a time. Without an offset, it is in UTC. */
    public Optional<Long> epochMs() {
        if (date == null || time == null || Math.abs(date.getYear()) > YEAR_MAX) {
            return Optional.empty();
        }
        return Optional.of(date.atTime(time)
                .toInstant(offset == null ? ZoneOffset.UTC : offset)
                .toEpochMilli());
    }
}
