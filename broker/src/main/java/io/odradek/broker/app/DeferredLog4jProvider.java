package io.odradek.broker.app;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Log4j, set up after the node's ports are open: it would take a third of the time until then. SLF4J makes one of these, by
 * its name. Thread-safe.
 */
public final class DeferredLog4jProvider implements SLF4JServiceProvider {
    private static final String PROVIDER = "slf4j.provider";

    /** A start that takes longer has something to tell. */
    private static final long MAX_DELAY_MS = 1_000;

    private static final BufferingLoggerFactory BUFFER = new BufferingLoggerFactory();
    private static final CompletableFuture<Void> INIT_REQUESTED = new CompletableFuture<>();
    private static volatile CompletableFuture<Void> initialized = CompletableFuture.completedFuture(null);

    /**
     * Comes before anybody asks for a logger. Where a provider is named, as it is with a configuration that somebody
     * brought, the log is set up at once.
     *
     * @param prepare runs before the first line is written
     */
    static void install(Runnable prepare) {
        if (System.getProperty(PROVIDER) != null) {
            prepare.run();
            return;
        }
        System.setProperty(PROVIDER, DeferredLog4jProvider.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN");
        initialized = INIT_REQUESTED.completeOnTimeout(null, MAX_DELAY_MS, TimeUnit.MILLISECONDS)
                .thenRunAsync(
                        () -> setUp(prepare),
                        task -> Thread.ofPlatform()
                                .name("odradek-log")
                                .daemon(true)
                                .start(task));
    }

    private static void setUp(Runnable prepare) {
        var log4j = new org.apache.logging.slf4j.SLF4JServiceProvider();
        log4j.initialize();
        prepare.run();
        BUFFER.switchTo(log4j.getLoggerFactory());
    }

    /** Returns when Log4j is there, and has all lines so far. */
    static void await() {
        INIT_REQUESTED.complete(null);
        initialized.join();
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return BUFFER;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return new BasicMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {}
}
