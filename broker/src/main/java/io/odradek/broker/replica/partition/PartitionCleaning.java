package io.odradek.broker.replica.partition;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
import io.odradek.log.partition.Cleaning;
import io.odradek.log.partition.CleaningStep;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts one partition's log, on every replica by itself: step after step on I/O threads, with a
 * rest between them where the rate is bounded. Confined to its shard.
 */
final class PartitionCleaning {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionCleaning.class);

    private final PartitionAccess partition;
    private final Shard shard;
    private final ShardDisk disk;
    private final Runnable rolled;
    private final Runnable compacted;
    private @Nullable CleanRules rules;
    private @Nullable Cleaning cleaning;
    private @Nullable Runnable whenEnded;
    private @Nullable Runnable whenStopped;
    private boolean stepping;
    private boolean failed;
    private boolean stopped;
    private boolean paused;
    private long startedAt;

    /** Intrusive, of {@link ShardCleaning}: whether it is on its list, and when to look again. */
    boolean listed;

    long lookAtMs;

    /**
     * @param rolled told when the active segment was closed, which is to be flushed
     * @param compacted told when the log has less in it
     */
    PartitionCleaning(PartitionAccess partition, Shard shard, ShardDisk disk, Runnable rolled, Runnable compacted) {
        this.partition = partition;
        this.shard = shard;
        this.disk = disk;
        this.rolled = rolled;
        this.compacted = compacted;
    }

    /** What the topic says now; null when it is not to be compacted. */
    void rules(@Nullable CleanRules changed) {
        rules = changed;
        failed = false;
        lookAtMs = 0;
        if (changed == null && cleaning != null) {
            cleaning.cancel();
        }
    }

    boolean isEnabled() {
        return rules != null;
    }

    /** No segment is exchanged while it is paused. */
    void pause(boolean whether) {
        paused = whether;
        if (paused && cleaning != null) {
            cleaning.cancel();
        }
    }

    boolean isWanted() {
        return rules != null && !failed && !stopped;
    }

    boolean hasFailed() {
        return failed;
    }

    boolean isRunning() {
        return whenEnded != null;
    }

    /** Whether it is worth the work. Where only the disk can tell, it may be, after all others: {@link #start} finds out. */
    CleanPlan.Decision look() {
        try {
            return decide(new Impatience());
        } catch (ColdRead cold) {
            disk.bringInTurn(cold, () -> {});
            return new CleanPlan.Clean(0, 0, 0);
        }
    }

    private CleanPlan.Decision decide(Impatience reader) throws ColdRead {
        CleanRules wanted = rules;
        if (wanted == null || failed || stopped || paused) {
            return new CleanPlan.NotYet(CleanPlan.NEVER);
        }
        partition.log().allowRemovalBelow(partition.replica().cleanedByAll());
        int segments = partition.log().segmentCount();
        try {
            return reader.look(() ->
                    partition.log().planCleaning(wanted, partition.replica().highWatermark(), shard.wallClockMs()));
        } catch (LogException e) {
            disk.logFailed(partition, e);
            return new CleanPlan.NotYet(CleanPlan.NEVER);
        } finally {
            if (partition.log().segmentCount() != segments) {
                rolled.run();
            }
        }
    }

    /** Compacts, if it is still worth it; {@code ended} is told on the shard. */
    void start(CleanerSettings settings, Runnable ended) {
        if (isRunning()) {
            ended.run();
            return;
        }
        whenEnded = ended;
        startedAt = shard.nanoTime();
        ifWorthIt(new Impatience(), (plan, _) -> {
            stepping = true;
            disk.run(
                    () -> new OffsetMap(settings.mapBytes(), settings.loadFactor(), plan.to() - plan.from()),
                    map -> begin(settings, map));
        });
    }

    private void begin(CleanerSettings settings, OffsetMap map) {
        stepping = false;
        ifWorthIt(new Impatience(), (plan, wanted) -> {
            cleaning = partition.log().beginCleaning(plan, wanted, map, shard.wallClockMs());
            advance(settings, new Impatience());
        });
    }

    /** Ends otherwise. */
    private void ifWorthIt(Impatience reader, BiConsumer<CleanPlan.Clean, CleanRules> then) {
        try {
            if (decide(reader) instanceof CleanPlan.Clean plan && rules != null) {
                then.accept(plan, rules);
            } else {
                ended();
            }
        } catch (ColdRead cold) {
            bring(cold, () -> ifWorthIt(reader, then));
        }
    }

    private void bring(ColdRead cold, Runnable again) {
        stepping = true;
        disk.bring(cold, () -> {
            stepping = false;
            again.run();
        });
    }

    private void advance(CleanerSettings settings, Impatience reader) {
        Cleaning running = cleaning;
        if (stopped || running == null) {
            ended();
            return;
        }
        try {
            @Nullable CleaningStep step = reader.<@Nullable CleaningStep, LogException>look(running::next);
            if (step == null) {
                report(running);
                ended();
                return;
            }
            stepping = true;
            disk.run(
                    () -> {
                        step.run();
                        return step;
                    },
                    done -> stepped(settings, running, done));
        } catch (ColdRead cold) {
            bring(cold, () -> advance(settings, reader));
        } catch (LogException e) {
            disk.logFailed(partition, e);
            ended();
        }
    }

    private void stepped(CleanerSettings settings, Cleaning running, CleaningStep step) {
        stepping = false;
        try {
            running.done(step);
        } catch (LogException e) {
            disk.logFailed(partition, e);
            ended();
            return;
        }
        long rest = settings.restNanos(step.bytes());
        if (rest > 0 && !stopped) {
            var _ = shard.schedule(() -> rested(settings, running), rest);
        } else {
            advance(settings, new Impatience());
        }
    }

    private void rested(CleanerSettings settings, Cleaning running) {
        if (running == cleaning) {
            advance(settings, new Impatience());
        }
    }

    private void report(Cleaning over) {
        switch (over.state()) {
            case DONE -> {
                LOG.info(
                        "Compacted {}-{} to offset {}: {} records went, in {} ms.",
                        partition.topic(),
                        partition.key().partition(),
                        over.cleanedTo(),
                        over.recordsRemoved(),
                        (shard.nanoTime() - startedAt) / 1_000_000);
                if (over.unreadableBatches() > 0) {
                    LOG.warn(
                            "{} batches of {}-{} cannot be unpacked; compaction leaves them alone.",
                            over.unreadableBatches(),
                            partition.topic(),
                            partition.key().partition());
                }
                compacted.run();
            }
            case FAILED -> {
                Exception cause = over.failure();
                boolean passes = cause instanceof IOException e && passes(e);
                failed = !passes;
                LOG.warn(
                        "Partition {}-{} is not compacted {}: {}. Reading and writing go on.",
                        partition.topic(),
                        partition.key().partition(),
                        passes
                                ? "for want of space, which is tried again"
                                : "any more, until the broker restarts or its topic's configuration" + " changes",
                        String.valueOf(cause));
            }
            case VOID, RUNNING -> {}
        }
    }

    private static boolean passes(IOException cause) {
        return LogException.categoryOf(cause) == LogException.Category.FULL;
    }

    private void ended() {
        if (cleaning != null) {
            cleaning.abandon();
            cleaning = null;
        }
        Runnable ended = whenEnded;
        whenEnded = null;
        if (ended != null) {
            ended.run();
        }
        Runnable next = whenStopped;
        whenStopped = null;
        if (next != null) {
            next.run();
        }
    }

    /** For good. What an I/O thread is doing goes on for a moment. */
    void stopSoon() {
        stopped = true;
        if (cleaning != null) {
            cleaning.cancel();
        }
    }

    /** {@code then} runs once no I/O thread is at work here. */
    void stop(Runnable then) {
        stopSoon();
        if (stepping) {
            whenStopped = then;
        } else {
            ended();
            then.run();
        }
    }
}
