package io.odradek.broker.logging;

import java.util.List;
import java.util.Set;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.Marker;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.config.Property;
import org.apache.logging.log4j.core.impl.DefaultLogEventFactory;
import org.apache.logging.log4j.core.impl.LocationAwareLogEventFactory;
import org.apache.logging.log4j.core.impl.LogEventFactory;
import org.apache.logging.log4j.message.Message;
import org.apache.logging.log4j.message.SimpleMessage;
import org.jspecify.annotations.Nullable;

/**
 * Escapes line breaks and control characters in every message and exception that the node logs, so that a client's text
 * cannot forge a line. Log4j creates all its events here, before any appender or layout sees them, so this also covers
 * libraries, plug-ins and a user's own configuration. Log4j instantiates this class by name. Thread-safe.
 */
public final class OneLineLogEventFactory implements LogEventFactory, LocationAwareLogEventFactory {
    /** The system property that names Log4j's event factory. It is read once, when Log4j starts. */
    public static final String PROPERTY = "log4j2.logEventFactory";

    static final int MESSAGE_CHARS_MAX = 16_384;

    /** Their messages are stack traces, which contain no text of a client. */
    private static final Set<String> MULTI_LINE_LOGGERS =
            Set.of("io.odradek.broker.net.EventLoopWatchdog", "io.netty.util.ResourceLeakDetector");

    private final DefaultLogEventFactory events = new DefaultLogEventFactory();

    @Override
    public LogEvent createEvent(
            String logger,
            @Nullable Marker marker,
            String caller,
            Level level,
            @Nullable Message message,
            @Nullable List<Property> properties,
            @Nullable Throwable thrown) {
        return createEvent(logger, marker, caller, null, level, message, properties, thrown);
    }

    @Override
    public LogEvent createEvent(
            String logger,
            @Nullable Marker marker,
            String caller,
            @Nullable StackTraceElement location,
            Level level,
            @Nullable Message message,
            @Nullable List<Property> properties,
            @Nullable Throwable thrown) {
        String text = message == null ? "" : String.valueOf(message.getFormattedMessage());
        Message safe = new SimpleMessage(
                MULTI_LINE_LOGGERS.contains(logger) ? text : LogText.oneLine(text, MESSAGE_CHARS_MAX));
        return events.createEvent(
                logger,
                marker,
                caller,
                location,
                level,
                safe,
                properties,
                thrown == null ? null : EscapedThrowable.of(thrown));
    }
}
