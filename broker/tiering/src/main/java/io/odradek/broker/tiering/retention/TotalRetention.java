package io.odradek.broker.tiering.retention;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RemoteLogs;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.tiering.RemoteLogAlignment;
import io.odradek.broker.tiering.StoreCalls;
import io.odradek.broker.tiering.WorkBudget;
import io.odradek.broker.tiering.upload.LeaderLogReader;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.RangeSummary;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemoteRetention;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the log start offset that {@code retention.ms} and {@code retention.bytes} require of a tiered partition: whole
 * objects first, then whole segments. Bytes that are in both tiers count once. The manifest is read only if some objects
 * have expired and others have not, so the local disk is bounded even while the store is down. Confined to the partition's
 * event loop.
 */
final class TotalRetention {

    private static final Cause SIZE = CauseCode.RETENTION_SIZE.because("retention.bytes was exceeded");
    private static final Cause TIME = CauseCode.RETENTION_TIME.because("retention.ms was exceeded");

    /**
     * The inputs of one check, all from one moment.
     *
     * @param localBytes the size of the records that are not uploaded; 0 without a size limit
     */
    private record Inputs(RemoteLogHead head, Retention limits, DeliveryRules delivery, long localBytes, long nowMs) {

        /** @param prefix the first objects of the manifest */
        boolean isExpired(RangeSummary prefix) {
            return prefix.objectCount() == 0
                    || prefix.endOffset() <= head.startOffset()
                    || (exceedsSizeWithout(prefix.bytes()) && !prefix.isSpared(delivery, nowMs))
                    || limits.isTooOld(prefix.dueMs(delivery), nowMs);
        }

        boolean exceedsSizeWithout(long bytes) {
            return limits.exceedsSize(head.manifest().bytes() + localBytes - bytes);
        }
    }

    private final LeaderLogReader reader;
    private final PartitionTier tier;
    private final PartitionLog log;
    private final WorkBudget lookups;
    private final BiConsumer<Long, Cause> deleteBefore;

    private WorkBudget.@Nullable Permit lookup;
    private boolean checking;

    TotalRetention(LeaderLogReader reader, WorkBudget lookups, BiConsumer<Long, Cause> deleteBefore) {
        this.reader = reader;
        this.tier = reader.tier();
        this.log = tier.log();
        this.lookups = lookups;
        this.deleteBefore = deleteBefore;
    }

    void check() {
        if (!checking && !tier.settings().retention().isForever() && isAligned()) {
            checking = true;
            reader.read(this::inputs, this::decide, _ -> checking = false);
        }
    }

    private boolean isAligned() {
        return RemoteLogAlignment.of(tier) == RemoteLogAlignment.ALIGNED;
    }

    private Inputs inputs() throws LogException {
        RemoteLogHead head = Objects.requireNonNull(tier.head());
        Retention limits = tier.settings().retention();
        long from = head.nextUploadOffset();
        long localBytes = 0;
        if (limits.maxBytes() >= 0 && from < log.logEndOffset()) {
            reader.hosted().touchFiles();
            localBytes = log.sizeInBytesFrom(from);
        }
        return new Inputs(
                head, limits, log.config().delivery(), localBytes, tier.loop().wallClockMs());
    }

    private void decide(Inputs inputs) {
        ManifestRef manifest = inputs.head.manifest();
        checking = false;
        if (inputs.isExpired(manifest.summary())) {
            continueAt(inputs, manifest.endOffset());
        } else if (inputs.isExpired(manifest.firstObject()) && lookup == null) {
            lookup = lookups.acquire(0, tier.loop(), () -> findInManifest(inputs));
        }
    }

    private void findInManifest(Inputs inputs) {
        TierServices services = tier.services();
        WorkBudget.Permit permit = Objects.requireNonNull(lookup);
        long firstEnd = inputs.head.manifest().firstObject().endOffset();
        if (!services.isStoreVerified()) {
            onFound(permit, inputs, firstEnd);
            return;
        }
        RemoteLog remote = RemoteLogs.direct(services, tier.key(), inputs.head);
        StoreCalls.await(
                RemoteRetention.startOffset(remote, inputs.limits, inputs.delivery, inputs.localBytes, inputs.nowMs),
                tier.loop(),
                start -> onFound(permit, inputs, start),
                // Pruning reads the same pages next, and reports a lasting failure.
                _ -> onFound(permit, inputs, firstEnd));
    }

    private void onFound(WorkBudget.Permit permit, Inputs inputs, long start) {
        if (permit.equals(lookup)) {
            permit.release();
            lookup = null;
            continueAt(inputs, start);
        }
    }

    /** @param start what the limits require of the remote log */
    private void continueAt(Inputs inputs, long start) {
        if (!isCurrent(inputs)) {
            return;
        }
        ManifestRef manifest = inputs.head.manifest();
        deleteBefore.accept(
                start, inputs.exceedsSizeWithout(manifest.firstObject().bytes()) ? SIZE : TIME);
        if (start >= manifest.endOffset() && !checking) {
            checking = true;
            reader.read(() -> localStart(inputs), found -> onLocalStart(inputs, found), _ -> checking = false);
        }
    }

    private record LocalStart(long offset, boolean bySize) {}

    private LocalStart localStart(Inputs inputs) throws LogException {
        boolean thorough = CoordinatorTopics.hasHadShareGroups(tier.image());
        long start = log.retentionStartOffset(inputs.limits, tier.replica().highWatermark(), inputs.nowMs, thorough);
        // The local start offset says nothing about expiry: local retention may have raised it since the inputs were
        // taken.
        return start == log.logStartOffset() || log.logStartOffset() > inputs.head.nextUploadOffset()
                ? new LocalStart(0, false)
                : new LocalStart(
                        start, inputs.limits.maxBytes() >= 0 && inputs.limits.exceedsSize(log.sizeInBytesFrom(start)));
    }

    private void onLocalStart(Inputs inputs, LocalStart start) {
        checking = false;
        if (isCurrent(inputs)) {
            deleteBefore.accept(start.offset, start.bySize ? SIZE : TIME);
        }
    }

    /** The topic's configs may have changed while the check waited for the disk or the store. */
    private boolean isCurrent(Inputs inputs) {
        return isAligned()
                && inputs.limits.equals(tier.settings().retention())
                && inputs.delivery.equals(log.config().delivery());
    }

    /** The leader epoch has ended. */
    void cancel() {
        checking = false;
        if (lookup != null) {
            lookup.release();
            lookup = null;
        }
    }
}
