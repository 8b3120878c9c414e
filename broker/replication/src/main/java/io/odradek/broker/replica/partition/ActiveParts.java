package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.producer.ProducerLimit;
import io.odradek.broker.replica.schedule.FlushSchedule;
import io.odradek.broker.replica.schedule.IdleReplicaSweeper;
import io.odradek.broker.replica.schedule.ManagedReplica;
import io.odradek.broker.replica.stats.TopicTraffic;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The parts of a replica that read, write and flush. A {@link HostedPartition} creates them when it is used, and drops
 * them when they are {@link #isIdle idle}. Confined to its event loop.
 *
 * <p>A part's state is lost then. State that must last belongs in the replica, or must keep its part from being idle.
 */
final class ActiveParts implements ReplicaActivity {
    final FlushSchedule flushes;
    final PendingAcks acks;
    final DeliveryDelay delay;
    final PartitionReader reads;
    final GroupCommit groupCommit;
    final RecordDeleter deleter;
    final LeadershipNotifier leadership;
    final LeaderAppender leader;
    final FollowerAppender follower;
    private final List<IdleReplicaSweeper.Part> all = new ArrayList<>();
    private final PartitionAccess access;
    private final TransactionVerificationGate transactions;

    /** The parts' view of the replica that owns them. */
    record Owner(
            ManagedReplica host,
            PartitionAccess access,
            TopicTraffic traffic,
            ProducerLimit producers,
            CachedTailEstimator tail,
            PartitionFetchWatchers watches) {}

    /** @param onFlushed called after each completed fsync */
    ActiveParts(
            Owner owner,
            ShardContext context,
            ShardMaintenance maintenance,
            ReplicaServices shared,
            Runnable onFlushed) {
        ManagedReplica host = owner.host();
        TopicTraffic traffic = owner.traffic();
        ProducerLimit producers = owner.producers();
        CachedTailEstimator tail = owner.tail();
        Runnable touchFiles = () -> maintenance.files().touch(host);
        this.access = owner.access();
        this.flushes = add(new FlushSchedule(access.log(), context.loop(), host::flush));
        this.acks = add(new PendingAcks(context.loop(), access, context.durability(), flushes));
        this.delay = add(new DeliveryDelay(
                access, context, touchFiles, () -> context.iteration().queueNotification(host)));
        this.reads = add(new PartitionReader(
                access,
                context,
                shared.leaderThrottle(),
                traffic,
                owner.watches(),
                tail,
                delay,
                touchFiles,
                host::afterStateChange));
        this.groupCommit = new GroupCommit(host, access, maintenance, context.disk(), onFlushed);
        this.transactions = add(new TransactionVerificationGate(access, shared.transactions()));
        this.deleter = add(new RecordDeleter(
                host,
                access,
                context,
                maintenance,
                owner.watches(),
                () -> shared.onProgress().accept(access.key())));
        this.leadership = add(new LeadershipNotifier(
                access,
                shared.leaderships(),
                this::appendInternal,
                deleter::deleteInternalRecords,
                transactions,
                offset -> shared.verify().accept(access, offset)));
        this.leader = add(new LeaderAppender(
                host, access, context, maintenance, shared, traffic, tail, producers, acks, transactions, leadership));
        this.follower = add(new FollowerAppender(
                host, access, context, maintenance, shared, traffic, tail, producers, flushes, deleter, acks));
    }

    private AppendOutcome appendInternal(ByteBuffer batch, int bytesMax) throws LogException {
        return leader.appendInternal(batch, bytesMax);
    }

    private <P extends IdleReplicaSweeper.Part> P add(P part) {
        all.add(part);
        return part;
    }

    @Override
    public void onRoleEnded() {
        follower.onRoleEnded();
        leadership.onResign();
        transactions.onRoleEnded();
        acks.onRoleEnded();
        deleter.onRoleEnded();
    }

    @Override
    public void completeAcks() {
        acks.completeCommitted();
    }

    @Override
    public void completeDeletions() {
        deleter.completePending();
    }

    @Override
    public boolean hasPendingDeletions() {
        return deleter.hasPending();
    }

    @Override
    public void onHighWatermark() {
        leadership.onHighWatermark();
    }

    @Override
    public void close(Runnable callback) {
        acks.giveUp();
        delay.close();
        flushes.cancel();
        groupCommit.whenIdle(callback);
    }

    @Override
    public boolean isIdle() {
        return access.tier() == null
                && !access.log().isFlushing()
                && all.stream().allMatch(IdleReplicaSweeper.Part::isIdle);
    }
}
