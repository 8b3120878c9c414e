package io.odradek.http.server;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.QuotedQualityCSV;
import org.eclipse.jetty.http.QuotedQualityCSV.QualityValue;
import org.jspecify.annotations.Nullable;

/** Interprets {@code Accept} and {@code Content-Type}. Pure. */
final class MediaTypes {
    private record Preference(double quality, int specificity) {
        static final Preference NONE = new Preference(0, -1);

        boolean beats(Preference other) {
            return quality > other.quality || (quality == other.quality && specificity > other.specificity);
        }
    }

    private static final Pattern SPACED_EQUALS = Pattern.compile(" ?= ?");

    private MediaTypes() {}

    /** The offered type that the client prefers. Among equals, one that it names beats one that a wildcard covers. */
    static String negotiate(List<String> acceptHeaders, List<String> offered) {
        List<QualityValue> ranges = parse("Accept", String.join(",", acceptHeaders), value -> {
            var accept = new QuotedQualityCSV();
            accept.addValue(value);
            return accept.getQualityValues();
        });
        if (ranges.isEmpty()) {
            return offered.getFirst();
        }
        String best = offered.getFirst();
        Preference bestPreference = Preference.NONE;
        for (String type : offered) {
            Preference preference = preference(ranges, type);
            if (preference.beats(bestPreference)) {
                best = type;
                bestPreference = preference;
            }
        }
        if (bestPreference.quality() <= 0) {
            throw new HttpError(
                    406, "The Accept header allows none of this resource's types: " + String.join(", ", offered) + ".");
        }
        return best;
    }

    /** The body's type. A request without one is taken to have the first that the route consumes. */
    static String requireConsumed(@Nullable String contentType, List<String> consumed) {
        if (contentType == null || contentType.isBlank()) {
            return consumed.getFirst();
        }
        String type = parse("Content-Type", contentType, MediaTypes::withoutParameters);
        if (!consumed.contains(type)) {
            String origin = type.equals("application/x-www-form-urlencoded") ? ", which is curl's default," : "";
            throw new HttpError(
                    415,
                    "Content-Type " + HttpError.quote(type) + origin + " is not supported. Send the header"
                            + " 'Content-Type: " + consumed.getFirst() + "'. The supported types are "
                            + String.join(", ", consumed) + ".");
        }
        return type;
    }

    /** Applies one of Jetty's parsers to a header's value. They refuse the spaces that people type around an equals sign. */
    static <T> T parse(String header, String value, Function<String, T> parser) {
        try {
            return parser.apply(SPACED_EQUALS.matcher(value).replaceAll("="));
        } catch (IllegalArgumentException _) {
            throw new HttpError(400, "The header " + header + " is malformed: " + HttpError.quote(value) + ".");
        }
    }

    /** The most specific range that covers the type decides. */
    private static Preference preference(List<QualityValue> ranges, String type) {
        Preference preference = Preference.NONE;
        for (QualityValue range : ranges) {
            int specificity = specificity(withoutParameters(range.getValue()), type);
            if (specificity > preference.specificity()) {
                preference = new Preference(range.getWeight(), specificity);
            }
        }
        return preference;
    }

    private static int specificity(String range, String type) {
        if (range.equals(type)) {
            return 2;
        } else if (range.equals("*/*") || range.equals("*")) {
            return 0;
        }
        return range.endsWith("/*") && type.startsWith(range.substring(0, range.length() - 1)) ? 1 : -1;
    }

    private static String withoutParameters(String mediaType) {
        return Objects.toString(HttpField.stripParameters(mediaType), "")
                .strip()
                .toLowerCase(Locale.ROOT);
    }
}
