package io.odradek.broker.app.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.LogRecord;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Configurator;
import org.apache.logging.log4j.core.config.Property;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class JulLogBridgeTest {
    private static final String LOGGER = "io.grpc.internal.ManagedChannelImpl";

    private final List<String> lines = new ArrayList<>();
    private final LoggerContext context = LoggerContext.getContext(false);
    private final AbstractAppender appender = new AbstractAppender("test", null, null, true, Property.EMPTY_ARRAY) {
        @Override
        public void append(LogEvent event) {
            lines.add(event.getLevel() + " " + event.getMessage().getFormattedMessage());
            assertEquals(null, event.getThrown());
        }
    };
    private long now;
    private final JulLogBridge log = new JulLogBridge(() -> now);

    @BeforeEach
    void listen() {
        appender.start();
        context.getRootLogger().addAppender(appender);
        Configurator.setLevel("io.grpc", Level.WARN);
    }

    @AfterEach
    void stop() {
        context.getRootLogger().removeAppender(appender);
    }

    private void publish(java.util.logging.Level level, String message) {
        LogRecord record = new LogRecord(level, message);
        record.setLoggerName(LOGGER);
        record.setThrown(new IllegalStateException("no", new UnknownHostException("n3")));
        log.publish(record);
    }

    @Test
    void repeatedWarningsAreRateLimited() {
        for (int i = 0; i < 1000; i++) {
            publish(java.util.logging.Level.WARNING, "[Channel<" + i + ">] Failed\nat length");
            publish(java.util.logging.Level.INFO, "not that important");
        }
        String line = "WARN [Channel<%d>] Failed (java.net.UnknownHostException: n3)%s";
        assertEquals(List.of(line.formatted(0, "")), lines);
        now += 600_000_000_000L;
        publish(java.util.logging.Level.WARNING, "[Channel<7>] Failed");
        assertEquals(line.formatted(7, "; 999 similar messages were suppressed"), lines.getLast());
    }

    @Test
    void aMessageThatTooManyOthersHaveDisplacedIsLoggedOnceMore() {
        for (int i = 0; i <= 200; i++) {
            publish(java.util.logging.Level.WARNING, "Failed" + "!".repeat(i));
        }
        publish(java.util.logging.Level.WARNING, "Failed");
        publish(java.util.logging.Level.WARNING, "Failed");
        assertEquals(202, lines.size());
    }
}
