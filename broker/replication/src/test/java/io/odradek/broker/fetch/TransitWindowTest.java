package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends an endless backlog over a link with a bandwidth and a round trip. */
final class TransitWindowTest {
    private static final long MS = 1_000_000;
    private static final long SECOND = 1_000 * MS;

    private final TransitWindow window = new TransitWindow();
    private final ArrayDeque<Long> receipts = new ArrayDeque<>();
    private long nowNanos;
    private long linkFreeNanos;
    private long received;

    /** @param utilization the share of the bandwidth that was used */
    private record Outcome(double utilization, long maxQueueNanos) {}

    /** The first response of a session lists the offsets. */
    private void open(long roundTripNanos) {
        window.onReceived(0, nowNanos);
        assertFalse(window.onSent(0, false, nowNanos));
        receipts.add(roundTripNanos);
        receive();
    }

    private void receive() {
        nowNanos = Math.max(nowNanos, receipts.remove());
        window.onReceived(++received, nowNanos);
    }

    private Outcome run(long nanos, long bytesPerSecond, long roundTripNanos) {
        long startNanos = nowNanos;
        long bytes = 0;
        long maxQueueNanos = 0;
        while (nowNanos - startNanos < nanos) {
            while (!window.isFull()) {
                int size = Math.min(window.responseBytes(), 10 << 20);
                linkFreeNanos = Math.max(linkFreeNanos, nowNanos) + size * SECOND / bytesPerSecond;
                receipts.add(linkFreeNanos + roundTripNanos);
                assertTrue(window.onSent(size, true, nowNanos));
                bytes += size;
            }
            maxQueueNanos = Math.max(maxQueueNanos, linkFreeNanos - nowNanos);
            receive();
        }
        return new Outcome(bytes / (bytesPerSecond * (nowNanos - startNanos) / 1e9), maxQueueNanos);
    }

    /** Each starts with the window that another link has left. */
    @ParameterizedTest
    @CsvSource({
        "1000000, 1, 1000000, 1, 200",
        "125000000, 1, 125000000, 1, 60",
        "125000000, 40, 125000000, 40, 100",
        "1250000000, 1, 1000000, 1, 200",
        "1000000, 1, 125000000, 1, 150",
        "125000000, 1, 125000000, 100, 200"
    })
    void theLinkIsUsedFullyAndItsQueueStaysShort(
            long earlierRate, long earlierRoundTripMs, long rate, long roundTripMs, long maxQueueMs) {
        open(earlierRoundTripMs * MS);
        run(10 * SECOND, earlierRate, earlierRoundTripMs * MS);
        run(150 * SECOND, rate, roundTripMs * MS);

        Outcome outcome = run(20 * SECOND, rate, roundTripMs * MS);
        assertTrue(outcome.utilization > 0.9, outcome::toString);
        assertTrue(outcome.maxQueueNanos < maxQueueMs * MS, outcome::toString);
    }

    @Test
    void aPauseDoesNotShrinkTheWindow() {
        open(MS);
        run(SECOND, 125_000_000, MS);
        int before = window.responseBytes();
        nowNanos += SECOND;
        while (!receipts.isEmpty()) {
            receive();
        }
        assertTrue(window.responseBytes() >= before / 2, () -> window.responseBytes() + " after " + before);
    }

    @Test
    void responsesWithoutABacklogNeedNoReceipt() {
        open(MS);
        assertFalse(window.onSent(10 * TransitWindow.MIN_BYTES, false, nowNanos));
        assertFalse(window.isFull());
    }

    @Test
    void aFollowerOfAnEarlierReleaseHasNoLimit() {
        window.onReceived(-1, 0);
        assertFalse(window.onSent(10 << 20, true, 0));
        assertFalse(window.isFull());
        assertEquals(Integer.MAX_VALUE, window.responseBytes());
    }
}
