package io.odradek.broker.replica;

import io.odradek.broker.replica.follow.ReplicaFetcherManager;
import io.odradek.broker.replica.integrity.IntegrityStats;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ReplicaLogAdapter;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.store.SuspendedLogWorker;
import io.odradek.broker.tier.PartitionTier;
import io.odradek.broker.tier.RemoteFloor;
import io.odradek.broker.tier.TierCounters;
import io.odradek.broker.tier.TierListener;
import io.odradek.broker.tier.TieringProblem;
import io.odradek.broker.tier.rebuild.FollowerRestart;
import io.odradek.broker.tier.rebuild.RestartPoint;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.Cause;
import io.odradek.controller.image.CauseCode;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.RemoteLogHead;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Restarts an event loop's tiered replicas at the end of their remote logs: a leader whose log does not reach it, and a
 * follower that is far behind or that its leader cannot continue. Confined to its event loop.
 */
final class ReplicaRestarter {
    /** How many replicas read their restart point, or are being restarted, at a time. */
    private static final int CONCURRENT_MAX = 16;

    /** How long a follower waits for the store before it starts to copy from its leader meanwhile. */
    private static final long FETCH_DELAY_NANOS = 2_000_000_000L;

    private static final Cause DAMAGED =
            CauseCode.CORRUPT_REPLICA.because("the local copy is damaged, and the bucket has these records");

    private enum Reason {
        /** The replica must not lead until it continues the remote log. */
        FLOOR,
        /** The leader has refused to continue the follower's log. */
        REFUSED,
        /** The follower could also copy from its leader, and does so if the store fails. */
        FAR_BEHIND
    }

    private final ShardContext context;
    private final SuspendableReplicas replicas;
    private final SuspendedLogWorker worker;
    private final ReplicaFetcherManager fetchers;
    private final IntegrityStats stats;
    private final Map<PartitionKey, Attempt> attempts = new HashMap<>();
    private final SequencedSet<Attempt> waiting = new LinkedHashSet<>();
    private int running;

    ReplicaRestarter(
            ShardContext context,
            SuspendableReplicas replicas,
            SuspendedLogWorker worker,
            ReplicaFetcherManager fetchers,
            IntegrityStats stats) {
        this.context = context;
        this.replicas = replicas;
        this.worker = worker;
        this.fetchers = fetchers;
        this.stats = stats;
    }

    /**
     * Call before the replica applies {@code assigned.image}. Withholds its leadership while it is below the floor, and
     * returns whether it may fetch.
     *
     * @param mayFetch false if the replica waits to be rebuilt
     */
    boolean admit(AssignedPartition assigned, HostedPartition hosted, boolean mayFetch) {
        @Nullable PartitionTier tier = hosted.access().tier();
        @Nullable RemoteLogHead head = tier == null ? null : tier.head();
        PartitionImage image = assigned.image;
        if (tier == null || head == null) {
            boolean admitted = !hosted.log().isMarkedTiered() || admitFormerlyTiered(assigned, hosted, mayFetch);
            assigned.startChecked |= admitted && mayFetch && image.leader() != PartitionImage.NO_LEADER;
            return admitted;
        }
        if (!assigned.startChecked && image.leader() != PartitionImage.NO_LEADER && mayFetch) {
            // An old disk may be from an earlier remote log, whose records the others have recalled since.
            if (hosted.log().logStartOffset() > head.nextUploadOffset() && !isKnownComplete(image)) {
                copyAgain(assigned, hosted);
                return false;
            }
            assigned.startChecked = true;
        }
        if (hosted.replica().leaderEpoch() < image.leaderEpoch()) {
            endAttempt(hosted.key());
            if (image.leader() == context.rules().brokerId()) {
                admitLeader(assigned, hosted, tier, head);
            } else if (image.leader() != PartitionImage.NO_LEADER
                    && mayFetch
                    && assigned.restartedEpoch != image.leaderEpoch()
                    && RemoteFloor.isFarBehind(tier)) {
                Attempt attempt = begin(Reason.FAR_BEHIND, assigned, hosted, tier);
                Shard.Timer _ = context.loop().schedule(attempt::allowFetch, FETCH_DELAY_NANOS);
            }
        }
        @Nullable Attempt attempt = attempts.get(hosted.key());
        if (attempt != null && attempt.reason == Reason.FLOOR) {
            hosted.replica().withholdLeadership(image.leaderEpoch());
        }
        return attempt == null || !attempt.blocks;
    }

    private void admitLeader(
            AssignedPartition assigned, HostedPartition hosted, PartitionTier tier, RemoteLogHead head) {
        // A transaction that the footer does not list stays open, and must not cause another attempt.
        boolean lacksMarkers =
                assigned.restartedEpoch != assigned.image.leaderEpoch() && RemoteFloor.lacksMarkers(head, hosted.log());
        if (lacksMarkers || !reachesFloor(assigned, hosted, head)) {
            var _ = begin(Reason.FLOOR, assigned, hosted, tier);
        } else {
            hosted.replica().onCommittedBeforeEpoch(head.nextUploadOffset());
        }
    }

    private static boolean reachesFloor(AssignedPartition assigned, HostedPartition hosted, RemoteLogHead head) {
        return RemoteFloor.isReached(head, hosted.log(), predatesUncleanElection(assigned, hosted));
    }

    private static boolean predatesUncleanElection(AssignedPartition assigned, HostedPartition hosted) {
        return PartitionReplica.predatesUncleanElection(assigned.image, new ReplicaLogAdapter(hosted.log()));
    }

    /**
     * A log from before the remote log was removed, such as one on an old disk, may lack the records that the others have
     * recalled. Its start offset would delete them if it became the leader, so it is copied again.
     */
    private boolean admitFormerlyTiered(AssignedPartition assigned, HostedPartition hosted, boolean mayFetch) {
        PartitionImage image = assigned.image;
        if (image.leader() == PartitionImage.NO_LEADER || !mayFetch) {
            return true;
        }
        if (hosted.log().logStartOffset() == 0 || isKnownComplete(image)) {
            hosted.log().markTiered(false);
            return true;
        }
        copyAgain(assigned, hosted);
        return false;
    }

    private void copyAgain(AssignedPartition assigned, HostedPartition hosted) {
        PartitionImage image = assigned.image;
        Cause cause = CauseCode.REMOTE_LOG_REMOVED.because("it may lack records that were copied back from the bucket");
        context.loop().execute(() -> {
            if (!hosted.isClosed() && assigned.image.equals(image)) {
                var plan = new LogRestart.Plan(RestartPoint.blank(0), true, Long.MAX_VALUE, -1, cause);
                new LogRestart(context, stats, hosted, plan).run(replicas, assigned, worker, () -> {});
            }
        });
    }

    /** A broker with a restored disk stays eligible for a while, but that applies to the directory that it has lost. */
    private boolean isKnownComplete(PartitionImage image) {
        int self = context.rules().brokerId();
        @Nullable BrokerImage broker = context.brokers().image().brokers().get(self);
        return image.isr().contains(self)
                || (image.eligibleLeaderReplicas().contains(self)
                        && broker != null
                        && broker.hasOnline(image.directory(self)));
    }

    /** Attaches this class's part to a new tier. */
    void attach(HostedPartition hosted, PartitionTier tier) {
        hosted.replica().setBucketCheck((offset, lastEpoch) -> RemoteFloor.isMovedToBucket(tier, offset, lastEpoch));
        tier.attach(new Part(Objects.requireNonNull(replicas.get(hosted.key())), hosted, tier));
    }

    private Attempt begin(Reason reason, AssignedPartition assigned, HostedPartition hosted, PartitionTier tier) {
        var attempt = new Attempt(reason, assigned, hosted, tier);
        attempts.put(hosted.key(), attempt);
        context.loop().execute(attempt::enqueue);
        return attempt;
    }

    private void endAttempt(PartitionKey key) {
        @Nullable Attempt attempt = attempts.remove(key);
        if (attempt != null) {
            waiting.remove(attempt);
            attempt.tier.resolve(TieringProblem.Kind.REPLICA_START_FAILED);
        }
    }

    private void startWaiting() {
        while (running < CONCURRENT_MAX && !waiting.isEmpty()) {
            running++;
            waiting.removeFirst().read();
        }
    }

    private void releaseSlot() {
        running--;
        context.loop().execute(this::startWaiting);
    }

    /** Connects one tiered replica with this class. */
    private final class Part implements TierListener, FollowerRestart {
        private final AssignedPartition assigned;
        private final HostedPartition hosted;
        private final PartitionTier tier;

        Part(AssignedPartition assigned, HostedPartition hosted, PartitionTier tier) {
            this.assigned = assigned;
            this.hosted = hosted;
            this.tier = tier;
        }

        @Override
        public void restartFromBucket() {
            @Nullable Attempt attempt = attempts.get(hosted.key());
            if (attempt == null) {
                var _ = begin(Reason.REFUSED, assigned, hosted, tier);
            } else if (attempt.reason != Reason.FLOOR) {
                attempt.onRefused();
            }
        }

        /** After a quorum recovery, the head can jump beyond the log of a replica that already leads. */
        @Override
        public void onHead() {
            if (leadsBelowFloor()) {
                context.loop().execute(() -> {
                    if (leadsBelowFloor()) {
                        long watermark = hosted.replica().highWatermark();
                        var _ = replicas.suspend(hosted);
                        hosted.close(() -> replicas.resume(hosted.key(), assigned, hosted.log(), watermark));
                    }
                });
            }
        }

        /** A deletion that is not yet safe is remembered only for one leader epoch. */
        @Override
        public void onRoleChange() {
            onLocalDamage();
        }

        @Override
        public void onLocalDamage() {
            if (tier.unusableBelow() > hosted.log().logStartOffset()) {
                hosted.deleter().advanceLocalStart(tier.unusableBelow(), DAMAGED);
            }
        }

        private boolean leadsBelowFloor() {
            @Nullable RemoteLogHead head = tier.head();
            return !tier.isClosed()
                    && head != null
                    && hosted.replica().isLeader()
                    && !reachesFloor(assigned, hosted, head);
        }

        @Override
        public void onClosed() {
            hosted.replica().setBucketCheck(null);
            endAttempt(hosted.key());
        }
    }

    /** One replica's restart in one leader epoch, retried until it is done or no longer needed. */
    private final class Attempt {
        private final AssignedPartition assigned;
        private final HostedPartition hosted;
        private final PartitionTier tier;
        private final PartitionLog log;
        private Reason reason;

        /** Whether the replica is kept from leading or fetching. */
        private boolean blocks;

        /** The log end offset that the leader has refused. */
        private long refusedEnd;

        private int failures;

        Attempt(Reason reason, AssignedPartition assigned, HostedPartition hosted, PartitionTier tier) {
            this.reason = reason;
            this.assigned = assigned;
            this.hosted = hosted;
            this.tier = tier;
            this.log = hosted.log();
            this.blocks = reason != Reason.REFUSED;
            this.refusedEnd = log.logEndOffset();
        }

        private boolean isCurrent() {
            return attempts.get(hosted.key()) == this;
        }

        void onRefused() {
            reason = Reason.REFUSED;
            refusedEnd = log.logEndOffset();
        }

        void allowFetch() {
            if (isCurrent() && blocks && reason != Reason.FLOOR) {
                blocks = false;
                fetchers.assign(hosted);
            }
        }

        /** A follower restarts only at or beyond its log end, so it never drops a committed record that the bucket lacks. */
        private boolean helps(long offset) {
            long end = log.logEndOffset();
            return switch (reason) {
                case FLOOR -> true;
                case REFUSED -> end == refusedEnd && end <= offset && log.logStartOffset() < offset;
                case FAR_BEHIND -> end < offset;
            };
        }

        private void giveUp() {
            allowFetch();
            endAttempt(hosted.key());
        }

        void enqueue() {
            if (!isCurrent()) {
                return;
            }
            @Nullable RemoteLogHead head = tier.head();
            if (head == null
                    || !helps(head.nextUploadOffset())
                    || (reason == Reason.FAR_BEHIND && !RemoteFloor.isFarBehind(tier))) {
                giveUp();
            } else if (!RestartPoint.needsStore(tier, head)) {
                restart(RestartPoint.blank(head.nextUploadOffset()), Long.MAX_VALUE, () -> {});
            } else {
                if (reason == Reason.FLOOR) {
                    waiting.addFirst(this);
                } else {
                    waiting.addLast(this);
                }
                startWaiting();
            }
        }

        /** Holds a slot. */
        void read() {
            RemoteLogHead head = Objects.requireNonNull(tier.head());
            if (!RestartPoint.needsStore(tier, head)) {
                releaseSlot();
                context.loop().execute(this::enqueue);
                return;
            }
            tier.services().counters().add(hosted.topic(), TierCounters.Counter.BUILD_STATE_REQUESTS, 1);
            long end = log.logEndOffset();
            int lastEpoch = log.epochAt(end - 1);
            var _ = RestartPoint.read(tier, head, predatesUncleanElection(assigned, hosted))
                    .whenComplete((point, failure) -> context.loop().execute(() -> {
                        if (isCurrent() && failure == null && helps(point.offset())) {
                            // A follower that has truncated meanwhile has quarantined its diverged records itself.
                            boolean unchanged = log.logEndOffset() == end && log.epochAt(end - 1) == lastEpoch;
                            restart(
                                    point,
                                    unchanged ? point.divergesAt() : Long.MAX_VALUE,
                                    ReplicaRestarter.this::releaseSlot);
                            return;
                        }
                        releaseSlot();
                        if (isCurrent() && failure != null) {
                            onFailure(head, ObjectStoreException.of(failure));
                        } else if (isCurrent()) {
                            giveUp();
                        }
                    }));
        }

        private void onFailure(RemoteLogHead head, ObjectStoreException failure) {
            if (reason == Reason.FLOOR
                    && head.isRecovered()
                    && failure.kind() == ObjectStoreException.Kind.NOT_FOUND
                    && tier.services().isStoreVerified()) {
                // A recovered head may refer to deleted objects, and only a leader can replace it.
                restart(RestartPoint.blank(head.nextUploadOffset()), Long.MAX_VALUE, () -> {});
                return;
            }
            String consequence = switch (reason) {
                case FLOOR -> "The partition is unavailable until its leader can read the end of the remote log: ";
                case REFUSED -> "The follower stays out of sync until it can read the end of the remote log: ";
                case FAR_BEHIND -> "The follower copies from its leader instead: ";
            };
            tier.services().counters().add(hosted.topic(), TierCounters.Counter.BUILD_STATE_ERRORS, 1);
            tier.report(TieringProblem.Kind.REPLICA_START_FAILED, consequence + failure.getMessage());
            allowFetch();
            long delay = tier.services()
                    .settings()
                    .retryDelayNanos(++failures, tier.services().random());
            Shard.Timer _ = context.loop().schedule(this::enqueue, delay);
        }

        private void restart(RestartPoint point, long quarantineFrom, Runnable done) {
            int epoch = assigned.image.leaderEpoch();
            boolean leads = reason == Reason.FLOOR;
            boolean empties = !leads || !reachesFloor(assigned, hosted, Objects.requireNonNull(tier.head()));
            var plan =
                    new LogRestart.Plan(point, empties, quarantineFrom, leads ? epoch : -1, empties ? cause() : null);
            endAttempt(hosted.key());
            new LogRestart(context, stats, hosted, plan).run(replicas, assigned, worker, done);
        }

        private @Nullable Cause cause() {
            if (reason == Reason.FLOOR) {
                return CauseCode.REMOTE_LOG_END.because(
                        "it was elected without reaching the end of the remote log, which has all earlier records");
            }
            return log.logStartOffset() == log.logEndOffset()
                    ? null
                    : CauseCode.REMOTE_LOG_END.because("the remote log has the records that this follower lacks");
        }
    }
}
