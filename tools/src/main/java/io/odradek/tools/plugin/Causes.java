package io.odradek.tools.plugin;

import org.jspecify.annotations.Nullable;

/** Describes a plug-in's exceptions in one line. Their messages can contain a client's text, which must not forge a log line. */
final class Causes {
    private static final int LENGTH_MAX = 1000;
    private static final int DEPTH_MAX = 20;

    private Causes() {}

    /** The exception and its root cause. */
    static String of(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; depth < DEPTH_MAX; depth++) {
            @Nullable Throwable cause = root.getCause();
            if (cause == null) {
                break;
            }
            root = cause;
        }
        String text = failure.toString();
        return line(text.contains(root.toString()) ? text : text + ", caused by " + root);
    }

    static String line(String text) {
        String cut = text.length() > LENGTH_MAX ? text.substring(0, LENGTH_MAX) + "…" : text;
        return cut.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ");
    }
}
