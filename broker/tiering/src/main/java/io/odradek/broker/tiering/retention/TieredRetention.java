package io.odradek.broker.tiering.retention;

import io.odradek.broker.remote.LogStartKeeper;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TierListener;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.tiering.RemoteLogAlignment;
import io.odradek.broker.tiering.Wakeup;
import io.odradek.broker.tiering.WorkBudget;
import io.odradek.broker.tiering.upload.LeaderLogReader;
import io.odradek.broker.tiering.upload.PartitionUploader;
import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistorySubject;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Moves the two start offsets of a tiered partition's leader. Retention and DeleteRecords first raise the log start offset
 * in the head, and the local start offset follows. Local retention raises only the local one, and never above what the
 * head shows as uploaded. Confined to the partition's event loop.
 */
public final class TieredRetention implements LogStartKeeper, TierListener {

    private static final Cause LOG_START = CauseCode.LEADER_LOG_START.because("the log start offset was advanced");
    private static final Cause UNTIERED_DELETION =
            CauseCode.LEADER_LOG_START.because("these records were deleted before tiering began");
    private static final Cause LOCAL_SIZE = CauseCode.RETENTION_SIZE.because("local.retention.bytes was exceeded");
    private static final Cause LOCAL_TIME = CauseCode.RETENTION_TIME.because("local.retention.ms was exceeded");
    private static final Cause COMPACTED = CauseCode.LEADER_LOG_START.because("the remote copy was compacted");

    private final LeaderLogReader reader;
    private final HostedPartition hosted;
    private final PartitionTier tier;
    private final PartitionLog log;
    private final PartitionUploader uploader;
    private final TotalRetention total;
    private final Wakeup wakeup;

    /** The highest log start offset that was requested in this leader epoch, and why. */
    private long wantedStart;

    private Cause wantedCause = LOG_START;
    private long seenStart = -1;
    private boolean checkingLocal;
    private boolean checkAgain;
    private boolean inGap;

    /** Only periodic checks do. After each commit, a very short local retention would cause one tiny upload after another. */
    private boolean mayDemandUpload;

    /** @param lookups limits the retention checks that read a manifest */
    public TieredRetention(LeaderLogReader reader, PartitionUploader uploader, WorkBudget lookups) {
        this.reader = reader;
        this.hosted = reader.hosted();
        this.tier = reader.tier();
        this.log = tier.log();
        this.uploader = uploader;
        this.total = new TotalRetention(reader, lookups, this::deleteBefore);
        this.wakeup = new Wakeup(tier.loop(), this::moveStarts);
    }

    @Override
    public void deleteBefore(long offset, Cause cause) {
        if (offset > Math.max(wantedStart, tier.logStartOffset())) {
            wantedStart = offset;
            wantedCause = cause;
        }
        tier.advanceStart(wantedStart);
    }

    @Override
    public void enforceRetention() {
        if (tier.replica().isLeader()) {
            total.check();
            mayDemandUpload = true;
            wake();
        }
    }

    /** Checks again what may be deleted locally. */
    public void wake() {
        if (!tier.isClosed()) {
            wakeup.now();
        }
    }

    @Override
    public void onHead() {
        long start = tier.logStartOffset();
        if (tier.replica().isLeader() && start > seenStart && seenStart >= 0 && wantedStart > seenStart) {
            hosted.context()
                    .events()
                    .record(wantedCause
                            .event(
                                    tier.loop().wallClockMs(),
                                    EventKind.LOG_START_ADVANCED,
                                    HistorySubject.topic(tier.topic()))
                            .partition(tier.key().partition())
                            .change(Long.toString(seenStart), Long.toString(start))
                            .build());
        }
        seenStart = start;
        wake();
    }

    @Override
    public void onSettings() {
        wake();
    }

    @Override
    public void onHighWatermark() {
        if (log.logStartOffset() < seenStart && tier.replica().isLeader()) {
            wake();
        }
    }

    @Override
    public void onRoleChange() {
        wantedStart = 0;
        checkingLocal = false;
        total.cancel();
        wake();
    }

    @Override
    public void onClosed() {
        total.cancel();
        wakeup.cancel();
    }

    private void moveStarts() {
        @Nullable RemoteLogHead head = tier.head();
        if (!tier.replica().isLeader()) {
            hosted.deleter().resumeLocalDeletion();
        } else if (head == null) {
            tier.activate();
        } else {
            tier.advanceStart(wantedStart);
            RemoteLogAlignment alignment = RemoteLogAlignment.of(tier);
            handleGap(head, alignment == RemoteLogAlignment.GAP);
            hosted.deleter().advanceLocalStart(head.startOffset(), wantedStart > 0 ? wantedCause : LOG_START);
            if (alignment == RemoteLogAlignment.ALIGNED) {
                checkLocalRetention();
            }
        }
    }

    /** An earlier leader may have deleted records just before the activation, which the activating leader still had. */
    private void handleGap(RemoteLogHead head, boolean gap) {
        long localStart = log.logStartOffset();
        if (gap
                && localStart <= head.untieredEnd()
                && !log.integrity().condition().isAtLeast(LogCondition.INCOMPLETE)) {
            deleteBefore(localStart, UNTIERED_DELETION);
        } else if (gap) {
            inGap = true;
            tier.report(
                    TieringProblem.Kind.GAP,
                    "offsets %d to %d; nothing is uploaded or deleted until they are found, or removed with kafka-delete-records.sh"
                            .formatted(head.nextUploadOffset(), localStart - 1));
        } else if (inGap) {
            inGap = false;
            tier.resolve(TieringProblem.Kind.GAP);
        }
    }

    private void checkLocalRetention() {
        checkAgain = checkingLocal;
        if (!checkingLocal && tier.settings().enabled()) {
            checkingLocal = true;
            reader.read(this::expiredSegments, this::deleteLocally, _ -> checkingLocal = false);
        }
    }

    private LocalRetention expiredSegments() throws LogException {
        RemoteLogHead head = Objects.requireNonNull(tier.head());
        return LocalRetention.of(
                log,
                tier.settings().localRetention(),
                head.manifest(),
                head.nextUploadOffset(),
                tier.replica().highWatermark(),
                tier.loop().wallClockMs());
    }

    private void deleteLocally(LocalRetention expired) {
        checkingLocal = false;
        if (checkAgain) {
            wake();
        }
        RemoteLogHead head = Objects.requireNonNull(tier.head());
        if (mayDemandUpload && expired.expiredEnd() > Math.max(expired.uploadedEnd(), wantedStart)) {
            uploader.uploadTo(expired.expiredEnd());
        }
        mayDemandUpload = false;
        long target = Math.max(expired.uploadedEnd(), head.cleanedTo());
        boolean mayCompact =
                tier.settings().compaction() != null && head.hasRecords() && head.endOffset() > head.cleanedTo();
        List<Integer> unverified = target > log.logStartOffset() || mayCompact ? tier.unverifiedReplicas() : List.of();
        if (!unverified.isEmpty()) {
            tier.report(TieringProblem.Kind.REPLICA_UNVERIFIED, "it is not verified on brokers " + unverified);
            return;
        }
        tier.resolve(TieringProblem.Kind.REPLICA_UNVERIFIED);
        if (target > log.logStartOffset() && tier.services().isStoreVerified()) {
            Cause cause = target > expired.uploadedEnd() ? COMPACTED : expired.bySize() ? LOCAL_SIZE : LOCAL_TIME;
            hosted.deleter().advanceLocalStart(target, cause);
        }
    }
}
