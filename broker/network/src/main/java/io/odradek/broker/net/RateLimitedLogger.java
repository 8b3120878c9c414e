package io.odradek.broker.net;

import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;

/** Logs at most one warning per second, and reports how many were suppressed. Thread-safe. */
public final class RateLimitedLogger {
    private static final long INTERVAL_NANOS = 1_000_000_000;

    private final Logger log;
    private final AtomicLong nextNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong suppressed = new AtomicLong();

    public RateLimitedLogger(Logger log) {
        this.log = log;
    }

    public void log(String format, Object... arguments) {
        long now = System.nanoTime();
        long next = nextNanos.get();
        if (now - next < 0 || !nextNanos.compareAndSet(next, now + INTERVAL_NANOS)) {
            suppressed.incrementAndGet();
            return;
        }
        log.warn(format, arguments);
        long suppressedCount = suppressed.getAndSet(0);
        if (suppressedCount > 0) {
            log.warn("Suppressed {} similar warnings before the previous one", suppressedCount);
        }
    }
}
