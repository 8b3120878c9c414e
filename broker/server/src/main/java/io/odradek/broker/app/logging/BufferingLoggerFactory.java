package io.odradek.broker.app.logging;

import io.odradek.common.runtime.LevelLogger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LocationAwareLogger;

/**
 * A logger factory that buffers log lines until the logging backend is initialized, and delegates to it from then on.
 * Thread-safe: one lock guards the buffer, and nothing is written while it is held.
 */
final class BufferingLoggerFactory implements ILoggerFactory {
    static final int MAX_BUFFERED_LINES = 10_000;

    /** For layouts that print the caller's location: the caller is the frame that called this class. */
    private static final String CALLER_BOUNDARY = AbstractLogger.class.getName();

    private final Map<String, EarlyLogger> earlyLoggers = new HashMap<>();
    private List<Line> buffered = new ArrayList<>();
    private long dropped;
    private volatile @Nullable ILoggerFactory target;

    private record Line(
            String logger,
            Level level,
            String text,
            @Nullable Throwable thrown) {
        void writeTo(ILoggerFactory target) {
            writeTo(target.getLogger(logger));
        }

        void writeTo(Logger real) {
            if (real instanceof LocationAwareLogger aware) {
                aware.log(null, CALLER_BOUNDARY, level.toInt(), text, null, thrown);
            } else {
                real.atLevel(level).setCause(thrown).log(text);
            }
        }
    }

    @Override
    public Logger getLogger(String name) {
        @Nullable ILoggerFactory current = target;
        if (current != null) {
            return current.getLogger(name);
        }
        synchronized (this) {
            return earlyLoggers.computeIfAbsent(name, EarlyLogger::new);
        }
    }

    /** Writes the buffered lines in order, before any later line. */
    void switchTo(ILoggerFactory real) {
        for (List<Line> lines = drainOrSwitch(real); !lines.isEmpty(); lines = drainOrSwitch(real)) {
            lines.forEach(line -> line.writeTo(real));
        }
        // Operators can change the level only of loggers that the backend knows.
        names().forEach(real::getLogger);
    }

    private synchronized List<String> names() {
        return List.copyOf(earlyLoggers.keySet());
    }

    private synchronized List<Line> drainOrSwitch(ILoggerFactory real) {
        List<Line> taken = buffered;
        buffered = new ArrayList<>();
        if (dropped > 0) {
            taken.add(new Line(
                    BufferingLoggerFactory.class.getName(),
                    Level.WARN,
                    dropped + " startup log lines were dropped.",
                    null));
            dropped = 0;
        }
        if (taken.isEmpty()) {
            target = real;
        }
        return taken;
    }

    private void emit(Line line) {
        @Nullable ILoggerFactory current;
        synchronized (this) {
            current = target;
            if (current == null && buffered.size() < MAX_BUFFERED_LINES) {
                buffered.add(line);
            } else if (current == null) {
                dropped++;
            }
        }
        if (current != null) {
            line.writeTo(current);
        }
    }

    private final class EarlyLogger extends LevelLogger {
        private volatile @Nullable Logger real;

        EarlyLogger(String name) {
            this.name = name;
        }

        @Override
        protected boolean isEnabled(Level level) {
            @Nullable Logger delegate = real;
            if (delegate == null) {
                @Nullable ILoggerFactory current = target;
                if (current == null) {
                    // Debug logging in libraries is expensive and would slow down startup.
                    return level.toInt() >= Level.INFO.toInt() || name.startsWith("io.odradek");
                }
                delegate = current.getLogger(name);
                real = delegate;
            }
            return delegate.isEnabledForLevel(level);
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return CALLER_BOUNDARY;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable thrown) {
            var line = new Line(name, level, MessageFormatter.basicArrayFormat(pattern, arguments), thrown);
            @Nullable Logger delegate = real;
            if (delegate == null) {
                emit(line);
            } else {
                line.writeTo(delegate);
            }
        }
    }
}
