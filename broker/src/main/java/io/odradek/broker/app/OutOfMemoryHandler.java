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
 * Hears that somebody in this process was refused memory or a thread, and says what to change.
 *
 * <p>What has lost an object halfway cannot be trusted to go on, so the process must end. But event
 * loops, gRPC and executors catch what their tasks throw and only log it, and the JVM's {@code
 * -XX:+ExitOnOutOfMemoryError} knows the heap alone. So it is the log that is listened to.
 */
final class OutOfMemoryHandler {
    private static final int MAX_CAUSE_DEPTH = 10;

    private OutOfMemoryHandler() {}

    /**
     * @param onOutOfMemory told the sentence for the operator, on the thread that logged; should not return
     */
    static void install(Consumer<String> onOutOfMemory) {
        LoggerContext context = LoggerContext.getContext(false);
        Filter filter = new Log4jFilter(onOutOfMemory);
        context.getConfiguration().getRootLogger().addFilter(filter);
        // A configuration that is read anew knows nothing of it.
        context.addPropertyChangeListener(_ -> {
            context.getConfiguration().getRootLogger().removeFilter(filter);
            context.getConfiguration().getRootLogger().addFilter(filter);
        });
        java.util.logging.Logger.getLogger("").addHandler(new JulHandler(onOutOfMemory));
        Logger log = LoggerFactory.getLogger(OutOfMemoryHandler.class);
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, e) -> log.error("The thread {} ended.", thread.getName(), e));
    }

    /** The log of everybody but gRPC. */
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

    /** The log of the JDK, and gRPC's. */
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

    /** What is lacking and which setting gives more of it; empty when it is something else. */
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
            remedy = "the system gives it no more threads: raise the limit of processes (ulimit -u,"
                    + " TasksMax of a systemd unit, --pids-limit of a container)";
        } else if (errorMessage.contains("direct")) {
            remedy =
                    "its %d MB of memory outside the heap are used up: raise -Xmx in KAFKA_HEAP_OPTS, or -XX:MaxDirectMemorySize in KAFKA_OPTS alone"
                            .formatted(SocketServer.directBytes() >> 20);
        } else if (errorMessage.contains("etaspace") || errorMessage.contains("class space")) {
            remedy = "its room for classes is used up: raise -XX:MaxMetaspaceSize in KAFKA_OPTS";
        } else {
            remedy = "its heap of %d MB is used up: raise -Xmx in KAFKA_HEAP_OPTS"
                    .formatted(Runtime.getRuntime().maxMemory() >> 20);
        }
        return "This node ends, for " + remedy + ". (" + errorMessage + ")";
    }
}
