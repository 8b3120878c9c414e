package io.odradek.broker.replica.partition;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RemoteCleaner;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.Cleaning;
import io.odradek.log.partition.CleaningStep;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts one replica's log, independently of the other replicas. The work runs in steps on I/O threads, with pauses
 * between them if the rate is limited. Confined to its event loop.
 *
 * <p>The local log of a tiered partition is not compacted, because that could remove a tombstone whose earlier values
 * are still in the bucket. Its {@link RemoteCleaner} runs instead.
 */
final class PartitionCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionCleaner.class);

    private final PartitionAccess partition;
    private final Shard shard;
    private final ShardIoScheduler disk;
    private final Runnable onRolled;
    private final Runnable onCompacted;
    private @Nullable CleanRules rules;
    private @Nullable Cleaning cleaning;
    private @Nullable Runnable whenEnded;
    private @Nullable Runnable whenStopped;
    private boolean stepping;
    private boolean failed;
    private boolean stopped;
    private boolean paused;
    private long startedAt;

    /** Owned by {@link ShardCompactionCandidates}: whether it is on its list, and when to evaluate it again. */
    boolean listed;

    long nextCheckMs;

    /**
     * @param onRolled called when the active segment was rolled and must be flushed
     * @param onCompacted called after a completed compaction
     */
    PartitionCleaner(
            PartitionAccess partition, Shard shard, ShardIoScheduler disk, Runnable onRolled, Runnable onCompacted) {
        this.partition = partition;
        this.shard = shard;
        this.disk = disk;
        this.onRolled = onRolled;
        this.onCompacted = onCompacted;
    }

    /** Sets the topic's compaction rules; null if it is not compacted. */
    void rules(@Nullable CleanRules changed) {
        rules = changed;
        failed = false;
        nextCheckMs = 0;
        if (changed == null && cleaning != null) {
            cleaning.cancel();
        }
    }

    boolean isEnabled() {
        return rules != null;
    }

    PartitionLog log() {
        return partition.log();
    }

    /** No segment is swapped while it is paused. */
    void pause(boolean value) {
        paused = value;
        if (paused && cleaning != null) {
            cleaning.cancel();
        }
    }

    /** The partition became tiered or untiered. No segment is swapped after this call if it is tiered. */
    void onTierChange() {
        if (partition.tier() != null && cleaning != null) {
            cleaning.cancel();
        }
    }

    /**
     * Below this offset the replica has no value that a tombstone deletes, and would get none by a recall from the
     * bucket.
     */
    long cleanedTo() {
        @Nullable PartitionTier tier = partition.tier();
        @Nullable RemoteLogHead head = tier == null ? null : tier.head();
        long local = partition.log().cleanedTo();
        return head == null ? local : Math.min(local, head.cleanedTo());
    }

    private @Nullable RemoteCleaner remote() {
        @Nullable PartitionTier tier = partition.tier();
        return tier == null || rules == null || stopped ? null : tier.part(RemoteCleaner.class);
    }

    boolean isEligible() {
        return rules != null && !failed && !stopped;
    }

    boolean hasFailed() {
        return failed;
    }

    boolean isRunning() {
        return whenEnded != null;
    }

    /**
     * Decides whether the log needs compaction. If that takes a disk read, it is reported as a candidate of the lowest
     * priority, and {@link #start} decides.
     */
    CleanPlan.Decision evaluate() {
        @Nullable RemoteCleaner remote = remote();
        if (remote != null) {
            return remote.evaluate();
        }
        try {
            return decide(new NonBlockingReader());
        } catch (PageCacheMissException miss) {
            disk.prefetchSerially(miss, () -> {});
            return new CleanPlan.Clean(0, 0, 0);
        }
    }

    private CleanPlan.Decision decide(NonBlockingReader reader) throws PageCacheMissException {
        CleanRules currentRules = rules;
        if (currentRules == null || failed || stopped || paused || partition.tier() != null) {
            return new CleanPlan.NotYet(CleanPlan.NEVER);
        }
        partition.log().allowRemovalBelow(partition.replica().cleanedByAll());
        int segments = partition.log().segmentCount();
        try {
            return reader.tryRead(() -> partition
                    .log()
                    .planCleaning(
                            currentRules,
                            Math.min(partition.replica().highWatermark(), partition.settledOffset()),
                            shard.wallClockMs()));
        } catch (LogException e) {
            disk.logFailed(partition, e);
            return new CleanPlan.NotYet(CleanPlan.NEVER);
        } finally {
            if (partition.log().segmentCount() != segments) {
                onRolled.run();
            }
        }
    }

    /** Compacts the log if it still needs it; {@code ended} is called on the event loop. */
    void start(CleanerSettings settings, Runnable ended) {
        if (isRunning()) {
            ended.run();
            return;
        }
        @Nullable RemoteCleaner remote = remote();
        if (remote != null) {
            remote.start(
                    new RemoteCleaner.Limits(settings.mapBytes(), settings.loadFactor(), settings::throttleNanos),
                    ended);
            return;
        }
        whenEnded = ended;
        startedAt = shard.nanoTime();
        ifCleanable(new NonBlockingReader(), (plan, _) -> {
            stepping = true;
            disk.run(
                    partition.log().directory(),
                    () -> new OffsetMap(settings.mapBytes(), settings.loadFactor(), plan.to() - plan.from()),
                    map -> begin(settings, map));
        });
    }

    private void begin(CleanerSettings settings, OffsetMap map) {
        stepping = false;
        ifCleanable(new NonBlockingReader(), (plan, currentRules) -> {
            cleaning = partition.log().beginCleaning(plan, currentRules, map, shard.wallClockMs());
            advance(settings, new NonBlockingReader());
        });
    }

    /** Otherwise finishes the run. */
    private void ifCleanable(NonBlockingReader reader, BiConsumer<CleanPlan.Clean, CleanRules> callback) {
        try {
            if (decide(reader) instanceof CleanPlan.Clean plan && rules != null) {
                callback.accept(plan, rules);
            } else {
                finish();
            }
        } catch (PageCacheMissException miss) {
            prefetch(miss, () -> ifCleanable(reader, callback));
        }
    }

    private void prefetch(PageCacheMissException miss, Runnable retry) {
        stepping = true;
        disk.prefetch(miss, () -> {
            stepping = false;
            retry.run();
        });
    }

    private void advance(CleanerSettings settings, NonBlockingReader reader) {
        Cleaning running = cleaning;
        if (stopped || running == null) {
            finish();
            return;
        }
        try {
            @Nullable CleaningStep step = reader.<@Nullable CleaningStep, LogException>tryRead(running::next);
            if (step == null) {
                report(running);
                finish();
                return;
            }
            stepping = true;
            disk.run(
                    partition.log().directory(),
                    () -> {
                        step.run();
                        return step;
                    },
                    done -> onStepDone(settings, running, done));
        } catch (PageCacheMissException miss) {
            prefetch(miss, () -> advance(settings, reader));
        } catch (LogException e) {
            disk.logFailed(partition, e);
            finish();
        }
    }

    private void onStepDone(CleanerSettings settings, Cleaning running, CleaningStep step) {
        stepping = false;
        try {
            running.done(step);
        } catch (LogException e) {
            disk.logFailed(partition, e);
            finish();
            return;
        }
        long throttleNanos = settings.throttleNanos(step.bytes());
        if (throttleNanos > 0 && !stopped) {
            var _ = shard.schedule(() -> resumeAfterThrottle(settings, running), throttleNanos);
        } else {
            advance(settings, new NonBlockingReader());
        }
    }

    private void resumeAfterThrottle(CleanerSettings settings, Cleaning running) {
        if (running == cleaning) {
            advance(settings, new NonBlockingReader());
        }
    }

    private void report(Cleaning finished) {
        switch (finished.state()) {
            case DONE -> {
                LOG.info(
                        "Compacted {}-{} to offset {}: removed {} records in {} ms.",
                        partition.topic(),
                        partition.key().partition(),
                        finished.cleanedTo(),
                        finished.recordsRemoved(),
                        (shard.nanoTime() - startedAt) / 1_000_000);
                if (finished.unreadableBatches() > 0) {
                    LOG.warn(
                            "Compaction skipped {} batches of {}-{} that cannot be decompressed.",
                            finished.unreadableBatches(),
                            partition.topic(),
                            partition.key().partition());
                }
                onCompacted.run();
            }
            case FAILED -> {
                Exception cause = finished.failure();
                boolean transientFailure = cause instanceof IOException e && LogException.isTransient(e);
                failed = !transientFailure;
                LOG.warn(
                        "Failed to compact {}-{}; {}. Cause: {}. Reads and writes are not affected.",
                        partition.topic(),
                        partition.key().partition(),
                        transientFailure
                                ? "retrying later"
                                : "its compaction is disabled until the broker restarts or the topic's configuration"
                                        + " changes",
                        String.valueOf(cause));
            }
            case VOID, RUNNING -> {}
        }
    }

    private void finish() {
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

    /** Stops permanently. A step that is running on an I/O thread may continue briefly. */
    void requestStop() {
        stopped = true;
        if (cleaning != null) {
            cleaning.cancel();
        }
    }

    /** {@code callback} runs once no I/O thread is working on this log. */
    void stop(Runnable callback) {
        requestStop();
        if (stepping) {
            whenStopped = callback;
        } else {
            finish();
            callback.run();
        }
    }
}
