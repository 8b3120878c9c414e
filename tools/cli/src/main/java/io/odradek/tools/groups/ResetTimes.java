package io.odradek.tools.groups;

import io.odradek.common.text.TypedTime;
import io.odradek.tools.cli.CommandException;
import java.time.DateTimeException;
import java.time.Duration;

/** Parses the values of {@code --to-datetime} and {@code --by-duration} into timestamps. Pure. */
final class ResetTimes {

    private ResetTimes() {}

    /** Returns epoch milliseconds; a time without an offset is UTC. */
    static long dateTime(String text) {
        // ISO 8601 and Apache Kafka accept this for the end of a day.
        String plain = text.replace("T24:00:00", "T00:00:00");
        return TypedTime.parse(plain)
                .flatMap(TypedTime::epochMs)
                .map(ms -> plain.equals(text) ? ms : ms + Duration.ofDays(1).toMillis())
                .orElseThrow(() -> new CommandException(
                        "--to-datetime '%s' is not of the form YYYY-MM-DDThh:mm:ss.sss; an offset such as Z or +02:00 may follow (UTC without one)"
                                .formatted(text)));
    }

    /** Returns {@code nowMs} minus the duration, in epoch milliseconds. */
    static long before(String duration, long nowMs) {
        try {
            return nowMs - Duration.parse(duration).toMillis();
        } catch (DateTimeException | ArithmeticException e) {
            throw new CommandException(
                    "--by-duration '%s' is not of the form PnDTnHnMnS, as in PT1H30M".formatted(duration), e);
        }
    }
}
