package io.odradek.it;

import java.util.regex.Pattern;

/** The warnings that a healthy node logs on a busy machine: a stalled event loop, with its stack, and a slow fsync. */
final class LoadWarnings {
    private static final Pattern WARNING = Pattern.compile("(?m)^.*(Event loop \\S+ has been stalled for"
            + "|The event loop resumed after|An fsync has taken) \\d+ ms.*\\R?(\\tat .*\\R?)*");

    private LoadWarnings() {}

    static String removeFrom(String log) {
        return WARNING.matcher(log).replaceAll("");
    }
}
