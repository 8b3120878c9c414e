package io.odradek.broker.regex;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.odradek.config.key.ConfigKey;

/** The only way to compile an untrusted regular expression: rejects those that would be too expensive. Stateless. */
public final class BoundedRegex {
    private BoundedRegex() {}

    /**
     * @throws IllegalArgumentException with a message that starts with the expression and states the problem
     */
    public static Pattern compile(String regex) {
        if (!RegexCostEstimator.isWithinLimits(regex)) {
            throw new IllegalArgumentException(
                    "'%s' is too large: use * or + in place of counted repeats, and fewer alternatives"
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
