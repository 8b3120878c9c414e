package io.odradek.broker.authorizer;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Limits the audit lines about denials, because a client without any permission can name ever new resources. Each client
 * has its own limit, so that it cannot hide the denials of others. Thread-safe: one lock guards the counts.
 */
final class DenialLineLimiter {
    static final int LINES_PER_CLIENT = 1_000;
    static final int LINES_MAX = 10_000;
    static final long WINDOW_NANOS = 60_000_000_000L;

    private static final String OTHER_CLIENTS = "other clients";

    private final BiConsumer<String, Long> suppressed;
    private final Map<String, Long> denials = new HashMap<>();
    private long windowStartNanos;
    private int lines;
    private long unattributed;

    /** @param suppressed receives each client's number of suppressed lines, at the first denial after their minute */
    DenialLineLimiter(BiConsumer<String, Long> suppressed) {
        this.suppressed = suppressed;
    }

    synchronized boolean allows(String client, long nowNanos) {
        if (lines == 0 || nowNanos - windowStartNanos >= WINDOW_NANOS) {
            startWindow(nowNanos);
        }
        if (lines >= LINES_MAX) {
            unattributed++;
            return false;
        }
        if (denials.merge(client, 1L, Long::sum) > LINES_PER_CLIENT) {
            return false;
        }
        lines++;
        return true;
    }

    private void startWindow(long nowNanos) {
        denials.forEach((client, count) -> {
            if (count > LINES_PER_CLIENT) {
                suppressed.accept(client, count - LINES_PER_CLIENT);
            }
        });
        if (unattributed > 0) {
            suppressed.accept(OTHER_CLIENTS, unattributed);
        }
        denials.clear();
        lines = 0;
        unattributed = 0;
        windowStartNanos = nowNanos;
    }
}
