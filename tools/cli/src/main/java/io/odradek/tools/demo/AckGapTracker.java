package io.odradek.tools.demo;

/**
 * Tracks the longest time that the demo's producer waited for an acknowledgement: since the previous acknowledgement,
 * or since a send if nothing was in flight before. Thread-safe: synchronized.
 */
final class AckGapTracker {

    private long waitingSince;
    private long inFlight;
    private long acknowledged;
    private long longest;

    /** Records that a record was sent. */
    synchronized void onSend(long nowNanos) {
        if (inFlight == 0) {
            waitingSince = nowNanos;
        }
        inFlight++;
    }

    /** Records that an in-flight record was acknowledged. */
    synchronized void onAck(long nowNanos) {
        longest = Math.max(longest, nowNanos - waitingSince);
        waitingSince = nowNanos;
        inFlight--;
        acknowledged++;
    }

    synchronized long acks() {
        return acknowledged;
    }

    synchronized long longestNanos() {
        return longest;
    }
}
