package io.odradek.broker.app;

import java.util.Arrays;
import java.util.Optional;

/**
 * Tells a shutdown hook why it runs. The JVM has no API for that, but the thread that began the shutdown waits for the
 * hooks, so its stack shows it.
 */
final class ShutdownCause {
    private ShutdownCause() {}

    static boolean isSignal() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().startsWith("java.lang.Terminator"));
    }

    static String exitCaller() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(stack -> exitCaller(stack).stream())
                .findFirst()
                .orElse("an unknown thread");
    }

    private static Optional<String> exitCaller(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .dropWhile(frame -> !frame.getClassName().equals("java.lang.Shutdown"))
                .filter(frame -> !frame.getClassName().startsWith("java."))
                .findFirst()
                .map(StackTraceElement::toString);
    }
}
