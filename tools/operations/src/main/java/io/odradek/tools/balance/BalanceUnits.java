package io.odradek.tools.balance;

import io.odradek.tools.cli.CommandException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats the byte sizes, rates, percentages and durations of the balancer. Pure. */
final class BalanceUnits {
    private static final Pattern RATE = Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*(?:([kmg])(i?))?b?(?:/s)?");
    private static final Pattern PERCENT = Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*%?");
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

    private BalanceUnits() {}

    static long rate(String name, String text) {
        Matcher matcher = RATE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (matcher.matches()) {
            double unit = matcher.group(2) == null
                    ? 1
                    : Math.pow(matcher.group(3).isEmpty() ? 1000 : 1024, "kmg".indexOf(matcher.group(2)) + 1);
            long rate = (long) (Double.parseDouble(matcher.group(1)) * unit);
            if (rate > 0) {
                return rate;
            }
        }
        throw new CommandException(
                "%s takes bytes per second above 0, such as 50000000, 50MB or 48MiB, not '%s'.".formatted(name, text));
    }

    static double percent(String name, String text) {
        Matcher matcher = PERCENT.matcher(text.strip());
        double percent = matcher.matches() ? Double.parseDouble(matcher.group(1)) : 0;
        if (percent < 1 || percent > 100) {
            throw new CommandException(
                    "%s takes a percentage from 1 to 100, such as 10, not '%s'.".formatted(name, text));
        }
        return percent;
    }

    static String bytes(long bytes) {
        int unit = (63 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10;
        return unit == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %s", bytes / Math.pow(1024, unit), UNITS.get(unit));
    }

    static String time(long seconds) {
        if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
    }
}
