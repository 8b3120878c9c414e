package io.odradek.broker.schemas.runtime;

import io.odradek.common.runtime.LevelLogger;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.MessageFormatter;

/** Passes on only a library's warnings and errors, at a limited rate and as one short line each. Thread-safe. */
final class CappedLogger extends LevelLogger {
    private static final int LINE_CHARS_MAX = 500;

    private final Logger target;
    private final Limiter limiter;
    private final boolean showsArguments;

    /** Admits 10 lines a minute, for all loggers of a library. */
    static final class Limiter {
        private static final int LINES_PER_WINDOW = 10;
        private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

        private final LongSupplier clock;
        private long windowStart;
        private int admitted;
        private long suppressed;

        Limiter(LongSupplier clock) {
            this.clock = clock;
            this.windowStart = clock.getAsLong();
        }

        /** Returns -1 if the line is suppressed, and otherwise how many were suppressed since the last one. */
        synchronized long admit() {
            long now = clock.getAsLong();
            if (now - windowStart >= WINDOW_NANOS) {
                windowStart = now;
                admitted = 0;
            }
            if (admitted == LINES_PER_WINDOW) {
                suppressed++;
                return -1;
            }
            admitted++;
            long before = suppressed;
            suppressed = 0;
            return before;
        }
    }

    /** @param showsArguments if false, a line has only its pattern and the class of its exception */
    CappedLogger(Logger target, Limiter limiter, boolean showsArguments) {
        this.name = target.getName();
        this.target = target;
        this.limiter = limiter;
        this.showsArguments = showsArguments;
    }

    @Override
    protected boolean isEnabled(Level level) {
        return level.toInt() >= Level.WARN.toInt() && target.isEnabledForLevel(level);
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            @Nullable String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        long suppressed = limiter.admit();
        if (suppressed < 0) {
            return;
        }
        String text = showsArguments ? MessageFormatter.basicArrayFormat(pattern, arguments) : pattern;
        if (cause != null) {
            text += ": " + (showsArguments ? cause.toString() : cause.getClass().getName());
        }
        String line = String.valueOf(text);
        if (line.length() > LINE_CHARS_MAX) {
            line = line.substring(0, LINE_CHARS_MAX) + "...";
        }
        line = line.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ")
                + (suppressed == 0 ? "" : " (" + suppressed + " earlier lines of this library were suppressed)");
        if (level == Level.ERROR) {
            target.error("{}", line);
        } else {
            target.warn("{}", line);
        }
    }
}
