package io.odradek.broker.app;

import io.odradek.broker.net.SocketServer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import org.apache.logging.log4j.core.Filter;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.filter.AbstractFilter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects an {@link OutOfMemoryError} anywhere in the process, including a failure to create a thread, and reports
 * which setting to raise.
 *
 * <p>After a failed allocation, state may be half-updated, so the process must exit. But event loops, gRPC and
 * executors catch their tasks' exceptions and only log them, and {@code -XX:+ExitOnOutOfMemoryError} covers only the
 * heap. This class therefore inspects logged exceptions.
 */
final class OutOfMemoryHandler {
    private static final int MAX_CAUSE_DEPTH = 10;

    private OutOfMemoryHandler() {}

    /**
     * @param onOutOfMemory receives the message for the operator, on the thread that logged the error; should not
     *     return
     */
    static void install(Consumer<String> onOutOfMemory) {
        LoggerContext context = LoggerContext.getContext(false);
        Filter filter = new Log4jFilter(onOutOfMemory);
        context.getConfiguration().getRootLogger().addFilter(filter);
        // Reloading the Log4j configuration drops the filter.
        context.addPropertyChangeListener(_ -> {
            context.getConfiguration().getRootLogger().removeFilter(filter);
            context.getConfiguration().getRootLogger().addFilter(filter);
        });
        java.util.logging.Logger.getLogger("").addHandler(new JulHandler(onOutOfMemory));
        Logger log = LoggerFactory.getLogger(OutOfMemoryHandler.class);
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, e) -> log.error("Thread {} died of an uncaught exception.", thread.getName(), e));
    }

    /** Inspects Log4j events, which come from everything except gRPC and the JDK. */
    private static final class Log4jFilter extends AbstractFilter {
        private final Consumer<String> onOutOfMemory;

        Log4jFilter(Consumer<String> onOutOfMemory) {
            this.onOutOfMemory = onOutOfMemory;
        }

        @Override
        public Result filter(LogEvent event) {
            describe(event.getThrown()).ifPresent(onOutOfMemory);
            return Result.NEUTRAL;
        }
    }

    /** Inspects java.util.logging records, which come from the JDK and gRPC. */
    private static final class JulHandler extends Handler {
        private final Consumer<String> onOutOfMemory;

        JulHandler(Consumer<String> onOutOfMemory) {
            this.onOutOfMemory = onOutOfMemory;
        }

        @Override
        public void publish(LogRecord event) {
            describe(event.getThrown()).ifPresent(onOutOfMemory);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    /** Names the exhausted resource and the setting that raises it; empty if the error is not an OutOfMemoryError. */
    static Optional<String> describe(@Nullable Throwable thrown) {
        Throwable cause = thrown;
        for (int i = 0; i < MAX_CAUSE_DEPTH && cause != null; i++) {
            if (cause instanceof OutOfMemoryError) {
                return Optional.of(describe(String.valueOf(cause.getMessage())));
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }

    private static String describe(String errorMessage) {
        String remedy;
        if (errorMessage.contains("native thread")) {
            remedy = "it cannot create more threads: raise the process limit (ulimit -u, TasksMax of a"
                    + " systemd unit, --pids-limit of a container)";
        } else if (errorMessage.contains("direct")) {
            remedy = ("its %d MB of direct memory are exhausted: raise -Xmx in KAFKA_HEAP_OPTS, or only"
                            + " -XX:MaxDirectMemorySize in KAFKA_OPTS")
                    .formatted(SocketServer.directBytes() >> 20);
        } else if (errorMessage.contains("etaspace") || errorMessage.contains("class space")) {
            remedy = "its metaspace is exhausted: raise -XX:MaxMetaspaceSize in KAFKA_OPTS";
        } else {
            remedy = "its heap of %d MB is exhausted: raise -Xmx in KAFKA_HEAP_OPTS"
                    .formatted(Runtime.getRuntime().maxMemory() >> 20);
        }
        return "This node is exiting because " + remedy + ". (" + errorMessage + ")";
    }
}
