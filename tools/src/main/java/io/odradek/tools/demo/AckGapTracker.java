package io.odradek.tools.demo;

/**
 * The longest time that somebody waited for an answer: from one answer, or from the moment they
 * began to wait when nothing was due before, to the next. Thread-safe by its monitor.
 */
final class AckGapTracker {

    private long waitingSince;
    private long inFlight;
    private long acknowledged;
    private long longest;

    /** Something was asked for. */
    synchronized void onSend(long nowNanos) {
        if (inFlight == 0) {
            waitingSince = nowNanos;
        }
        inFlight++;
    }

    /** One of the things asked for has come. */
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
