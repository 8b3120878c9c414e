package io.odradek.testkit.node.log;

import io.odradek.common.runtime.LevelLogger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.MessageFormatter;

/** A logger that all clusters share. It writes to the {@link LogSource} of the calling thread. */
final class ClusterLogger extends LevelLogger {
    private static final long serialVersionUID = 1L;

    private final String shortName;

    ClusterLogger(String name) {
        this.name = name;
        this.shortName = name.startsWith("io.") ? name.substring(name.lastIndexOf('.') + 1) : name;
    }

    @Override
    protected boolean isEnabled(Level level) {
        @Nullable LogSource source = LogSource.current();
        return source != null && source.isEnabled(level);
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            @Nullable String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        @Nullable LogSource source = LogSource.current();
        if (source != null) {
            source.write(
                    level, shortName, String.valueOf(MessageFormatter.basicArrayFormat(pattern, arguments)), cause);
        }
    }
}
