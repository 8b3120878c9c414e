package io.odradek.broker.replica;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RecallProgress;
import io.odradek.broker.remote.RemoteFloor;
import io.odradek.broker.remote.TierListener;
import io.odradek.broker.remote.TierMode;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends tiered storage for an event loop's replicas whose topics have switched it off. Each replica recalls its records,
 * one replica at a time, unless they are to be deleted. The leader then has the head removed. Confined to its event loop.
 */
final class TierRemovals {
    private static final long CHECK_MS_MAX = 1_000;

    private final ShardContext context;
    private final SuspendableReplicas replicas;
    private final LogStore store;
    private final SequencedSet<Removal> waiting = new LinkedHashSet<>();
    private boolean busy;

    TierRemovals(ShardContext context, SuspendableReplicas replicas, LogStore store) {
        this.context = context;
        this.replicas = replicas;
        this.store = store;
    }

    /** Attaches this class's part to a new tier. */
    void attach(HostedPartition hosted, PartitionTier tier) {
        AssignedPartition assigned = Objects.requireNonNull(replicas.get(hosted.key()));
        tier.attach(new Removal(assigned, hosted, tier, assigned.recalled && tier.mode() == TierMode.RECALLING));
        assigned.recalled = false;
    }

    private void startNext() {
        while (!busy && !waiting.isEmpty()) {
            waiting.removeFirst().beginRecall();
        }
    }

    /** One replica's state. It has a timer only while tiering is being switched off. */
    private final class Removal implements TierListener, RecallProgress {
        private final AssignedPartition assigned;
        private final HostedPartition hosted;
        private final PartitionTier tier;
        private final PartitionLog log;

        /** Whether the log was built from the bucket, and nothing has been uploaded or compacted since. */
        private boolean rebuilt;

        private @Nullable LogRecall recall;
        private Shard.@Nullable Timer timer;

        Removal(AssignedPartition assigned, HostedPartition hosted, PartitionTier tier, boolean rebuilt) {
            this.assigned = assigned;
            this.hosted = hosted;
            this.tier = tier;
            this.log = hosted.log();
            this.rebuilt = rebuilt;
        }

        @Override
        public long recalledOffset() {
            return recall == null ? -1 : recall.copiedTo();
        }

        @Override
        public long reportedStart() {
            @Nullable RemoteLogHead head = tier.head();
            long durable = hosted.durableStart();
            return head != null && durable < head.startOffset() ? durable : completeFrom();
        }

        /**
         * The offset from which the local log can replace the remote log.
         * Where the bucket is compacted, all replicas must take its version. A follower could otherwise copy a record
         * from one leader and miss its tombstone at the next.
         */
        private long completeFrom() {
            @Nullable RemoteLogHead head = tier.head();
            return Math.max(tier.localIntactStart(), head == null || rebuilt ? 0 : head.cleanedTo());
        }

        private boolean isComplete(RemoteLogHead head) {
            return completeFrom() <= head.startOffset();
        }

        @Override
        public void onHead() {
            onChange();
        }

        @Override
        public void onSettings() {
            onChange();
        }

        @Override
        public void onRoleChange() {
            onChange();
        }

        private void onChange() {
            @Nullable RemoteLogHead head = tier.head();
            if (head == null) {
                return;
            }
            TierMode mode = tier.mode();
            if (mode != TierMode.RECALLING) {
                rebuilt = false;
                assigned.recallFailures = 0;
                stopRecall();
                tier.resolve(TieringProblem.Kind.RECALL_FAILED);
            }
            updateMarker(head);
            if (!tier.settings().enabled() && timer == null) {
                timer = context.loop().schedule(this::check, 0);
            }
        }

        private void updateMarker(RemoteLogHead head) {
            if (!tier.settings().enabled()) {
                OutdatedLogGuard.mark(context, hosted, tier.mode() == TierMode.RECALLING && !isComplete(head));
            } else if (!head.manifest().isEmpty()) {
                OutdatedLogGuard.mark(context, hosted, true);
            }
        }

        @Override
        public void onClosed() {
            stopRecall();
            if (timer != null) {
                timer.cancel();
            }
        }

        private void stopRecall() {
            waiting.remove(this);
            if (recall != null) {
                recall.cancel();
            }
        }

        private void check() {
            timer = null;
            @Nullable RemoteLogHead head = tier.head();
            if (head == null || tier.isClosed() || tier.settings().enabled()) {
                return;
            }
            long intervalMs = Math.min(CHECK_MS_MAX, tier.services().settings().taskIntervalMs());
            timer = context.loop().schedule(this::check, TimeUnit.MILLISECONDS.toNanos(intervalMs));
            updateMarker(head);
            if (tier.mode() == TierMode.REMOVING) {
                removeHead(head);
            } else if (head.isRecovered()) {
                stopRecall();
            } else if (isComplete(head)) {
                stopRecall();
                awaitFollowers(head);
            } else if (log.logStartOffset() > head.nextUploadOffset()) {
                tier.report(
                        TieringProblem.Kind.RECALL_FAILED,
                        "Offsets %d to %d are neither in the bucket nor on this replica"
                                .formatted(head.nextUploadOffset(), log.logStartOffset() - 1));
            } else if (recall == null && canRecall(head)) {
                waiting.add(this);
                startNext();
            }
        }

        private void awaitFollowers(RemoteLogHead head) {
            List<Integer> incomplete = hosted.replica().followersLacking(head.startOffset(), head.nextUploadOffset());
            List<Integer> down = incomplete.stream().filter(this::isDown).toList();
            if (down.isEmpty()) {
                tier.resolve(TieringProblem.Kind.RECALL_FAILED);
            } else {
                tier.report(
                        TieringProblem.Kind.RECALL_FAILED,
                        "The remote log is kept until brokers %s have copied it; start them, or reassign the partition"
                                .formatted(down));
            }
            if (incomplete.isEmpty()) {
                removeHead(head);
            }
        }

        private boolean isDown(int brokerId) {
            @Nullable BrokerImage broker = tier.image().brokers().get(brokerId);
            return broker == null || broker.fenced();
        }

        /** Afterwards the leader's local start is the log start, so it must not be lower, even after a crash or a failover. */
        private void removeHead(RemoteLogHead head) {
            if (hosted.replica().isLeader()
                    && Math.min(hosted.durableStart(), hosted.replica().lowWatermark()) >= head.startOffset()) {
                tier.removeHead();
            }
        }

        /** The local log must continue the remote log with committed records, and be in a state to be swapped. */
        private boolean canRecall(RemoteLogHead head) {
            return (assigned.recallFailures == 0 || context.now() - assigned.recallNotBefore >= 0)
                    && hosted.replica().highWatermark() >= head.nextUploadOffset()
                    && RemoteFloor.isReached(head, log, hosted.replica().predatesUncleanElection())
                    && replicas.canSuspend(hosted);
        }

        void beginRecall() {
            @Nullable RemoteLogHead head = tier.head();
            if (head != null && canRecall(head)) {
                busy = true;
                var begun = new LogRecall(context, replicas, store, hosted, tier, this::onRecallEnded);
                recall = begun;
                context.loop().execute(begun::step);
            }
        }

        private void onRecallEnded(@Nullable String failure) {
            recall = null;
            busy = false;
            if (failure != null) {
                if (tier.mode() == TierMode.RECALLING) {
                    tier.report(TieringProblem.Kind.RECALL_FAILED, failure);
                }
                assigned.recallNotBefore = context.now() + tier.services().retryDelayNanos(++assigned.recallFailures);
            }
            startNext();
        }
    }
}
