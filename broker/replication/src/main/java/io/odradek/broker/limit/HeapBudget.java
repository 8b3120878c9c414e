package io.odradek.broker.limit;

import io.odradek.broker.net.RateLimitedLogger;
import io.odradek.config.LimitKeys;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * A broker's heap budget for one kind of client-created state. Thread-safe by an atomic counter. Checking and charging
 * are separate steps, so each event loop can exceed the limit by one request.
 */
public final class HeapBudget {
    /** A budget counts as exhausted while less than this fraction of it, or one request's worth, is free for new state. */
    private static final double MARGIN = 0.02;

    private static final long REQUEST_BYTES = 8_192;

    private final RateLimitedLogger warnings = new RateLimitedLogger(LoggerFactory.getLogger(HeapBudget.class));
    private final AtomicLong used = new AtomicLong();
    private final String setting;
    private final long limitBytes;
    private volatile boolean hasRefused;

    /** A budget that rejects new state. */
    public record Exhaustion(String setting, long usedBytes, long limitBytes) {}

    public HeapBudget(String setting, long limitBytes) {
        this.setting = setting;
        this.limitBytes = limitBytes;
    }

    public static HeapBudget of(LimitKeys.Limit limit, Map<String, String> given, long heapBytes) {
        return new HeapBudget(limit.key().name(), limit.in(given, heapBytes));
    }

    public long limitBytes() {
        return limitBytes;
    }

    public long usedBytes() {
        return used.get();
    }

    /** What is left for allocations of this kind; negative if more is in use. */
    public long freeBytes(AllocationKind kind) {
        return (long) ((double) limitBytes * kind.fraction()) - used.get();
    }

    /** Negative {@code bytes} release memory. */
    public void charge(long bytes) {
        used.addAndGet(bytes);
    }

    public boolean allows(AllocationKind kind, long bytes) {
        return allows(kind, bytes, 1);
    }

    /** @param share the fraction of the limit that is available */
    boolean allows(AllocationKind kind, long bytes, double share) {
        return (double) (used.get() + bytes) <= (double) limitBytes * share * kind.fraction();
    }

    /** Logs a rate-limited warning that {@code what} was refused, and returns it for the client. */
    public String refuse(String what) {
        hasRefused = true;
        String message =
                "Refused %s: it does not fit into this broker's share of %s=%d (%d bytes in use). Delete unused state or let it expire, or raise -Xmx or that setting."
                        .formatted(what, setting, limitBytes, used.get());
        warnings.log("{}", message);
        return message;
    }

    /** Present if a request was refused, and hardly any memory has been freed since. */
    public Optional<Exhaustion> exhaustion() {
        return exhaustion(1);
    }

    Optional<Exhaustion> exhaustion(double share) {
        return hasRefused
                        && !allows(
                                AllocationKind.NEW,
                                Math.max(REQUEST_BYTES, (long) (limitBytes * share * MARGIN)),
                                share)
                ? Optional.of(new Exhaustion(setting, used.get(), limitBytes))
                : Optional.empty();
    }
}
