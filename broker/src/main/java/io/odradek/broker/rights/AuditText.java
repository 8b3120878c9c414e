package io.odradek.broker.rights;

import java.util.regex.Pattern;

/** Writes what a client chose, such as a name, so that it can neither end a log line nor pass for another part of it. */
final class AuditText {
    /** Above the longest topic name. */
    private static final int CODE_POINTS_MAX = 256;

    private static final Pattern PLAIN = Pattern.compile("[\\w:.@=,/*%+-]{1," + CODE_POINTS_MAX + "}");

    private AuditText() {}

    /** Quotes only what is not a plain word, as {@code User:anna} is. */
    static String word(String text) {
        return PLAIN.matcher(text).matches() ? text : quoted(text);
    }

    static String quoted(String text) {
        StringBuilder escaped = new StringBuilder("'");
        text.codePoints().limit(CODE_POINTS_MAX).forEach(c -> {
            if (c == '\'' || c == '\\') {
                escaped.append('\\').append((char) c);
            } else if (isInvisible(c)) {
                escaped.append("\\u%04x".formatted(c));
            } else {
                escaped.appendCodePoint(c);
            }
        });
        return escaped.append(text.codePointCount(0, text.length()) > CODE_POINTS_MAX ? "…'" : "'")
                .toString();
    }

    private static boolean isInvisible(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
