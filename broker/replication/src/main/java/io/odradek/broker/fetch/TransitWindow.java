package io.odradek.broker.fetch;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * How many bytes may be on their way to a follower. Whatever is sent queues behind them, so the window holds what the
 * link carries in a round trip, and little more. Pure.
 *
 * <p>While the leader has a backlog, it asks for a receipt of each response. The window moves towards what would just
 * be on time. It at most doubles per round trip, and shrinks only once all receipts have been late for a while.
 *
 * <p>Late receipts can also mean a longer route, and under a standing queue the two look the same. So a backlog pauses
 * periodically until its responses have arrived, and one small response then measures the round trip again. The periods
 * follow the broker's clock, so that all connections that may share a link empty its queue at the same time.
 */
final class TransitWindow {
    static final int MIN_BYTES = 64 << 10;

    /** Whatever their size: a batch that takes half a round trip to send keeps the link busy only with two others. */
    static final int MIN_RESPONSES = 3;

    /** The queueing delay that is accepted; on a long link, half of the round trip. */
    static final long QUEUE_NANOS = 40_000_000;

    /** A pause of either process makes some receipts late, too. */
    static final long LATE_NANOS = 100_000_000;

    static final long MEASUREMENT_PERIOD_NANOS = 5_000_000_000L;

    /** A smaller response does not count towards {@link #MIN_RESPONSES}. */
    private static final int LARGE_BYTES = MIN_BYTES / 4;

    /** More responses than a connection can have in flight. */
    private static final int MAX_TRACKED = 256;

    /** @param inTransit the bytes in transit when it was sent, including its own */
    private record Sent(long number, int bytes, long inTransit, long nanos, boolean receiptRequested) {}

    /** The measurement of the round trip. */
    private enum Measurement {
        NONE,
        /** Until the awaited response has arrived. */
        DRAINING,
        /** The next response that asks for a receipt is the probe. */
        READY,
        /** The awaited response is the probe. */
        PROBING
    }

    private final ArrayDeque<Sent> unreceived = new ArrayDeque<>();
    private long responses;
    private long inTransit;
    private int largeInTransit;
    private long limit = MIN_BYTES;
    private long lastReceiptRequest;
    private long received;
    private long lastSentBeforeShrink;
    private long roundTripNanos = Long.MAX_VALUE;
    private boolean late;
    private long lateSinceNanos;
    private long fittingWhileLate;
    private Measurement measurement = Measurement.NONE;
    private long awaited;

    /** The size of a response, so that one can be sent while another arrives. */
    int responseBytes() {
        long bytes = (measurement == Measurement.READY ? MIN_BYTES : limit) / 2;
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    /** It is full only while a receipt is due, which then makes room. */
    boolean isFull() {
        return awaited > received
                || (inTransit >= limit && largeInTransit >= MIN_RESPONSES && lastReceiptRequest > received);
    }

    /**
     * Counts a response, even an empty one. Returns whether it must ask for a receipt.
     *
     * @param hasBacklog whether records are left that did not fit
     */
    boolean onSent(int bytes, boolean hasBacklog, long nowNanos) {
        responses++;
        if ((bytes == 0 && responses > 1) || unreceived.size() == MAX_TRACKED) {
            return false;
        }
        inTransit += bytes;
        largeInTransit += bytes >= LARGE_BYTES ? 1 : 0;
        if (hasBacklog && measurement == Measurement.READY) {
            measurement = Measurement.PROBING;
            awaited = responses;
        }
        unreceived.add(new Sent(responses, bytes, inTransit, nowNanos, hasBacklog));
        lastReceiptRequest = hasBacklog ? responses : lastReceiptRequest;
        return hasBacklog;
    }

    /** @param count how many responses have arrived; negative if the request does not say, which counts as all */
    void onReceived(long count, long nowNanos) {
        received = count >= 0 ? count : responses;
        for (@Nullable Sent sent = unreceived.peek();
                sent != null && sent.number <= received;
                sent = unreceived.peek()) {
            unreceived.remove();
            inTransit -= sent.bytes;
            largeInTransit -= sent.bytes >= LARGE_BYTES ? 1 : 0;
            measure(sent, nowNanos);
            roundTripNanos = Math.min(roundTripNanos, nowNanos - sent.nanos);
            if (sent.receiptRequested && sent.number > lastSentBeforeShrink) {
                resize(sent, nowNanos);
            }
        }
    }

    private void measure(Sent sent, long nowNanos) {
        if (measurement == Measurement.NONE && sent.receiptRequested && period(sent.nanos) != period(nowNanos)) {
            measurement = Measurement.DRAINING;
            awaited = lastReceiptRequest;
        }
        if (measurement == Measurement.DRAINING && sent.number == awaited) {
            measurement = Measurement.READY;
        } else if (measurement == Measurement.PROBING && sent.number == awaited) {
            measurement = Measurement.NONE;
            roundTripNanos = nowNanos - sent.nanos;
        }
    }

    private static long period(long nanos) {
        return Math.floorDiv(nanos, MEASUREMENT_PERIOD_NANOS);
    }

    private void resize(Sent sent, long nowNanos) {
        long elapsedNanos = nowNanos - sent.nanos;
        long onTimeNanos = roundTripNanos + Math.max(QUEUE_NANOS, roundTripNanos / 2);
        // What would just have been on time. A window that is hardly used says little about the link.
        long fitting = (long) (sent.inTransit * Math.min(4, (double) onTimeNanos / Math.max(1, elapsedNanos)));
        if (elapsedNanos <= onTimeNanos) {
            late = false;
            limit = Math.clamp(fitting, limit, limit + sent.bytes);
        } else if (!late) {
            late = true;
            lateSinceNanos = nowNanos;
            fittingWhileLate = fitting;
        } else {
            fittingWhileLate = Math.max(fittingWhileLate, fitting);
            if (nowNanos - lateSinceNanos >= LATE_NANOS) {
                limit = Math.clamp(fittingWhileLate, MIN_BYTES, limit);
                lastSentBeforeShrink = responses;
                late = false;
            }
        }
    }
}
