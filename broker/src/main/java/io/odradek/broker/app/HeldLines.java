package io.odradek.broker.app;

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
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LocationAwareLogger;

/**
 * Loggers that hold their lines until there is a log, and pass all on from then on. Thread-safe: one lock guards what is
 * held, and nothing is written under it.
 */
final class HeldLines implements ILoggerFactory {
    static final int LINES_MAX = 10_000;

    /** Where a pattern asks who logged, that is whoever called this class. */
    private static final String CALLED = AbstractLogger.class.getName();

    private final Map<String, Early> early = new HashMap<>();
    private List<Line> held = new ArrayList<>();
    private long leftOut;
    private volatile @Nullable ILoggerFactory log;

    private record Line(
            String logger,
            Level level,
            String text,
            @Nullable Throwable thrown) {
        void writeTo(ILoggerFactory log) {
            writeTo(log.getLogger(logger));
        }

        void writeTo(Logger real) {
            if (real instanceof LocationAwareLogger aware) {
                aware.log(null, CALLED, level.toInt(), text, null, thrown);
            } else {
                real.atLevel(level).setCause(thrown).log(text);
            }
        }
    }

    @Override
    public Logger getLogger(String name) {
        @Nullable ILoggerFactory there = log;
        if (there != null) {
            return there.getLogger(name);
        }
        synchronized (this) {
            return early.computeIfAbsent(name, Early::new);
        }
    }

    /** Writes what was held, in its order, and before any later line. */
    void handTo(ILoggerFactory real) {
        for (List<Line> lines = takeOrEnd(real); !lines.isEmpty(); lines = takeOrEnd(real)) {
            lines.forEach(line -> line.writeTo(real));
        }
        // Operators can change the level of those loggers only that the log knows.
        names().forEach(real::getLogger);
    }

    private synchronized List<String> names() {
        return List.copyOf(early.keySet());
    }

    private synchronized List<Line> takeOrEnd(ILoggerFactory real) {
        List<Line> taken = held;
        held = new ArrayList<>();
        if (leftOut > 0) {
            taken.add(new Line(
                    HeldLines.class.getName(), Level.WARN, leftOut + " lines of the start were left out here.", null));
            leftOut = 0;
        }
        if (taken.isEmpty()) {
            log = real;
        }
        return taken;
    }

    private void say(Line line) {
        @Nullable ILoggerFactory there;
        synchronized (this) {
            there = log;
            if (there == null && held.size() < LINES_MAX) {
                held.add(line);
            } else if (there == null) {
                leftOut++;
            }
        }
        if (there != null) {
            line.writeTo(there);
        }
    }

    private final class Early extends LegacyAbstractLogger {
        private volatile @Nullable Logger real;

        Early(String name) {
            this.name = name;
        }

        private boolean says(Level level) {
            @Nullable Logger known = real;
            if (known == null) {
                @Nullable ILoggerFactory there = log;
                if (there == null) {
                    // Libraries that are asked for details take long to find them.
                    return level.toInt() >= Level.INFO.toInt() || name.startsWith("io.odradek");
                }
                known = there.getLogger(name);
                real = known;
            }
            return known.isEnabledForLevel(level);
        }

        @Override
        public boolean isTraceEnabled() {
            return says(Level.TRACE);
        }

        @Override
        public boolean isDebugEnabled() {
            return says(Level.DEBUG);
        }

        @Override
        public boolean isInfoEnabled() {
            return says(Level.INFO);
        }

        @Override
        public boolean isWarnEnabled() {
            return says(Level.WARN);
        }

        @Override
        public boolean isErrorEnabled() {
            return says(Level.ERROR);
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return CALLED;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable thrown) {
            var line = new Line(name, level, MessageFormatter.basicArrayFormat(pattern, arguments), thrown);
            @Nullable Logger known = real;
            if (known == null) {
                say(line);
            } else {
                line.writeTo(known);
            }
        }
    }
}
