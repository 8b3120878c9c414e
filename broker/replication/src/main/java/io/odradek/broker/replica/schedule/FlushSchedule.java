package io.odradek.broker.replica.schedule;

import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Enforces {@code flush.messages} and {@code flush.ms} for one replica under the page-cache policy. Confined to its
 * event loop.
 */
public final class FlushSchedule implements IdleReplicaSweeper.Part {
    /** A longer interval has no effect, because every log is checkpointed once a minute. */
    private static final long INTERVAL_MAX_MS = 3_600_000;

    private final PartitionLog log;
    private final Shard shard;
    private final Runnable flush;
    private long messages = Long.MAX_VALUE;
    private long intervalMs = Long.MAX_VALUE;
    private Shard.@Nullable Timer timer;

    public FlushSchedule(PartitionLog log, Shard shard, Runnable flush) {
        this.log = log;
        this.shard = shard;
        this.flush = flush;
    }

    public void configure(long newMessages, long newIntervalMs) {
        if (newIntervalMs != intervalMs) {
            cancel();
        }
        messages = newMessages;
        intervalMs = newIntervalMs;
    }

    /** How far the replica may acknowledge: only written records, of which fewer than {@code flush.messages} are unflushed. */
    public long acknowledgeable() {
        return hasTooManyUnflushed() ? flushed() : log.writtenOffset();
    }

    private boolean hasTooManyUnflushed() {
        return log.logEndOffset() - flushed() >= messages;
    }

    private long flushed() {
        return Math.max(log.flushedOffset(), log.logStartOffset());
    }

    /** Call it after an append. Returns whether to flush now; otherwise the timer runs, if there is an interval. */
    public boolean appended() {
        if (intervalMs == 0 || hasTooManyUnflushed()) {
            return true;
        }
        if (timer == null && intervalMs <= INTERVAL_MAX_MS) {
            timer = shard.schedule(
                    () -> {
                        timer = null;
                        flush.run();
                    },
                    TimeUnit.MILLISECONDS.toNanos(intervalMs));
        }
        return false;
    }

    public void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /** Whether neither config is in effect. */
    @Override
    public boolean isIdle() {
        return timer == null && !isInEffect(messages, intervalMs);
    }

    public static boolean isInEffect(long messages, long intervalMs) {
        return messages != Long.MAX_VALUE || intervalMs <= INTERVAL_MAX_MS;
    }
}
