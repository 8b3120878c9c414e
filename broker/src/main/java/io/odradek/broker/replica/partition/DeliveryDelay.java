package io.odradek.broker.replica.partition;

import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.TimestampedOffset;
import io.odradek.log.shard.Shard;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * {@code delivery.delay.ms} of one replica: up to where its records are old enough for consumers. Looks into the log
 * only when somebody waits and a record has come due or was added. Confined to its shard.
 */
final class DeliveryDelay {
    /** Records that come due one after another are let go in steps of so long. */
    private static final long STEP_MS = 10;

    private static final long AGAIN_MS = 500;

    private final PartitionAccess partition;
    private final ShardTools shard;
    private final Runnable used;
    private final Runnable due;
    private long delayMs;

    /** What is below it is due, and committed. */
    private long visible;

    /** Set while the batch at {@link #visible} is known to be too young. */
    private Shard.@Nullable Timer timer;

    /** Null in the many replicas without a delay. */
    private @Nullable Impatience reader;

    private boolean bringing;

    /**
     * @param used told before the log is read
     * @param due told when more may be read
     */
    DeliveryDelay(PartitionAccess partition, ShardTools shard, Runnable used, Runnable due) {
        this.partition = partition;
        this.shard = shard;
        this.used = used;
        this.due = due;
    }

    /** Returns whether the delay changed. */
    boolean set(long newDelayMs) {
        if (newDelayMs == delayMs) {
            return false;
        }
        delayMs = newDelayMs;
        close();
        due.run();
        return true;
    }

    /** Up to where a consumer may read that otherwise might up to {@code limit}, which is committed. */
    long within(long limit) {
        if (delayMs == 0) {
            return limit;
        }
        if (visible > partition.replica().highWatermark()) { // An unclean election has cut the log.
            close();
            visible = 0;
        }
        if (timer == null && !bringing && visible < limit) {
            look();
        }
        return Math.min(limit, visible);
    }

    private void look() {
        long committed = partition.replica().highWatermark();
        long dueIfBefore = shard.wallClockMs() - delayMs;
        used.run();
        if (reader == null) {
            reader = new Impatience();
        }
        try {
            Optional<TimestampedOffset> young =
                    reader.look(() -> partition.log().firstAppendedAfter(dueIfBefore, visible));
            if (young.isEmpty() || young.get().offset() >= committed) {
                visible = committed;
            } else {
                visible = young.get().offset();
                long ageMs = shard.wallClockMs() - young.get().timestamp();
                // The wall clock may be set meanwhile.
                lookAgainIn(Math.min(delayMs - Math.max(0, ageMs), TimeUnit.MINUTES.toMillis(1)));
            }
        } catch (ColdRead cold) {
            bringing = true;
            shard.disk().bring(cold, () -> {
                bringing = false;
                due.run();
            });
        } catch (LogException e) {
            shard.disk().logFailed(partition, e);
            lookAgainIn(AGAIN_MS);
        }
    }

    private void lookAgainIn(long ms) {
        timer = shard.loop()
                .schedule(
                        () -> {
                            timer = null;
                            due.run();
                        },
                        TimeUnit.MILLISECONDS.toNanos(Math.max(STEP_MS, ms)));
    }

    void close() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
