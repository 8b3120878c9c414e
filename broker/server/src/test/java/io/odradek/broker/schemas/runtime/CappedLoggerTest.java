package io.odradek.broker.schemas.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.SubstituteLogger;

final class CappedLoggerTest {
    private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
    private final AtomicLong nanos = new AtomicLong();

    private Logger capped(boolean showsArguments) {
        var target = new EventRecordingLogger(new SubstituteLogger("library", events, false), events);
        return new CappedLogger(target, new CappedLogger.Limiter(nanos::get), showsArguments);
    }

    private List<Object> lines() {
        return events.stream().map(event -> event.getArgumentArray()[0]).toList();
    }

    @Test
    void onlyWarningsAndErrorsPassAsOneShortLine() {
        Logger log = capped(true);
        log.trace("record");
        log.debug("header");
        log.info("config");
        log.warn("topic {}", "a\nb");
        log.error("x".repeat(600));
        assertEquals(List.of("topic a b", "x".repeat(500) + "..."), lines());
    }

    @Test
    void argumentsAndExceptionMessagesCanBeWithheld() {
        capped(false).warn("bad request {}", "Authorization: secret", new IOException("secret"));
        assertEquals(List.of("bad request {}: java.io.IOException"), lines());
    }

    @Test
    void aFloodIsCountedInsteadOfLogged() {
        Logger log = capped(true);
        for (int i = 0; i < 1000; i++) {
            log.warn("again");
        }
        assertEquals(10, events.size());
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        log.warn("later");
        assertEquals("later (990 earlier lines of this library were suppressed)", lines().getLast());
    }

    @Test
    void theLibrariesGetTheseLoggersFromSlf4j() throws Exception {
        try (var loader = new SchemaClassLoader(List.of())) {
            var getLogger = loader.loadClass("org.slf4j.LoggerFactory").getMethod("getLogger", String.class);
            assertInstanceOf(CappedLogger.class, getLogger.invoke(null, "org.eclipse.jetty.http.HttpParser"));
            assertInstanceOf(CappedLogger.class, getLogger.invoke(null, "org.apache.kafka.clients.NetworkClient"));
            assertSame(NOPLogger.NOP_LOGGER, getLogger.invoke(null, "org.apache.avro.Schema"));
        }
    }
}
