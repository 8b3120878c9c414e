package io.odradek.broker.schemas.runtime;

import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * SLF4J's {@code LoggerFactory} as the classes of {@link SchemaClassLoader} see it. Clients can make those libraries log at
 * will, and their debug lines contain credentials and records, so the caps apply whatever the log configuration says.
 */
public class LibraryLoggers {
    private static final CappedLogger.Limiter JETTY = new CappedLogger.Limiter(System::nanoTime);
    private static final CappedLogger.Limiter KAFKA = new CappedLogger.Limiter(System::nanoTime);

    protected LibraryLoggers() {}

    public static Logger getLogger(Class<?> type) {
        return getLogger(type.getName());
    }

    public static Logger getLogger(String name) {
        if (name.startsWith("org.eclipse.jetty")) {
            // The arguments of its warnings quote requests.
            return new CappedLogger(LoggerFactory.getLogger(name), JETTY, false);
        }
        if (name.startsWith("org.apache.kafka")) {
            return new CappedLogger(LoggerFactory.getLogger(name), KAFKA, true);
        }
        if (name.startsWith("org.apache.avro") || name.startsWith("com.networknt") || name.startsWith("com.ethlo")) {
            // They comment on clients' schemas and payloads. Their errors also reach the client, as exceptions.
            return NOPLogger.NOP_LOGGER;
        }
        return LoggerFactory.getLogger(name);
    }

    public static ILoggerFactory getILoggerFactory() {
        return LibraryLoggers::getLogger;
    }
}
