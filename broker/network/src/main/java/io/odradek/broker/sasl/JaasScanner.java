package io.odradek.broker.sasl;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tokenizes a {@code sasl.jaas.config}. It accepts what {@link java.io.StreamTokenizer} accepts in Apache Kafka, and
 * also unquoted numbers and paths, which earlier releases allowed. Errors are {@link IllegalArgumentException}s that
 * contain no secrets.
 */
final class JaasScanner {
    private static final Pattern NAME = Pattern.compile("[^\\s\"';=/]++");
    private static final Pattern VALUE = Pattern.compile("[^\\s\"';]++");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\d_$.-]++");
    private static final Pattern OCTAL = Pattern.compile("[0-3][0-7]{0,2}|[4-7][0-7]?");
    private static final Pattern LINE_END = Pattern.compile("[\r\n]");

    private final String text;
    private int position;

    JaasScanner(String text) {
        this.text = text;
    }

    boolean atEnd() {
        skipBlanks("/");
        return position == text.length();
    }

    /** Consumes {@code symbol} if it comes next. */
    boolean accept(char symbol) {
        boolean found = !atEnd() && text.charAt(position) == symbol;
        position += found ? 1 : 0;
        return found;
    }

    /** A word or a quoted string; empty if neither comes next. */
    String name() {
        skipBlanks("/");
        return atQuote() ? quoted() : take(NAME);
    }

    String value() {
        skipBlanks("//");
        if (atQuote()) {
            return quoted();
        }
        int start = position;
        String word = take(WORD);
        if (!word.isEmpty() && atClosedComment()) {
            return word;
        }
        position = start;
        String value = take(VALUE);
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an option has no value");
        }
        return value;
    }

    private boolean atClosedComment() {
        return (text.startsWith("/*", position) && text.indexOf("*/", position + 2) >= 0)
                || (text.startsWith("//", position) && lineEnd() < text.length());
    }

    private void skipBlanks(String lineComment) {
        while (position < text.length()) {
            char c = text.charAt(position);
            if (c <= ' ' || c == '\uFEFF') {
                position++;
            } else if (text.startsWith("/*", position)) {
                int end = text.indexOf("*/", position + 2);
                position = end < 0 ? text.length() : end + 2;
            } else if (text.startsWith(lineComment, position)) {
                position = lineEnd();
            } else {
                return;
            }
        }
    }

    private int lineEnd() {
        Matcher end = LINE_END.matcher(text);
        return end.find(position) ? end.start() : text.length();
    }

    private String take(Pattern token) {
        Matcher match = token.matcher(text).region(position, text.length());
        if (!match.lookingAt()) {
            return "";
        }
        position = match.end();
        return match.group();
    }

    private boolean atQuote() {
        return text.startsWith("\"", position) || text.startsWith("'", position);
    }

    private String quoted() {
        char quote = text.charAt(position++);
        StringBuilder value = new StringBuilder();
        while (position < text.length()) {
            char c = text.charAt(position++);
            if (c == quote) {
                return value.toString();
            }
            value.append(c == '\\' && position < text.length() ? escaped() : c);
        }
        throw new IllegalArgumentException("a closing quote is missing");
    }

    private char escaped() {
        String octal = take(OCTAL);
        if (!octal.isEmpty()) {
            return (char) Integer.parseInt(octal, 8);
        }
        char c = text.charAt(position++);
        int known = "abfnrtv".indexOf(c);
        return known < 0 ? c : "\007\b\f\n\r\t\013".charAt(known);
    }
}
