package io.odradek.broker.share;

import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.fetch.LogSlices;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.read.RemoteWaiter;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.share.rules.Acknowledgement;
import io.odradek.broker.share.rules.InFlightRecords;
import io.odradek.broker.share.rules.ShareGroupConfig;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogSlice;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A share partition whose state is loaded. It serves acquisitions and acknowledgements from its
 * {@link InFlightRecords}, and drives the read-ahead scanner, the state writer and the dead-letter writer. Confined to
 * its event loop.
 */
final class ActiveSharePartition {
    /** The maximum number of log slices in one response. */
    private static final int SLICES_MAX = 64;

    private final SharePartitionContext context;
    private final SharePartitionKey key;
    private final PartitionKey partition;
    private final int leaderEpoch;
    private final InFlightRecords inFlight;
    private final ShareStateWriter writer;
    private final ReadAheadScanner scanner;
    private final DeadLetterWriter deadLetterWriter;
    private final Runnable changed;
    private final NonBlockingReader reader = new NonBlockingReader();

    private final RemoteWaiter onDownloaded = this::onPrefetched;

    /** Whether the next records are being read from disk into the page cache, or downloaded. */
    private boolean prefetching;

    /** When the oldest deliverable records began to wait for a download; {@link Long#MAX_VALUE} if they do not. */
    private long downloadSinceMs = Long.MAX_VALUE;

    /** Nothing is delivered until the state write with this number has completed. */
    private long confirmation;

    /** When the followers' standbys are next renewed. */
    private long nextStandbyCallMs;

    private long acknowledgedRecords;

    // This partition's current contribution to the broker's gauges.
    private int reportedDelayed;
    private long reportedAcquired;
    private long reportedDeadLetters;

    /**
     * @param inFlight initialized from {@code stored}
     * @param listener called whenever {@link #poll} is due
     */
    ActiveSharePartition(
            SharePartitionContext context,
            SharePartitionKey key,
            String topic,
            ShareState stored,
            InFlightRecords inFlight,
            ShareStateWriter.Listener listener) {
        this.context = context;
        this.key = key;
        this.nextStandbyCallMs = context.now().monotonicMs() + StandbySharePartition.RENEW_INTERVAL_MS;
        this.partition = key.partitionKey();
        this.leaderEpoch = stored.leaderEpoch();
        this.inFlight = inFlight;
        this.changed = listener::changed;
        this.writer = new ShareStateWriter(context, key, stored.stateEpoch(), leaderEpoch, inFlight, listener);
        this.scanner = new ReadAheadScanner(
                context, partition, leaderEpoch, inFlight, ReadAheadScanner.Role.LEADER, listener::changed);
        this.deadLetterWriter = new DeadLetterWriter(context, key, topic, leaderEpoch, inFlight, listener::changed);
        if (stored.startOffset() == ShareState.UNINITIALIZED) {
            // Otherwise the next leader would choose its own start offset and skip records that were delivered and
            // released.
            confirm();
        }
    }

    /** Suspends delivery until the coordinator has accepted another write. */
    void confirm() {
        confirmation = writer.requestWrite();
    }

    /**
     * Does all work that is due, and returns the milliseconds until more may be.
     *
     * @param readable false postpones the work that reads the log
     */
    long poll(ShareGroupConfig rules, boolean wanted, boolean readable) {
        StepTime now = context.now();
        context.stats().expired.add(inFlight.advance(now, rules));
        updateGauges(inFlight.delayedTimes(), inFlight.lockedRecords(), inFlight.pendingDeadLetterCount());
        if (inFlight.isBlocked()
                && context.stats().delayed.get() < context.settings().delayedMax() * 0.9) {
            inFlight.unblock();
        }
        if (wanted && readable) {
            scanner.maybeScan(rules);
        }
        if (readable) {
            deadLetterWriter.writePending(rules);
        }
        writer.maybeWrite();
        long idleMs = Math.min(inFlight.idleMs(now), callStandbys(now));
        // Other share partitions may free capacity for its delayed records.
        return inFlight.isBlocked() ? Math.min(idleMs, 1_000) : idleMs;
    }

    /**
     * Renews the followers' standbys if a new leader would take long to find the delayed records. Returns the
     * milliseconds until the next call.
     */
    private long callStandbys(StepTime now) {
        if (inFlight.delayedTimes() == 0
                || inFlight.scannedOffset() - inFlight.start()
                        < context.settings().standbyMin()) {
            return Long.MAX_VALUE;
        }
        if (nextStandbyCallMs <= now.monotonicMs()) {
            nextStandbyCallMs = now.monotonicMs() + StandbySharePartition.RENEW_INTERVAL_MS;
            @Nullable PartitionAccess hosted = context.replicas().access(partition);
            if (hosted != null) {
                hosted.replica().isr().stream()
                        .filter(broker -> broker != hosted.replica().leader())
                        .forEach(follower -> context.states().callStandby(follower, key, leaderEpoch));
            }
        }
        return nextStandbyCallMs - now.monotonicMs();
    }

    private void updateGauges(int delayed, long held, long pendingDeadLetters) {
        SharePartitionStats stats = context.stats();
        stats.delayed.addAndGet(delayed - reportedDelayed);
        stats.locked.addAndGet(held - reportedAcquired);
        stats.pendingDeadLetters.addAndGet(pendingDeadLetters - reportedDeadLetters);
        reportedDelayed = delayed;
        reportedAcquired = held;
        reportedDeadLetters = pendingDeadLetters;
    }

    boolean canDeliver(ShareGroupConfig rules) {
        return !prefetching && writer.isWritten(confirmation) && inFlight.acquirableCount(rules) > 0;
    }

    long deliverableRecords(ShareGroupConfig rules) {
        return canDeliver(rules) ? inFlight.availableRecords() : 0;
    }

    /** The size of the batches with deliverable records, counted up to about {@code minBytes}. */
    int availableBytes(int minBytes, ShareGroupConfig rules) {
        if (!canDeliver(rules)) {
            return 0;
        }
        if (inFlight.availableRecords() >= rules.maxLocks()) {
            return MinBytesWait.ENOUGH; // No more is read ahead.
        }
        int bytes = 0;
        long from = 0;
        for (int slices = 0; slices < SLICES_MAX && bytes < minBytes; slices++) {
            @Nullable OffsetSpan<Boolean> next = inFlight.next(from, rules.maxLocks(), rules);
            @Nullable PartitionReadResult read = next == null ? null : read(next, minBytes - bytes, true);
            if (read == null) {
                return bytes;
            }
            @Nullable LogSlice slice = read.slice();
            if (slice == null) {
                break; // An error, or deleted records: acquiring deals with both.
            }
            // Remote records may be evicted while the fetch waits for more.
            bytes += read.isRemote() ? minBytes - bytes : Math.min(slice.sizeInBytes(), minBytes - bytes);
            from = slice.nextOffset();
            LogSlices.close(slice);
        }
        return MinBytesWait.ENOUGH;
    }

    SharePartitionStatus status(ShareGroupConfig rules) {
        return new SharePartitionStatus(
                key.groupId(),
                partition,
                acknowledgedRecords,
                inFlight.lockedRecords(),
                rules.maxLocks(),
                inFlight.delayedTimes(),
                inFlight.isBlocked(),
                inFlight.pendingDeadLetterCount(),
                rules.deadLetterTopic(),
                deadLetterWriter.failure());
    }

    boolean isIdle() {
        return inFlight.isIdle() && writer.isIdle();
    }

    AcquisitionResult acquire(String member, AcquireLimits limits, ShareGroupConfig rules) {
        scanner.configure(rules);
        List<LogSlice> slices = new ArrayList<>(1);
        List<OffsetSpan<Integer>> acquired = new ArrayList<>(1);
        long nowMs = context.now().monotonicMs();
        boolean unchecked = false;
        AcquireLimits remaining = limits;
        long from = 0;
        int bytes = 0;
        while (!remaining.isExhausted() && canDeliver(rules) && slices.size() < SLICES_MAX) {
            int maxRecords = Math.min(remaining.records(), inFlight.acquirableCount(rules));
            @Nullable OffsetSpan<Boolean> next = inFlight.next(from, maxRecords, rules);
            boolean alone = next != null && next.value();
            if (next == null || (alone && !slices.isEmpty())) {
                break;
            }
            int bytesMax = slices.isEmpty()
                    ? remaining.bytes()
                    : Math.min(remaining.bytes(), LogSlices.JOINED_BYTES_MAX - bytes);
            @Nullable PartitionReadResult read = read(next, bytesMax, remaining.minOneBatch());
            long localStart = localStartIfStoreIsLate(next, read, rules, nowMs);
            if (localStart > from) {
                prefetching = false;
                from = localStart;
                continue;
            }
            if (read == null) {
                break;
            }
            @Nullable LogSlice slice = read.slice();
            if (slice == null) {
                if (handleDeleted(next, read, remaining)) {
                    continue;
                }
                return slices.isEmpty() ? AcquisitionResult.failed(read.error()) : result(slices, acquired, unchecked);
            }
            int limit = alone ? 1 : remaining.exact() ? maxRecords : Integer.MAX_VALUE;
            List<OffsetSpan<Integer>> more =
                    inFlight.acquire(member, next.first(), slice.nextOffset() - 1, limit, rules, nowMs);
            slices.add(slice);
            acquired.addAll(more);
            unchecked |= read.cold() && !scanner.isFresh(slice);
            bytes += slice.sizeInBytes();
            from = slice.nextOffset();
            remaining = alone
                    ? AcquireLimits.NONE
                    : remaining.minus(more.stream().mapToLong(OffsetSpan::size).sum(), slice.sizeInBytes());
        }
        return result(slices, acquired, unchecked);
    }

    /**
     * A delayed or released record may be in the bucket while newer ones are local. Those must not wait for a store that
     * is down.
     *
     * @param read of {@code records}; null after a miss
     * @return the offset from which to deliver local records instead; -1 if there are none, or no reason
     */
    private long localStartIfStoreIsLate(
            OffsetSpan<?> records, @Nullable PartitionReadResult read, ShareGroupConfig rules, long nowMs) {
        @Nullable PartitionAccess led = context.replicas().access(partition);
        @Nullable PartitionTier tier = led == null ? null : led.tier();
        if (tier == null || records.first() >= tier.localReadableStart()) {
            return -1;
        }
        boolean unavailable = read == null || read.error() == ErrorCode.KAFKA_STORAGE_ERROR;
        downloadSinceMs = unavailable ? Math.min(downloadSinceMs, nowMs) : Long.MAX_VALUE;
        return unavailable
                        && nowMs - downloadSinceMs >= tier.services().settings().fetchMaxWaitMs()
                        && inFlight.next(tier.localReadableStart(), 1, rules) != null
                ? tier.localReadableStart()
                : -1;
    }

    /** Returns null on a miss in the page cache or the remote log's cache; waiting fetches are woken after the prefetch. */
    private @Nullable PartitionReadResult read(OffsetSpan<?> records, int bytesMax, boolean minOneBatch) {
        try {
            PartitionReadResult read = context.replicas()
                    .readBetween(
                            partition,
                            leaderEpoch,
                            records.first(),
                            records.last(),
                            bytesMax,
                            minOneBatch,
                            reader,
                            onDownloaded);
            prefetching = read.isLoading();
            return prefetching ? null : read;
        } catch (PageCacheMissException miss) {
            prefetching = true;
            context.replicas().prefetch(miss, this::onPrefetched);
            return null;
        }
    }

    private void onPrefetched() {
        prefetching = false;
        changed.run();
    }

    /**
     * Whether the read was empty because retention or compaction deleted the records; if so, they are marked as
     * finished.
     */
    private boolean handleDeleted(OffsetSpan<?> records, PartitionReadResult read, AcquireLimits limits) {
        if (read.error() == ErrorCode.OFFSET_OUT_OF_RANGE) {
            inFlight.onLogStart(read.logStartOffset());
            return true;
        }
        if (read.error() == ErrorCode.NONE && limits.minOneBatch()) {
            inFlight.markDeleted(records.first(), records.last());
            return true;
        }
        return false;
    }

    private AcquisitionResult result(List<LogSlice> slices, List<OffsetSpan<Integer>> acquired, boolean unchecked) {
        AcquisitionResult acquiredRecords = new AcquisitionResult(ErrorCode.NONE, slices, acquired, unchecked);
        context.stats().acquired.add(acquiredRecords.records());
        return acquiredRecords;
    }

    /** The acquired records are corrupt from {@code offset} on: undoes the acquisition and starts a repair. */
    void onCorruptBatch(String member, AcquisitionResult acquiredRecords, long offset) {
        inFlight.undoAcquire(member, acquiredRecords.acquired());
        scanner.reportCorrupt(offset);
    }

    void acknowledge(
            String member,
            List<OffsetSpan<Acknowledgement.Type>> acknowledgements,
            ShareGroupConfig rules,
            Consumer<ErrorCode> then) {
        long renewals = acknowledgements.stream()
                .filter(span -> span.value() == Acknowledgement.Type.RENEW)
                .count();
        if ((renewals > 0 && !rules.renewEnabled())
                || !inFlight.acknowledge(
                        member, acknowledgements, rules, context.now().monotonicMs())) {
            then.accept(ErrorCode.INVALID_RECORD_STATE);
            return;
        }
        for (OffsetSpan<Acknowledgement.Type> span : acknowledgements) {
            context.stats().acknowledged(span.value()).add(span.size());
            acknowledgedRecords += span.size();
        }
        if (renewals == acknowledgements.size()) {
            then.accept(ErrorCode.NONE);
        } else {
            writer.await(then);
        }
    }

    void release(String member, ShareGroupConfig rules) {
        inFlight.releaseAll(member, rules);
    }

    /**
     * @param error the error for acknowledgements that are not yet persisted
     */
    void close(ErrorCode error) {
        updateGauges(0, 0, 0);
        scanner.end();
        deadLetterWriter.end();
        writer.end(error);
    }
}
