package io.odradek.broker.regex;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.odradek.controller.image.config.ConfigKey;

/** The one way to compile an expression that somebody sent. Stateless. */
public final class BoundedRegex {
    private BoundedRegex() {}

    /**
     * @throws IllegalArgumentException saying what is wrong, beginning with the expression
     */
    public static Pattern compile(String regex) {
        if (!RegexCostEstimator.isWithinLimits(regex)) {
            throw new IllegalArgumentException(
                    "'%s' is too large: use * or + in place of counted repeats, and fewer choices"
                            .formatted(ConfigKey.displayValue(regex)));
        }
        try {
            return Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'%s' is not a regular expression in RE2 syntax: %s".formatted(regex, e.getDescription()), e);
        }
    }
}
