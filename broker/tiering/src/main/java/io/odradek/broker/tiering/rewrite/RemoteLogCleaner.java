package io.odradek.broker.tiering.rewrite;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RemoteCleaner;
import io.odradek.broker.remote.TierListener;
import io.odradek.broker.remote.TierMode;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.tiering.RemoteLogAlignment;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.CompactionLimits;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.remote.rewrite.MergeRules;
import io.odradek.log.remote.rewrite.RemoteCleanPlanner;
import io.odradek.log.remote.rewrite.RemoteCleaning;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a partition's remote log while this replica leads. A compaction may stop after any commit; the next one, on
 * any leader, starts from the head's first dirty offset. Confined to the partition's event loop.
 */
final class RemoteLogCleaner implements RemoteCleaner, TierListener {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteLogCleaner.class);

    /** What a plan depends on, besides the time. */
    private record Inputs(long generation, long startOffset, long limit, CleanRules rules) {}

    /** A plan that found nothing to do. */
    private record Idle(Inputs inputs, long untilMs) {}

    /** @param metadataOffset a backup of it or a later image ends the hold */
    private record Hold(long offset, long metadataOffset, long sinceMs) {}

    private final PartitionTier tier;
    private final RewriteBackoff backoff;
    private final Runnable onChange;
    private final RewriteJob job = new RewriteJob();
    private final RemoteCleanPlanner planner = new RemoteCleanPlanner();
    private DeliveryRules delivery = DeliveryRules.IMMEDIATE;
    private @Nullable RewriteRun run;
    private @Nullable Idle idle;
    private @Nullable Hold hold;

    /** @param onChange has the broker's cleaner call {@link #evaluate} again */
    RemoteLogCleaner(PartitionTier tier, RewriteBackoff backoff, Runnable onChange) {
        this.tier = tier;
        this.backoff = backoff;
        this.onChange = onChange;
    }

    boolean isRunning() {
        return run != null;
    }

    @Override
    public CleanPlan.Decision evaluate() {
        @Nullable RemoteLogHead head = tier.head();
        @Nullable CleanRules rules = rules();
        if (head == null || rules == null) {
            return new CleanPlan.NotYet(CleanPlan.NEVER);
        }
        if (!delivery.equals(tier.log().config().delivery())) {
            // These topic configs are not among the tier's settings.
            delivery = tier.log().config().delivery();
            planner.retry();
            idle = null;
        }
        // A restarted leader needs it to recognize followers that have missed a tombstone.
        tier.log().allowRemovalBelow(tier.replica().cleanedByAll());
        long nowMs = tier.loop().wallClockMs();
        long from = Math.max(head.cleanedTo(), head.startOffset());
        boolean dirty = from < Math.min(head.endOffset(), limit())
                && (idle == null || nowMs >= idle.untilMs || !idle.inputs.equals(inputs(head, rules)));
        boolean released = from <= head.endOffset() && planner.isReleased(removableBelow(head));
        if (!dirty && !released) {
            // What a failed compaction has left may have been deleted since.
            tier.resolve(TieringProblem.Kind.COMPACTION_FAILED);
        }
        return (dirty || released)
                        && run == null
                        && RemoteLogAlignment.of(tier) == RemoteLogAlignment.ALIGNED
                        && !backoff.isWaiting()
                        && tier.services().isStoreWritable()
                        // What is compacted is read only from the bucket, so this gives up the local copies.
                        && tier.unverifiedReplicas().isEmpty()
                ? new CleanPlan.Clean(from, head.endOffset(), 0)
                : new CleanPlan.NotYet(nowMs);
    }

    /** Null unless this replica is to compact. */
    private @Nullable CleanRules rules() {
        @Nullable CleanRules rules = tier.settings().compaction();
        TierMode mode = tier.mode();
        return rules != null
                        && !tier.isClosed()
                        && tier.replica().isLeader()
                        && (mode == TierMode.TIERED || mode == TierMode.COPY_DISABLED)
                ? rules
                : null;
    }

    private Inputs inputs(RemoteLogHead head, CleanRules rules) {
        return new Inputs(head.generation(), head.startOffset(), limit(), rules);
    }

    /** Every replica has deleted its own copy below it, so none can bring back a value whose tombstone is removed. */
    private long removableBelow(RemoteLogHead head) {
        return Math.min(tier.replica().cleanedByAll(), head.cleanedTo());
    }

    @Override
    public void holdAt(long offset) {
        hold = new Hold(offset, tier.image().offset(), tier.loop().wallClockMs());
    }

    private long limit() {
        if (hold != null
                && (tier.image().tiering().isBackedUp(hold.metadataOffset)
                        || tier.loop().wallClockMs() - hold.sinceMs
                                > tier.services().settings().backupIntervalMs())) {
            hold = null;
        }
        return hold == null ? Long.MAX_VALUE : hold.offset;
    }

    @Override
    public void start(Limits limits, Runnable ended) {
        if (!(evaluate() instanceof CleanPlan.Clean)) {
            ended.run();
            return;
        }
        var started = new RewriteRun(tier, job, failure -> {
            run = null;
            failure.ifPresent(this::onFailure);
            ended.run();
        });
        run = started;
        new Pass(started, limits).plan();
    }

    private void onFailure(ObjectStoreException cause) {
        backoff.failed(cause);

        tier.report(TieringProblem.Kind.COMPACTION_FAILED, String.valueOf(cause.getMessage()));
    }

    @Override
    public void onHead() {
        onChange.run();
    }

    @Override
    public void onSettings() {
        // A run must not go on by rules that would now retain more.
        restart();
    }

    @Override
    public void onRoleChange() {
        hold = null;
        restart();
    }

    @Override
    public void onClosed() {
        if (run != null) {
            run.end();
        }
    }

    private void restart() {
        onClosed();
        planner.retry();
        idle = null;
        backoff.reset();
        if (rules() == null) {
            tier.resolve(TieringProblem.Kind.COMPACTION_FAILED);
        }
        onChange.run();
    }

    /** One compaction, with the settings and the head of its start. */
    private final class Pass {
        private final RewriteRun steps;
        private final Limits limits;
        private final RemoteLogHead head = Objects.requireNonNull(tier.head());
        private final CleanRules rules = Objects.requireNonNull(rules());
        private final Inputs inputs = inputs(head, rules);
        private final LogConfig config = tier.log().config();
        private final long nowMs = tier.loop().wallClockMs();
        private final long removableBelow = removableBelow(head);

        Pass(RewriteRun steps, Limits limits) {
            this.steps = steps;
            this.limits = limits;
        }

        void plan() {
            CleanRules delayed = config.delivery().applyTo(rules);
            // A retry sees a later head, whose end may be beyond a backup's cut.
            long limit = Math.min(inputs.limit, head.endOffset());
            steps.read(log -> planner.plan(log, head.cleanedTo(), limit, delayed, removableBelow, nowMs), decision -> {
                switch (decision) {
                    case CleanPlan.Clean plan -> begin(plan);
                    case CleanPlan.NotYet(long againAtMs) -> {
                        idle = new Idle(inputs, againAtMs);
                        succeeded();
                    }
                }
            });
        }

        private void begin(CleanPlan.Clean plan) {
            var bounds = new CompactionLimits(
                    head.startOffset(), plan.to(), removableBelow, config.delivery(), rules.lagMinMs(), nowMs);
            var merging = MergeRules.of(
                    tier.services().settings().objectBytes(),
                    config,
                    tier.settings().retention(),
                    true);
            steps.read(
                    log -> CompletableFuture.supplyAsync(
                            () -> new OffsetMap(limits.mapBytes(), limits.loadFactor(), plan.to() - plan.from()),
                            log.executor()),
                    map -> advance(new RemoteCleaning(
                            tier.services().store(),
                            plan,
                            map,
                            bounds,
                            tier.log().producerTail(),
                            rules.deleteRetentionMs(),
                            merging)));
        }

        private void advance(RemoteCleaning cleaning) {

            steps.read(cleaning::next, step -> {
                Runnable next = step.last()
                        ? () -> complete(cleaning)
                        : () -> steps.pause(limits.throttleNanos().applyAsLong(step.bytes()), () -> advance(cleaning));
                if (step.rewrite() != null || (step.last() && step.cleanedTo() > committedCleanedTo())) {
                    steps.commit(
                            step.rewrite(),
                            state -> state.advance(
                                    step.cleanedTo(), cleaning.to(), tier.loop().wallClockMs()),
                            next);
                } else {
                    next.run();
                }
            });
        }

        private long committedCleanedTo() {
            return Objects.requireNonNull(tier.head()).cleanedTo();
        }

        private void complete(RemoteCleaning cleaning) {
            planner.completed(cleaning);
            if (!cleaning.isStalled()) {
                LOG.info(
                        "Compacted the remote log of {}-{} to offset {}: removed {} records in {} ms.",
                        tier.topic(),
                        tier.key().partition(),
                        cleaning.to(),
                        cleaning.recordsRemoved(),
                        tier.loop().wallClockMs() - nowMs);
            }
            if (cleaning.unreadableBatches() > 0) {
                LOG.warn(
                        "Compaction skipped {} batches of {}-{} that cannot be decompressed.",
                        cleaning.unreadableBatches(),
                        tier.topic(),
                        tier.key().partition());
            }
            succeeded();
        }

        private void succeeded() {
            backoff.reset();
            tier.resolve(TieringProblem.Kind.COMPACTION_FAILED);
            steps.end();
        }
    }
}
