package io.odradek.http.console.fields;

import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.server.HttpError;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the tokens of an expression, with the spaces and quotes that keyboards and editors produce. Confined to one request. */
final class ExpressionScanner {
    static final String SPACES = "\\s\\p{Z}\\u200B\\uFEFF";
    static final String DOUBLE_QUOTES = "\"“”„«»";
    static final String SINGLE_QUOTES = "'‘’‚`";

    private static final int CHARS_MAX = 1000;
    private static final Pattern SPACE = Pattern.compile("[" + SPACES + "]*+");

    private final String label;
    private final String text;
    private int position;

    /** @param label names the input in error messages */
    ExpressionScanner(String label, String text) {
        this.label = label;
        this.text = text;
        if (text.length() > CHARS_MAX) {
            throw error(CHARS_MAX, "it may have at most %d characters".formatted(CHARS_MAX));
        }
    }

    /** Skips white space, and returns the position of the next token. */
    int next() {
        Matcher space = SPACE.matcher(text).region(position, text.length());
        position = space.lookingAt() ? space.end() : position;
        return position;
    }

    boolean atEnd() {
        return next() == text.length();
    }

    /** The text from a position to the end of the last token. */
    String since(int start) {
        return text.substring(start, position).strip();
    }

    boolean skip(Pattern token) {
        return take(token) != null;
    }

    /** Null if the next token is another. */
    @Nullable
    String take(Pattern token) {
        Matcher matcher = token.matcher(text).region(next(), text.length());
        if (!matcher.lookingAt()) {
            return null;
        }
        position = matcher.end();
        return matcher.group();
    }

    /** Null if no quote follows. A straight quote ends only at a straight one, so that the text may contain curly ones. */
    @Nullable
    String quoted() {
        int start = next();
        if (atEnd() || (DOUBLE_QUOTES + SINGLE_QUOTES).indexOf(text.charAt(start)) < 0) {
            return null;
        }
        char opening = text.charAt(position++);
        String family = DOUBLE_QUOTES.indexOf(opening) >= 0 ? DOUBLE_QUOTES : SINGLE_QUOTES;
        String closing = opening < 128 ? String.valueOf(opening) : family;
        var content = new StringBuilder();
        while (position < text.length()) {
            char c = text.charAt(position++);
            if (closing.indexOf(c) >= 0) {
                return content.toString();
            }
            content.append(c == '\\' && position < text.length() ? escaped(text.charAt(position++)) : c);
        }
        throw error(start, "the quote " + opening + " is not closed");
    }

    private char escaped(char c) {
        if (("\\/" + DOUBLE_QUOTES + SINGLE_QUOTES).indexOf(c) >= 0) {
            return c;
        }
        int control = "nrt".indexOf(c);
        if (control < 0) {
            throw error(position - 2, "unknown escape; write a backslash as \\\\");
        }
        return "\n\r\t".charAt(control);
    }

    HttpError expected(String what) {
        String found = atEnd() ? "the end" : "'%.20s'".formatted(text.substring(position));
        return error(position, "expected " + what + ", but found " + found);
    }

    HttpError error(int at, String cause) {
        return ConsoleErrors.invalid(
                "%s is invalid at position %d: %s.".formatted(label, text.codePointCount(0, at) + 1, cause));
    }
}
