package io.odradek.broker.tls;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Maps a certificate's distinguished name to a user name by {@code ssl.principal.mapping.rules} (KIP-371). The first
 * rule whose pattern matches the whole name applies.
 */
public final class SslPrincipalMapper {
    private static final String DEFAULT_RULE = "DEFAULT";
    private static final String RULE = "RULE:";

    private enum LetterCase {
        UNCHANGED,
        UPPER,
        LOWER
    }

    private record Rule(Pattern pattern, String name, LetterCase letterCase) {
        Optional<String> apply(String subject) {
            Matcher matcher = pattern.matcher(subject);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            String result = matcher.replaceFirst(name);
            return Optional.of(
                    switch (letterCase) {
                        case UNCHANGED -> result;
                        case UPPER -> result.toUpperCase(Locale.ENGLISH);
                        case LOWER -> result.toLowerCase(Locale.ENGLISH);
                    });
        }
    }

    private final List<Rule> rules;

    private SslPrincipalMapper(List<Rule> rules) {
        this.rules = List.copyOf(rules);
    }

    /** Returns the user name for {@code subject}; empty if no rule matches. */
    public Optional<String> apply(String subject) {
        return rules.stream().flatMap(rule -> rule.apply(subject).stream()).findFirst();
    }

    /**
     * @throws IllegalArgumentException with the position at which parsing failed
     */
    public static SslPrincipalMapper parse(String text) {
        List<Rule> rules = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == ',' || Character.isWhitespace(c)) {
                at++;
            } else if (text.startsWith(DEFAULT_RULE, at)) {
                rules.add(new Rule(Pattern.compile("(?s).*"), "$0", LetterCase.UNCHANGED));
                at += DEFAULT_RULE.length();
            } else if (text.startsWith(RULE, at)) {
                int pattern = at + RULE.length();
                int name = nextSlash(text, pattern) + 1;
                int end = nextSlash(text, name) + 1;
                LetterCase letterCase = letterCase(text, end);
                rules.add(rule(text.substring(pattern, name - 1), text.substring(name, end - 1), letterCase));
                at = letterCase == LetterCase.UNCHANGED ? end : end + 1;
            } else {
                throw new IllegalArgumentException("expected DEFAULT or RULE: at '%s'".formatted(text.substring(at)));
            }
        }
        return new SslPrincipalMapper(rules.isEmpty() ? parse(DEFAULT_RULE).rules : rules);
    }

    /** Returns the index of the next unescaped slash. */
    private static int nextSlash(String text, int from) {
        for (int at = from; at < text.length(); at++) {
            if (text.charAt(at) == '\\') {
                at++;
            } else if (text.charAt(at) == '/') {
                return at;
            }
        }
        throw new IllegalArgumentException(
                "'%s' lacks a slash: write RULE:PATTERN/NAME/".formatted(text.substring(from)));
    }

    private static LetterCase letterCase(String text, int at) {
        if (at < text.length()) {
            switch (text.charAt(at)) {
                case 'U' -> {
                    return LetterCase.UPPER;
                }
                case 'L' -> {
                    return LetterCase.LOWER;
                }
                default -> {}
            }
        }
        return LetterCase.UNCHANGED;
    }

    private static Rule rule(String pattern, String name, LetterCase letterCase) {
        Rule rule = new Rule(pattern(pattern), name, letterCase);
        try {
            // This pattern has the same groups and always matches, so an invalid replacement fails now and not at a
            // login.
            var _ = pattern("|" + pattern).matcher("").replaceFirst(name);
            return rule;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid replacement for the pattern '%s': %s".formatted(name, pattern, e.getMessage()),
                    e);
        }
    }

    private static Pattern pattern(String text) {
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid pattern: %s".formatted(text, e.getDescription()), e);
        }
    }
}
