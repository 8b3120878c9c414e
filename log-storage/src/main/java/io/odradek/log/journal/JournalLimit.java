package io.odradek.log.journal;

/**
 * Decides from measurements how much a log may flush through the {@link Journal}. The journal saves operations, but its bytes
 * are written twice, and which of the two a device runs out of cannot be known in advance. So while the device is busy, the
 * other limit is tried now and then, and the one that makes more bytes durable per busy second stays. Thread-safe.
 */
public final class JournalLimit {
    /** Below this, what a file system writes for an fsync outweighs the second copy. */
    static final int LOW_BYTES = 24 << 10;

    static final int HIGH_BYTES = JournalEntry.LENGTH_MAX;

    /** A period lasts until it has both, so that it includes the segment fsyncs that its journal entries cause. */
    static final long PERIOD_NANOS = 500_000_000;

    static final long PERIOD_BYTES = 8 << 20;

    /** The periods between trials double up to the maximum while their result stays the same. */
    private static final int PAUSE_PERIODS_MIN = 8;

    private static final int PAUSE_PERIODS_MAX = 128;

    /** A trial that loses by this factor is followed by the longest pause. */
    private static final double CLEAR_LOSS = 1.3;

    private static final double SATURATED = 0.9;

    /** A device that is less busy has time for the second copy. */
    private static final double RELAXED = 0.3;

    /** The journal has the lower latency and CPU time, so the low limit has to be this much better. */
    private static final double MARGIN = 1.15;

    private enum Phase {
        STEADY,
        /** The period after a change still has the write-back of the other limit. */
        SETTLING,
        TRIAL
    }

    private volatile int bytes = HIGH_BYTES;
    private Phase phase = Phase.STEADY;
    private double rateBeforeTrial;
    private int pause;
    private int nextPause = PAUSE_PERIODS_MIN;

    private long periodBytes;

    /** Of the flushes between the two limits. */
    private long affectedBytes;

    private long busyNanos;
    private long idleNanos;
    private long lastEndNanos;
    private boolean started;

    JournalLimit() {}

    /** A log with more than this to flush should fsync its segment. */
    public int bytes() {
        return bytes;
    }

    /** The part of one log's flush that {@link #onFlushed} counts as affected. */
    public static int affected(int flushedBytes) {
        return flushedBytes > LOW_BYTES && flushedBytes <= HIGH_BYTES ? flushedBytes : 0;
    }

    /** Reports a journal write or a segment fsync when it has ended. They may overlap. */
    public synchronized void onFlushed(long flushedBytes, long affected, long startNanos, long endNanos) {
        if (!started) {
            started = true;
            lastEndNanos = startNanos;
        }
        idleNanos += Math.max(0, startNanos - lastEndNanos);
        busyNanos += Math.max(0, endNanos - Math.max(startNanos, lastEndNanos));
        lastEndNanos = Math.max(lastEndNanos, endNanos);
        periodBytes += flushedBytes;
        affectedBytes += affected;
        if (periodBytes >= PERIOD_BYTES && busyNanos + idleNanos >= PERIOD_NANOS) {
            endPeriod();
            periodBytes = 0;
            affectedBytes = 0;
            busyNanos = 0;
            idleNanos = 0;
        }
    }

    private void endPeriod() {
        double rate = (double) periodBytes / Math.max(1, busyNanos);
        switch (phase) {
            case STEADY -> {
                pause = Math.max(0, pause - 1);
                if (busyShare() < RELAXED) {
                    bytes = HIGH_BYTES;
                    pause = Math.min(pause, PAUSE_PERIODS_MIN);
                } else if (pause == 0 && isWorthATrial()) {
                    rateBeforeTrial = rate;
                    change();
                    phase = Phase.SETTLING;
                }
            }
            case SETTLING -> phase = Phase.TRIAL;
            case TRIAL -> endTrial(rate);
        }
    }

    private double busyShare() {
        return (double) busyNanos / (busyNanos + idleNanos);
    }

    private boolean isWorthATrial() {
        return affectedBytes >= periodBytes / 4 && (bytes == LOW_BYTES || busyShare() >= SATURATED);
    }

    private void endTrial(double rate) {
        double gain = rate / rateBeforeTrial * (bytes == LOW_BYTES ? 1 / MARGIN : MARGIN);
        if (gain > 1) {
            nextPause = PAUSE_PERIODS_MIN;
        } else {
            change();
            nextPause = gain < 1 / CLEAR_LOSS ? PAUSE_PERIODS_MAX : Math.min(2 * nextPause, PAUSE_PERIODS_MAX);
        }
        pause = nextPause;
        phase = Phase.STEADY;
    }

    private void change() {
        bytes = bytes == LOW_BYTES ? HIGH_BYTES : LOW_BYTES;
    }
}
