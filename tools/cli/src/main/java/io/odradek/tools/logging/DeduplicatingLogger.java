package io.odradek.tools.logging;

import io.odradek.common.runtime.LevelLogger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.MessageFormatter;

/** A logger that drops the messages that {@link RepeatFilter} reports as repeats. */
final class DeduplicatingLogger extends LevelLogger {
    private static final long serialVersionUID = 1;

    private final transient Logger delegate;
    private final transient RepeatFilter filter;

    DeduplicatingLogger(Logger delegate, RepeatFilter filter) {
        this.name = delegate.getName();
        this.delegate = delegate;
        this.filter = filter;
    }

    @Override
    protected boolean isEnabled(Level level) {
        return delegate.isEnabledForLevel(level);
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        String message = String.valueOf(MessageFormatter.basicArrayFormat(pattern, arguments));
        filter.filter(message, System.nanoTime())
                .ifPresent(text -> delegate.atLevel(level).setCause(thrown).log(text));
    }
}
