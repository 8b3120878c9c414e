package io.odradek.broker.fetch;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * How many bytes may be on their way to a follower. Whatever is sent queues behind them, so the window holds what the
 * link carries in a round trip, and little more. Pure.
 *
 * <p>While the leader has a backlog, it asks for a receipt of each response. The window moves towards what would just
 * be on time. It at most doubles per round trip, and shrinks only once all receipts have been late for a while.
 */
final class TransitWindow {
    static final int MIN_BYTES = 64 << 10;

    /** The queueing delay that is accepted; on a long link, half of the round trip. */
    static final long QUEUE_NANOS = 20_000_000;

    /** A pause of either process makes some receipts late, too. */
    static final long LATE_NANOS = 100_000_000;

    /** More responses than a connection can have in flight. */
    private static final int MAX_TRACKED = 256;

    /** @param inTransit the bytes in transit when it was sent, including its own */
    private record Sent(long number, int bytes, long inTransit, long nanos, boolean receiptRequested) {}

    private final ArrayDeque<Sent> unreceived = new ArrayDeque<>();
    private boolean getsReceipts;
    private long responses;
    private long inTransit;
    private long limit = MIN_BYTES;
    private long lastReceiptRequest;
    private long received;
    private long lastSentBeforeShrink;
    private long roundTripNanos = Long.MAX_VALUE;
    private boolean late;
    private long lateSinceNanos;

    /** The size of a response, so that one can be sent while another arrives. */
    int responseBytes() {
        return getsReceipts ? (int) Math.min(limit / 2, Integer.MAX_VALUE) : Integer.MAX_VALUE;
    }

    /** It is full only while a receipt is due, which then makes room. */
    boolean isFull() {
        return inTransit >= limit && lastReceiptRequest > received;
    }

    /**
     * Counts a response, even an empty one. Returns whether it must ask for a receipt.
     *
     * @param hasBacklog whether records are left that did not fit
     */
    boolean onSent(int bytes, boolean hasBacklog, long nowNanos) {
        responses++;
        if (!getsReceipts || (bytes == 0 && responses > 1) || unreceived.size() == MAX_TRACKED) {
            return false;
        }
        inTransit += bytes;
        unreceived.add(new Sent(responses, bytes, inTransit, nowNanos, hasBacklog));
        lastReceiptRequest = hasBacklog ? responses : lastReceiptRequest;
        return hasBacklog;
    }

    /** @param count how many responses have arrived; -1 from a follower of an earlier release, which gets no limit */
    void onReceived(long count, long nowNanos) {
        getsReceipts = count >= 0;
        received = getsReceipts ? count : responses;
        for (@Nullable Sent sent = unreceived.peek();
                sent != null && sent.number <= received;
                sent = unreceived.peek()) {
            unreceived.remove();
            inTransit -= sent.bytes;
            roundTripNanos = Math.min(roundTripNanos, nowNanos - sent.nanos);
            if (sent.receiptRequested && sent.number > lastSentBeforeShrink) {
                resize(sent, nowNanos);
            }
        }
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
        } else if (nowNanos - lateSinceNanos >= LATE_NANOS) {
            if (limit == MIN_BYTES && sent.inTransit - sent.bytes < MIN_BYTES) {
                // Sending less cannot help: the route has become longer, or a broker is busy.
                roundTripNanos = elapsedNanos;
            }
            limit = Math.clamp(fitting, MIN_BYTES, limit);
            lastSentBeforeShrink = responses;
            late = false;
        }
    }
}
