package io.odradek.common.text;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps users' text from acting on a terminal. */
public final class TerminalText {

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private TerminalText() {}

    /** Replaces each control character, line break and change of direction with a question mark. */
    public static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }

    /** Escapes the same characters in JSON on one line, which by itself escapes only those below the space. */
    public static String printableJson(String json) {
        return UNPRINTABLE
                .matcher(json)
                .replaceAll(found -> found.group()
                        .chars()
                        .mapToObj(unit -> "\\\\u%04x".formatted(unit))
                        .collect(Collectors.joining()));
    }
}
