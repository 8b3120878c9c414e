package io.odradek.broker.tiering.upload;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TierCounters;
import io.odradek.broker.remote.TierListener;
import io.odradek.broker.remote.TierMode;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.remote.TopicTierSettings;
import io.odradek.broker.tiering.RemoteLogAlignment;
import io.odradek.broker.tiering.StoreCalls;
import io.odradek.broker.tiering.Wakeup;
import io.odradek.broker.tiering.sweep.RemoteSweeper;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogIntegrity;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.remote.InvalidBatchException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a partition's leader uploads records and prunes its manifest. Records are due when they fill an object,
 * when their segment is sealed, after {@code remote.copy.max.age.ms}, or on demand. A partition without pending records
 * has no timer. Confined to the partition's event loop.
 */
public final class PartitionUploader implements TierListener {

    // How soon new records are looked at: after a roll, as a rule, and if the last look found few.
    private static final long ROLL_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long BUSY_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long QUIET_CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int QUIET_DIVISOR = 8;

    /** An open transaction is reported once it has held records back for this long, or for the maximum age if longer. */
    private static final long BLOCKED_MIN_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** After this many attempts in a row, uploads go on without the producers of a lost object, or the disk would fill. */
    private static final int LOST_PRODUCERS_ATTEMPTS = 12;

    private final LeaderLogReader reader;
    private final PartitionTier tier;
    private final PartitionLog log;
    private final UploadContext context;
    private final RemoteSweeper sweeper;
    private final Wakeup wakeup;

    /** A plan is being made or carried out; a check follows. */
    private boolean busy;

    private boolean stalled;
    private boolean noticedRecords;
    private int noticedSegments;
    private boolean quiet;
    private long demanded;

    /** The records below this offset have been uploadable since {@link #pendingNanos}. */
    private long pendingEnd;

    private long pendingNanos;

    /** The last stable offset while it is below the high watermark, and since when; otherwise -1. */
    private long blockedAt = -1;

    private long blockedNanos;
    private int failures;
    private int lostProducers;
    private long retryNanos;
    private boolean corrupt;

    public PartitionUploader(LeaderLogReader reader, UploadContext context, RemoteSweeper sweeper) {
        this.reader = reader;
        this.tier = reader.tier();
        this.log = tier.log();
        this.context = context;
        this.sweeper = sweeper;
        this.wakeup = new Wakeup(tier.loop(), this::check);
    }

    /**
     * Uploads the records below {@code offset} as soon as their transactions are decided, regardless of the copy lag,
     * unless {@code remote.log.copy.disable} is set. The request lasts until the leader epoch ends.
     *
     * @param offset a batch boundary, such as a high watermark of this leader or the end of a segment
     */
    public void uploadTo(long offset) {
        if (offset > demanded && tier.replica().isLeader()) {
            demanded = offset;
            wake();
        }
    }

    /** Checks again whether work is due. */
    public void wake() {
        if (tier.replica().isLeader() && !tier.isClosed() && !busy) {
            wakeup.now();
        }
    }

    /** Checks again if the last check found the log or the store not ready, which can end without an event. */
    public void resumeIfStalled() {
        if (stalled) {
            wake();
        }
    }

    @Override
    public void onHighWatermark() {
        if ((!noticedRecords || noticedSegments != log.segmentCount())
                && tier.replica().isLeader()) {
            long intervalNanos =
                    TimeUnit.MILLISECONDS.toNanos(tier.services().settings().taskIntervalMs());
            long delayNanos = noticedSegments != log.segmentCount()
                    ? ROLL_CHECK_NANOS
                    : quiet ? QUIET_CHECK_NANOS : BUSY_CHECK_NANOS;
            noticedRecords = true;
            noticedSegments = log.segmentCount();
            wakeup.within(Math.min(delayNanos, Math.min(intervalNanos, maxAgeNanos())));
        }
    }

    @Override
    public void onHead() {
        wake();
    }

    @Override
    public void onSettings() {
        wake();
    }

    @Override
    public void onRoleChange() {
        busy = false;
        demanded = 0;
        pendingEnd = 0;
        blockedAt = -1;
        failures = 0;
        lostProducers = 0;
        wakeup.cancel();
        wake();
    }

    @Override
    public void onClosed() {
        wakeup.cancel();
    }

    private void check() {
        noticedRecords = false;
        stalled = !tier.services().isStoreWritable() || RemoteLogAlignment.of(tier) != RemoteLogAlignment.ALIGNED;
        if (busy || stalled) {
            return;
        }
        long backoffNanos = failures == 0 ? 0 : retryNanos - tier.loop().nanoTime();
        if (backoffNanos > 0 || !UploadRound.mayWrite(reader)) {
            wakeup.within(backoffNanos > 0 ? backoffNanos : BUSY_CHECK_NANOS);
            return;
        }
        busy = true;
        reader.read(this::plan, this::act, failure -> onRoundEnded(new UploadRound.Result(false, failure, false)));
    }

    private UploadPlan plan() throws LogException {
        @Nullable RemoteLogHead head = tier.head();
        long from = head == null ? 0 : head.nextUploadOffset();
        if (tier.mode() != TierMode.TIERED || hasHoles() || RemoteLogAlignment.of(tier) != RemoteLogAlignment.ALIGNED) {
            return UploadPlan.nothing(from);
        }
        long stable = Math.min(
                log.committed(tier.replica().highWatermark()),
                reader.hosted().access().settledOffset());
        if (from < stable) {
            reader.hosted().touchFiles();
        }
        return UploadPlan.of(
                log, tier.settings(), from, stable, demanded, tier.loop().wallClockMs());
    }

    /** A hole would be uploaded as if compaction had left it. */
    private boolean hasHoles() {
        LogIntegrity integrity = log.integrity();
        return integrity.missingOffsets() > 0 || integrity.plausibleEndOffset() != log.logEndOffset();
    }

    private void act(UploadPlan found) {
        long ageLeftNanos = ageLeftNanos(found);
        UploadPlan plan = ageLeftNanos <= 0 ? found.allDue() : found;
        @Nullable RemoteLogHead head = tier.head();
        boolean uploads = plan.hasWork(context.fullObjectBytes());
        boolean prunes = head != null && UploadRound.needsPruning(head.manifest(), head.startOffset());
        corrupt &= uploads;
        reportObstacle();
        if (uploads || prunes) {
            quiet = false;
            busy = tier.submit(new UploadRound(
                    reader,
                    context,
                    sweeper,
                    uploads ? plan : UploadPlan.nothing(plan.from()),
                    lostProducers >= LOST_PRODUCERS_ATTEMPTS,
                    this::onRoundEnded));
            return;
        }
        busy = false;
        failures = 0;
        tier.resolve(TieringProblem.Kind.UPLOAD_FAILED);
        quiet = plan.bytes() < context.fullObjectBytes() / QUIET_DIVISOR
                && log.segmentEnd(plan.from()) == log.logEndOffset();
        long waitNanos = Math.min(ageLeftNanos, TimeUnit.MILLISECONDS.toNanos(plan.lagWaitMs()));
        if (waitNanos != UploadPlan.NEVER) {
            wakeup.within(waitNanos);
        }
    }

    /** The age is measured on this leader's clock, because record timestamps can be anything. */
    private long ageLeftNanos(UploadPlan plan) {
        if (plan.limit() == plan.from()) {
            return UploadPlan.NEVER;
        }
        long now = tier.loop().nanoTime();
        if (pendingEnd <= plan.from()) {
            pendingEnd = plan.limit();
            pendingNanos = now;
        }
        return maxAgeNanos() - (now - pendingNanos);
    }

    /** Only uploaded records are compacted, so {@code max.compaction.lag.ms} limits the age too. */
    private long maxAgeNanos() {
        TopicTierSettings settings = tier.settings();
        return TimeUnit.MILLISECONDS.toNanos(Math.min(
                settings.copyMaxAgeMs(),
                settings.compaction() == null
                        ? Long.MAX_VALUE
                        : settings.compaction().lagMaxMs()));
    }

    private void reportObstacle() {
        @Nullable String obstacle = tier.mode() == TierMode.TIERED ? obstacle() : null;
        if (obstacle != null) {
            tier.report(TieringProblem.Kind.UPLOAD_BLOCKED, obstacle);
        } else if (!corrupt) {
            tier.resolve(TieringProblem.Kind.UPLOAD_BLOCKED);
        }
    }

    private @Nullable String obstacle() {
        if (hasHoles()) {
            wakeup.within(QUIET_CHECK_NANOS);
            return "the local log lacks records: "
                    + String.join("; ", log.integrity().findings());
        }
        long stable = log.committed(tier.replica().highWatermark());
        if (stable >= tier.replica().highWatermark()) {
            blockedAt = -1;
            return null;
        }
        long now = tier.loop().nanoTime();
        if (blockedAt != stable) {
            blockedAt = stable;
            blockedNanos = now;
        }
        long leftNanos = Math.max(maxAgeNanos(), BLOCKED_MIN_NANOS) - (now - blockedNanos);
        if (leftNanos > 0) {
            wakeup.within(leftNanos);
            return null;
        }
        return "a transaction is open at offset " + stable + "; kafka-transactions.sh find-hanging shows it";
    }

    private void onRoundEnded(UploadRound.Result result) {
        busy = false;
        lostProducers = result.producersLost() && !result.committed() ? lostProducers + 1 : 0;
        @Nullable Exception failure = result.failure();
        corrupt = failure instanceof InvalidBatchException;
        if (failure != null) {
            report(failure);
        } else if (result.committed()) {
            failures = 0;
            tier.resolve(TieringProblem.Kind.UPLOAD_FAILED);
            wake();
            return;
        }
        failures = result.committed() ? 1 : failures + 1;
        long delayNanos = tier.services().retryDelayNanos(failures);
        retryNanos = tier.loop().nanoTime() + delayNanos;
        wakeup.within(delayNanos);
    }

    private void report(Exception failure) {
        tier.services().counters().add(tier.topic(), TierCounters.Counter.COPY_ERRORS, 1);
        tier.report(
                corrupt ? TieringProblem.Kind.UPLOAD_BLOCKED : TieringProblem.Kind.UPLOAD_FAILED,
                StoreCalls.describe(failure));
        if (failure instanceof ObjectStoreException) {
            context.onStoreFailure();
        }
    }
}
