package io.odradek.broker.replica.partition;

import io.odradek.broker.limit.HeapBudget;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.IsrAnswer;
import io.odradek.broker.replica.rules.IsrProposal;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.broker.replica.throttle.ThrottledReplicas;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One replica with its log: drives the rules, answers who waits, flushes in groups. Confined to its
 * shard.
 */
public final class HostedPartition extends ShardMember implements FetchWatch.Host {
    /**
     * What the replicas of a shard share in serving clients and each other.
     *
     * @param throttle for what is sent to throttled replicas
     * @param traffic where what is written and read is counted
     * @param leaderships who keeps state in partitions, by topic
     * @param transactions asked before a transaction's first records are taken
     * @param progressed told when log or disk have come further, for the leader to hear
     * @param verify checks and repairs the segment of an offset
     */
    public record Shared(
            Newcomers newcomers,
            HeapBudget producerBudget,
            RecentWrites recentWrites,
            ShardThrottle throttle,
            ShardTraffic traffic,
            Map<String, LeadershipListener> leaderships,
            IsrRequests isr,
            TransactionCheck transactions,
            Consumer<PartitionKey> progressed,
            TruncationGuard truncations,
            DamageListener damage,
            ObjLongConsumer<PartitionAccess> verify) {}

    private final ShardTools shard;
    private final Upkeep upkeep;
    private final Shared shared;
    private final PartitionAccess access;
    private final PartitionKey key;
    private final PartitionLog log;
    private final PartitionReplica replica;
    private final TopicTraffic traffic;
    private final Acks acks;
    private final FlushSchedule flushes;
    private final RecordDeletions deletions = new RecordDeletions();
    private final Watches watches;
    private final HotTail tail;
    private final DeliveryDelay delay;
    private final PartitionReads reads;
    private final GroupCommit commits;
    private final PartitionCleaning compaction;
    private final PartitionTransactions transactions;
    private final OwnLeadership leadership;
    private final ProducerLimit producers;
    private long newsWatermark;
    private long newsStable;
    private long newsEnd;
    private long leadersWatermark;
    private long checkpointed = -1;
    private boolean closed;
    private boolean followerThrottled;
    private boolean inSync;
    private boolean retaining;
    private boolean joinedLeader;

    public HostedPartition(
            ShardTools shard,
            Upkeep upkeep,
            Shared shared,
            PartitionKey key,
            String topic,
            PartitionLog log,
            long watermark) {
        this.shard = shard;
        this.upkeep = upkeep;
        this.shared = shared;
        this.key = key;
        this.log = log;
        this.producers = new ProducerLimit(shared.producerBudget(), log);
        this.replica = new PartitionReplica(shard.rules(), shard.brokers(), new LogView(log), watermark);
        this.access = new PartitionAccess(key, topic, replica, log);
        log.whenUnusable(this::unusable);
        this.traffic = shared.traffic().enter(topic);
        this.flushes = new FlushSchedule(log, shard.loop(), this::flush);
        this.acks = new Acks(replica, log, shard.durability(), flushes);
        this.tail = new HotTail(shared.recentWrites());
        this.watches = new Watches(
                this,
                access,
                shard.turn(),
                shard.disk(),
                shared.throttle(),
                shard.rules().readsNearby());
        this.delay =
                new DeliveryDelay(access, shard, this::used, () -> shard.turn().queueNews(this));
        this.reads = new PartitionReads(
                access, shard, shared.throttle(), traffic, watches, tail, delay, this::used, this::settle);
        this.commits = new GroupCommit(this, access, upkeep, shard.disk(), this::flushed);
        this.compaction = new PartitionCleaning(access, shard.loop(), shard.disk(), this::flush, this::compacted);
        this.transactions = new PartitionTransactions(access, shard.loop(), shared.transactions());
        this.leadership = new OwnLeadership(
                access,
                shared.leaderships(),
                this::appendOwn,
                this::dropOwn,
                transactions,
                offset -> shared.verify().accept(access, offset));
    }

    private void unusable(LogException cause) {
        shard.disk().unusable(access, cause);
        if (cause.category() == LogException.Category.CORRUPT) {
            shared.damage().unreadable(access);
        }
    }

    /** The replica and its log, for who needs no more of it. */
    public PartitionAccess access() {
        return access;
    }

    public PartitionKey key() {
        return key;
    }

    public String topic() {
        return access.topic();
    }

    public PartitionLog log() {
        return log;
    }

    public PartitionCleaning compaction() {
        return compaction;
    }

    public boolean isCompacted() {
        return compaction.isEnabled();
    }

    public PartitionReplica replica() {
        return replica;
    }

    // ------------------------------------------------------------------ role

    public void apply(PartitionImage image, int minIsr) {
        PartitionReplica.Change change = replica.apply(image, minIsr, shard.now());
        if (change != PartitionReplica.Change.NONE) {
            inSync = image.isr().contains(shard.rules().brokerId());
        }
        if (change == PartitionReplica.Change.NEW_EPOCH) {
            roleEnded();
            if (replica.isLeader()) {
                if (shard.durability() == Durability.SYNC) {
                    flush();
                }
                leadership.begins();
            }
        }
        settle();
    }

    private void roleEnded() {
        leadersWatermark = 0;
        leadership.ends();
        transactions.roleEnded();
        acks.roleEnded();
        deletions.roleEnded();
        watches.fireAll();
    }

    @Override
    public void tick() {
        replica.tick(shard.now());
        settle();
    }

    @Override
    public boolean needsTicks() {
        return replica.needsTicks();
    }

    private void altered(IsrAnswer answer) {
        replica.altered(answer, shard.now());
        settle();
    }

    /** After every step of the rules: does what follows from it. */
    void settle() {
        producers.update();
        acks.settle();
        if (compaction.isEnabled() && replica.isLeader()) {
            cleanedByAll(log.cleanedTo());
        }
        if (!deletions.isEmpty() && replica.isLeader()) {
            deletions.reached(replica.lowWatermark());
        }
        @Nullable IsrProposal proposal = replica.takeProposal();
        if (proposal != null) {
            shared.isr().propose(key, proposal, answer -> shard.loop().execute(() -> altered(answer)));
        }
        if (replica.highWatermark() != newsWatermark || log.logEndOffset() != newsEnd) {
            newsWatermark = replica.highWatermark();
            newsStable = log.committed(newsWatermark);
            newsEnd = log.logEndOffset();
            if (!watches.isEmpty()) {
                shard.turn().queueNews(this);
            }
        }
        if (newsWatermark != checkpointed) {
            upkeep.checkpoints().queue(this);
        }
        if (!ticking && needsTicks()) {
            upkeep.ticks().start(this);
        }
        leadership.settle();
        if (watches.anyHeld()) {
            watches.release(watch -> !reads.isThrottled(watch));
        }
    }

    // ------------------------------------------------------------------ throttles (KIP-73)

    /** Whether this replica's part in either quota is throttled, as the topic's configs say. */
    public void throttle(ThrottledReplicas asLeader, ThrottledReplicas asFollower) {
        int self = shard.rules().brokerId();
        reads.throttle(asLeader.covers(key.partition(), self));
        followerThrottled = asFollower.covers(key.partition(), self);
        settle();
    }

    /** Whether what is fetched counts against the quota, where there is one. */
    public boolean isThrottledFollower() {
        return followerThrottled && !inSync;
    }

    // ------------------------------------------------------------------ produce

    /** Returns false while the records are still needed: that they are not is told later. */
    public boolean append(AppendBatch batch, AppendBatch.Item item) {
        if (!mayWrite(batch, item)) {
            return true;
        }
        if (transactions.concern(item.records())) {
            return transactions.admit(batch, item, () -> {
                if (mayWrite(batch, item)) {
                    writeInOrder(batch, item);
                }
            });
        }
        writeInOrder(batch, item);
        return true;
    }

    private boolean mayWrite(AppendBatch batch, AppendBatch.Item item) {
        ErrorCode gate = replica.appendGate(batch.acks() == -1);
        if (gate != ErrorCode.NONE) {
            traffic.refused(gate, item.records().remaining());
            shared.newcomers().refused(key, item.records(), log::lastSequence);
            batch.answer(item.index(), refusal(gate));
        }
        return gate == ErrorCode.NONE;
    }

    /** Not before what belongs before it, and what waited for admission with it is written. */
    private void writeInOrder(AppendBatch batch, AppendBatch.Item item) {
        if (!producers.admits(item.records())) {
            String message = shared.producerBudget().refuse("a new producer id in " + topic() + "-" + key.partition());
            traffic.refused(ErrorCode.POLICY_VIOLATION, item.records().remaining());
            batch.answer(
                    item.index(),
                    AppendAnswer.refused(ErrorCode.POLICY_VIOLATION, message, replica.leader(), replica.leaderEpoch()));
        } else if (shared.newcomers().defers(key, item.records(), log::lastSequence)) {
            batch.answer(item.index(), refusal(ErrorCode.NOT_LEADER_OR_FOLLOWER));
        } else {
            write(batch, item);
        }
    }

    private void write(AppendBatch batch, AppendBatch.Item item) {
        try {
            switch (log.appendAsLeader(item.records(), replica.leaderEpoch(), shard.wallClockMs())) {
                case AppendOutcome.Appended done -> {
                    traffic.written(
                            done.lastOffset() - done.firstOffset() + 1,
                            item.records().remaining());
                    grew(done.firstOffset(), item.records().remaining());
                    acks.await(batch, item.index(), done.firstOffset(), done.lastOffset(), done.logAppendTimeMs());
                }
                case AppendOutcome.Duplicate(long first, long last, long timeMs) ->
                    acks.await(batch, item.index(), first, last, timeMs);
                case AppendOutcome.Rejected rejected
                when rejected.reason() == RejectReason.OUT_OF_ORDER_SEQUENCE
                        && !shard.brokers().countOnThisOne() -> {
                    // The missing batches may be on a newer leader, and a sequence gap is fatal to some clients.
                    traffic.refused(
                            ErrorCode.NOT_LEADER_OR_FOLLOWER, item.records().remaining());
                    batch.answer(item.index(), AppendAnswer.refused(ErrorCode.NOT_LEADER_OR_FOLLOWER, null, -1, -1));
                }
                case AppendOutcome.Rejected rejected -> {
                    traffic.refused(
                            Rejections.code(rejected.reason()), item.records().remaining());
                    batch.answer(
                            item.index(), AppendAnswer.rejected(rejected, replica.leader(), replica.leaderEpoch()));
                }
            }
        } catch (LogException e) {
            traffic.refused(ErrorCode.KAFKA_STORAGE_ERROR, item.records().remaining());
            batch.answer(item.index(), refusal(ErrorCode.KAFKA_STORAGE_ERROR));
            shard.disk().logFailed(access, e);
        }
    }

    /** Writes the marker that ends a transaction here; answered as with acks=all. */
    public void mark(EndMarker marker, AppendBatch batch, int index) {
        ErrorCode gate = replica.appendGate(true);
        if (gate == ErrorCode.NONE && marker.leaderEpoch() >= 0 && marker.leaderEpoch() != replica.leaderEpoch()) {
            gate = ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        if (gate != ErrorCode.NONE || transactions.isLate(marker)) {
            batch.answer(index, refusal(gate));
            return;
        }
        leadership.marking();
        try {
            AppendOutcome outcome = log.appendMarker(
                    marker.producerId(),
                    marker.producerEpoch(),
                    new TransactionMarker(marker.commit(), marker.coordinatorEpoch()),
                    replica.leaderEpoch(),
                    shard.wallClockMs());
            if (outcome instanceof AppendOutcome.Appended done) {
                transactions.ended(marker.producerId());
                grew(done.firstOffset(), TransactionMarker.BATCH_BYTES);
                leadership.marked(marker.producerId(), marker.commit());
                acks.await(batch, index, done.firstOffset(), done.lastOffset(), -1);
            } else if (outcome instanceof AppendOutcome.Rejected rejected) {
                batch.answer(index, AppendAnswer.rejected(rejected, replica.leader(), replica.leaderEpoch()));
            }
        } catch (LogException e) {
            batch.answer(index, refusal(ErrorCode.KAFKA_STORAGE_ERROR));
            shard.disk().logFailed(access, e);
        }
    }

    private void used() {
        upkeep.files().used(this);
    }

    /** The leader's log grew. */
    private void grew(long from, int bytes) {
        used();
        long now = shard.now();
        tail.grew(from, bytes, now);
        replica.logChanged(now);
        settle();
        flushWithTurn();
    }

    /** Where answers wait for the disk, what a turn has appended is flushed at its end. */
    private void flushWithTurn() {
        if (shard.durability() == Durability.SYNC || flushes.appended()) {
            shard.turn().queueFlush(this);
        }
    }

    /** Sets {@code flush.messages} and {@code flush.ms}. The sync policy flushes every append anyway. */
    public void flushEvery(long messages, long intervalMs) {
        if (shard.durability() == Durability.PAGE_CACHE) {
            flushes.configure(messages, intervalMs);
            flushWithTurn();
        }
    }

    /** The log end offset that a follower reports as its progress. */
    public long acknowledgeable() {
        return flushes.acknowledgeable();
    }

    /** Appends what this broker itself keeps in the partition. */
    private AppendOutcome appendOwn(ByteBuffer batch, int bytesMax) throws LogException {
        try {
            AppendOutcome outcome = log.appendOwn(batch, replica.leaderEpoch(), shard.wallClockMs(), bytesMax);
            if (outcome instanceof AppendOutcome.Appended done) {
                grew(done.firstOffset(), batch.remaining());
            }
            return outcome;
        } catch (LogException e) {
            shard.disk().logFailed(access, e);
            throw e;
        }
    }

    private void dropOwn(long before) {
        shard.loop().execute(() -> {
            if (!closed) {
                deleteRecords(before, 0, (_, _, _) -> {});
            }
        });
    }

    private AppendAnswer refusal(ErrorCode error) {
        @Nullable
        String message = error == ErrorCode.NOT_ENOUGH_REPLICAS
                ? "The in-sync replicas " + replica.isr() + " are fewer than min.insync.replicas."
                : null;
        return AppendAnswer.refused(error, message, replica.leader(), replica.leaderEpoch());
    }

    // ------------------------------------------------------------------ fetch

    @Override
    public PartitionRead read(FetchWatch.Order order) throws ColdRead {
        return reads.read(order);
    }

    /** See {@link PartitionReads#between}. */
    public PartitionRead readBetween(
            int leaderEpoch, long first, long last, int bytesMax, boolean anyway, Impatience reader) throws ColdRead {
        return reads.between(leaderEpoch, first, last, bytesMax, anyway, reader);
    }

    /** How long after its append consumers see a record. */
    public void delay(long delayMs) {
        if (delay.set(delayMs)) {
            watches.invalidateReadAhead();
        }
    }

    @Override
    public void detach(FetchWatch watch) {
        watches.detach(watch);
    }

    @Override
    void tellNews() {
        watches.tellNews(newsEnd, newsWatermark, newsStable, delay);
    }

    @Override
    public void progress(FetchWatch watch, int leaderEpoch, long logEnd, long flushed) {
        if (watch.host == this
                && replica.followerProgress(
                        watch.follower(), watch.brokerEpoch(), leaderEpoch, logEnd, flushed, shard.now())) {
            settle();
        }
    }

    public void followerLogStart(FetchWatch watch, int requestEpoch, long offset) {
        replica.followerLogStart(watch.follower(), watch.brokerEpoch(), requestEpoch, offset);
        if (!deletions.isEmpty()) {
            settle();
        }
    }

    // ------------------------------------------------------------------ delete records

    /**
     * Makes {@code before} the first readable offset, here and on every in-sync replica.
     *
     * @param before -1 for all that is committed
     */
    public void deleteRecords(long before, int index, DeletionSink sink) {
        ErrorCode gate = replica.leaderGate(-1);
        if (gate != ErrorCode.NONE) {
            sink.deleted(index, gate, -1);
            return;
        }
        long start = before == -1 ? replica.highWatermark() : before;
        if (start < 0 || start > replica.highWatermark()) {
            sink.deleted(index, ErrorCode.OFFSET_OUT_OF_RANGE, -1);
            return;
        }
        try {
            advanceLogStart(start);
        } catch (LogException e) {
            sink.deleted(index, ErrorCode.KAFKA_STORAGE_ERROR, -1);
            shard.disk().logFailed(access, e);
            return;
        }
        deletions.add(start, index, sink);
        settle();
    }

    /**
     * Drops what {@code retention} no longer keeps. Only who leads decides so, and the others
     * follow: replicas start at the same offset.
     *
     * @param retention asked again after a wait for the disk, for the topic may have changed it
     */
    public void retain(Supplier<Retention> retention) {
        if (!retaining) {
            retain(retention, new Impatience());
        }
    }

    private void retain(Supplier<Retention> asked, Impatience reader) {
        retaining = false;
        Retention retention = asked.get();
        if (closed || !replica.isLeader() || retention.isForever()) {
            return;
        }
        try {
            long start = log.logStartOffset();
            // A cluster that has never had a share group does not pay for reading every expired segment.
            boolean thorough =
                    shard.brokers().image().topic(CoordinatorTopics.SHARES).isPresent();
            advanceLogStart(reader.look(
                    () -> log.startUnder(retention, replica.highWatermark(), shard.wallClockMs(), thorough)));
            if (log.logStartOffset() > start) {
                ReplicaReports.retained(access, start);
            }
        } catch (ColdRead cold) {
            retaining = true;
            shard.disk().bringInTurn(cold, () -> retain(asked, reader));
        } catch (LogException e) {
            shard.disk().logFailed(access, e);
        }
    }

    /** Forgets the producers that were idle for {@code producer.id.expiration.ms}. */
    public void expireProducers() {
        log.expireProducers(shard.wallClockMs());
        producers.update();
    }

    private void advanceLogStart(long start) throws LogException {
        if (start <= log.logStartOffset()) {
            return;
        }
        shard.disk().delete(access, log.advanceLogStart(start, shard.wallClockMs()));
        upkeep.checkpoints().queue(this);
        watches.invalidateReadAhead();
        if (replica.isLeader()) {
            watches.tellOffsets();
        }
    }

    // ------------------------------------------------------------------ follower

    /** What the leader sent. False when it does not fit, and the follower must start anew. */
    public boolean appendFromLeader(ByteBuffer batches) throws LogException {
        long endBefore = log.logEndOffset();
        AppendOutcome outcome = log.appendAsFollower(batches, shard.wallClockMs());
        if (outcome instanceof AppendOutcome.Rejected(var reason, String message, var _)) {
            ReplicaReports.rejectedFromLeader(access, reason, message);
            return false;
        }
        used();
        if (!inSync) {
            producers.catchingUp(shard.wallClockMs());
        }
        traffic.copied(batches.remaining());
        long now = shard.now();
        tail.grew(endBefore, batches.remaining(), now);
        replica.logChanged(now);
        flushWithTurn();
        return true;
    }

    /** The leader's watermark and log start, told with or without records. */
    public void leaderTold(int epoch, long highWatermark, long leaderLogStart) throws LogException {
        if (!replica.leaderWatermark(epoch, highWatermark)) {
            return;
        }
        leadersWatermark = highWatermark;
        if (leaderLogStart > log.logStartOffset()
                && leaderLogStart <= Math.min(replica.highWatermark(), log.logEndOffset())) {
            advanceLogStart(leaderLogStart);
            shared.progressed().accept(key);
        }
        settle();
    }

    /**
     * The leader says that the logs part. Returns false when nothing can be cut now: where
     * the disk must know something first, the leader is to be asked again once it does.
     */
    public boolean truncate(EpochEnd leaderEnd) throws LogException {
        long before = log.logEndOffset();
        long target = replica.truncationTarget(leaderEnd);
        TruncationGuard.Verdict verdict = shared.truncations().judge(access, leaderEnd, target);
        if (verdict == TruncationGuard.Verdict.REFUSE) {
            shared.damage().leaderLacksCommitted(access, leaderEnd.endOffset());
        }
        if (verdict != TruncationGuard.Verdict.TRUNCATE) {
            return false;
        }
        if (!log.isReadyToTruncate(target)) {
            flush();
            return true;
        }
        log.truncateTo(target);
        shared.truncations().forget(access);
        flush();
        ReplicaReports.truncation(access, before, replica.truncated());
        settle();
        return log.logEndOffset() < before;
    }

    /** This replica is in the ISR, which settles any doubt about its log. */
    public void confirm() {
        try {
            log.integrity().confirm();
            flush();
        } catch (LogException e) {
            shard.disk().logFailed(access, e);
        }
    }

    /** Nothing this log has is of use to the leader's. */
    public void restartAt(long offset) throws LogException {
        long before = log.logEndOffset();
        log.truncateFullyAndStartAt(offset);
        flush();
        ReplicaReports.restart(access, before, offset);
        replica.truncated();
        settle();
    }

    // ------------------------------------------------------------------ flush

    @Override
    boolean releaseFiles() {
        if (log.isFlushing()) {
            return false;
        }
        if (log.needsFlush()) {
            flush();
            return false;
        }
        try {
            log.releaseHandles();
        } catch (LogException e) {
            shard.disk().logFailed(access, e);
        }
        return true;
    }

    @Override
    void flush() {
        commits.flush();
    }

    @Override
    public boolean checkpoint() {
        commits.checkpoint();
        return log.isFlushing();
    }

    /** More of the log is on the disk. */
    private void flushed() {
        acks.flushed();
        replica.logChanged(shard.now());
        settle();
        shared.progressed().accept(key);
    }

    /** How it is now, for who watches. */
    public ReplicaFigures figures() {
        return new ReplicaFigures(
                topic(),
                key,
                String.valueOf(log.directory()),
                replica.leader(),
                replica.isr().size(),
                log.logStartOffset(),
                log.logEndOffset(),
                log.segmentCount(),
                log.producerCount(),
                newsWatermark - newsStable,
                replica.isFollower()
                        ? OptionalLong.of(Math.max(0, leadersWatermark - log.logEndOffset()))
                        : OptionalLong.empty(),
                compaction.hasFailed());
    }

    /** What is written down of it as of now. */
    public LogCheckpoint state() {
        return LogCheckpoint.of(topic(), key.partition(), log, replica.highWatermark());
    }

    @Override
    LogCheckpoint takeCheckpoint() {
        checkpointed = replica.highWatermark();
        return state();
    }

    @Override
    public void changed() {
        upkeep.compaction().changed(compaction);
    }

    private void compacted() {
        upkeep.checkpoints().queue(this);
        shared.progressed().accept(key);
        settle();
    }

    /** While the log is copied to another directory: the copy must not get a value and then miss its tombstone. */
    public void pauseCompaction(boolean paused) {
        compaction.pause(paused);
        changed();
    }

    public void followerCleanedTo(FetchWatch watch, int requestEpoch, long offset) {
        replica.followerCleanedTo(watch.follower(), watch.brokerEpoch(), requestEpoch, offset);
        settle();
    }

    /** See {@link PartitionReplica#advanceCleanedByAll}. */
    public void cleanedByAll(long offset) {
        if (replica.advanceCleanedByAll(offset)) {
            changed();
            if (replica.isLeader()) {
                watches.tellCompacted();
            }
        }
    }

    /**
     * Whether the log that was found on disk ends below what all replicas have compacted, as one from a backup or an earlier assignment
     * may. The tombstones and markers for its records may be gone. Only the first response after the log was opened counts.
     */
    public boolean missedCompaction(long cleanedByAll) {
        boolean first = !joinedLeader;
        joinedLeader = true;
        return first && !inSync && log.logStartOffset() < log.logEndOffset() && log.logEndOffset() < cleanedByAll;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    /** Ends all use; {@code then} runs once no flush and no compaction is under way. */
    public void close(Runnable then) {
        if (!closed) {
            shared.traffic().leave(topic());
        }
        closed = true;
        producers.close();
        roleEnded();
        watches.releaseAll();
        delay.close();
        flushes.cancel();
        shared.truncations().forget(access);
        compaction.stopSoon();
        commits.whenIdle(() -> compaction.stop(then));
    }
}
