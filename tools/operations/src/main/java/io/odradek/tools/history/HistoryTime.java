package io.odradek.tools.history;

import io.odradek.common.text.TerminalText;
import io.odradek.common.text.TypedTime;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the times of a history query into epoch milliseconds: a time of day, a date with or without a time, an age
 * such as {@code 2h}, an epoch timestamp, or {@code now}. A time without an offset is in the zone of {@code now}.
 * Invalid text causes an {@link IllegalArgumentException} with a message for the user. Pure.
 */
final class HistoryTime {
    private static final int CHARS_MAX = 100;
    private static final int YEAR_MAX = 9999;

    private static final Pattern AGE_PART =
            Pattern.compile("(\\d{1,9}) *(MS|SECONDS?|SECS?|S|MINUTES?|MINS?|M|HOURS?|H|DAYS?|D|WEEKS?|W) *");
    private static final Pattern AGE = Pattern.compile("-?(?:" + AGE_PART.pattern() + ")+(?:AGO)?");

    private HistoryTime() {}

    /** A time of day means its most recent occurrence, and a date means its start. */
    public static long parse(String text, ZonedDateTime now) {
        return parse(text, now, false, null);
    }

    /**
     * Parses the end of a range. A date means its end.
     *
     * @param fromMs the start of the range, if the user gave one; a time of day means its next occurrence after that
     */
    public static long parseEnd(String text, @Nullable Long fromMs, ZonedDateTime now) {
        return parse(text, now, true, fromMs);
    }

    private static long parse(String text, ZonedDateTime now, boolean end, @Nullable Long fromMs) {
        String normal = text.length() > CHARS_MAX ? "" : text.strip().toUpperCase(Locale.ROOT);
        try {
            ZonedDateTime time = interpret(normal, now, end, fromMs);
            if (time.getYear() < 0 || time.getYear() > YEAR_MAX) {
                throw new DateTimeException("out of range");
            }
            return time.toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(
                    "'%s' is not a time such as 02:00, 2026-03-01T02:00, 2026-03-01T02:00Z or 2h (two hours ago)"
                            .formatted(TerminalText.printable(text.substring(0, Math.min(text.length(), CHARS_MAX)))),
                    e);
        }
    }

    private static ZonedDateTime interpret(String text, ZonedDateTime now, boolean end, @Nullable Long fromMs) {
        if (text.equals("NOW")) {
            return now;
        }
        if (text.matches("\\d{10}|\\d{13}")) {
            long number = Long.parseLong(text);
            return Instant.ofEpochMilli(text.length() == 10 ? number * 1000 : number)
                    .atZone(now.getZone());
        }
        if (AGE.matcher(text).matches()) {
            return now.minus(
                    AGE_PART.matcher(text).results().map(HistoryTime::duration).reduce(Duration.ZERO, Duration::plus));
        }
        if (text.startsWith("P")) {
            return now.minus(Duration.parse(text));
        }
        return dateTime(
                TypedTime.parse(text).orElseThrow(() -> new DateTimeException("unknown format")), now, end, fromMs);
    }

    private static Duration duration(MatchResult part) {
        long amount = Long.parseLong(part.group(1));
        String unit = part.group(2);
        return switch (unit.charAt(0)) {
            case 'S' -> Duration.ofSeconds(amount);
            case 'M' -> unit.equals("MS") ? Duration.ofMillis(amount) : Duration.ofMinutes(amount);
            case 'H' -> Duration.ofHours(amount);
            case 'D' -> Duration.ofDays(amount);
            default -> Duration.ofDays(7 * amount);
        };
    }

    private static ZonedDateTime dateTime(TypedTime typed, ZonedDateTime now, boolean end, @Nullable Long fromMs) {
        ZoneId zone = Objects.requireNonNullElse(typed.offset(), now.getZone());
        LocalTime time = Objects.requireNonNullElse(typed.time(), end ? LocalTime.MAX : LocalTime.MIN);
        if (typed.date() != null) {
            return ZonedDateTime.of(typed.date(), time, zone);
        }
        ZonedDateTime anchor = fromMs == null
                ? now.withZoneSameInstant(zone)
                : Instant.ofEpochMilli(fromMs).atZone(zone);
        ZonedDateTime sameDay = ZonedDateTime.of(anchor.toLocalDate(), time, zone);
        if (fromMs == null) {
            return sameDay.isAfter(anchor) ? sameDay.minusDays(1) : sameDay;
        }
        return sameDay.isBefore(anchor) ? sameDay.plusDays(1) : sameDay;
    }
}
