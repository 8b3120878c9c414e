package io.odradek.broker.mirror.fetch;

import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.retry.Backoff;
import io.odradek.config.MirrorKeys;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.log.batch.BatchIdentity;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.batch.SourceBatches;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.control.mirror.MirrorFailure;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import io.odradek.wire.control.mirror.PartitionReport;
import io.odradek.wire.control.mirror.TopicRef;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.offline.RecoveryGeneration;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One mirror partition in one leader epoch of this broker. {@link #step} compares the metadata with what the partition is
 * doing, and takes the next step; it may be called at any time. Confined to its event loop.
 */
final class MirroredPartition {
    private static final Logger LOG = LoggerFactory.getLogger(MirroredPartition.class);

    /** A deposed leader of the source may report a short log, so that is believed only from several in a row. */
    private static final int SHORT_REPORTS_MIN = 3;

    /** A longer jump is taken for corruption. The highest are those of a source that was restored many times. */
    private static final long OFFSET_MAX =
            (RecoveryGeneration.MAX + 1) * RecoveryGeneration.RECORD_OFFSETS_PER_GENERATION;

    private final MirrorFetcher fetcher;
    private final ShardMirrors shard;
    private final String topic;
    private final TopicRef ref;
    private final PartitionKey key;
    private final int leaderEpoch;
    private final SourceProgress source;
    private final Backoff delayMs = Backoff.exponential(5, 1_000);
    private @Nullable MirrorLog log;
    private @Nullable Handover handover;
    private MirrorFetcher.@Nullable Location location;
    private @Nullable SourceBroker broker;
    private @Nullable MirrorException problem;
    private CopyStage stage = CopyStage.LOCATING;

    /** The last step that asked the source. It is given up when the copy ends, because the source may never answer. */
    private CompletableFuture<Boolean> sourceStep = CompletableFuture.completedFuture(false);

    /** A failover would keep at least what the source had at this time. */
    private long recoverableMs = -1;

    private int shortReports;
    private boolean busy;
    private boolean deleting;
    private boolean scheduled;
    private boolean closed;

    /** @param previous this partition in an earlier leader epoch */
    MirroredPartition(
            MirrorFetcher fetcher,
            String topic,
            TopicRef ref,
            PartitionImage partition,
            @Nullable MirroredPartition previous) {
        this.fetcher = fetcher;
        this.shard = fetcher.shard();
        this.topic = topic;
        this.ref = ref;
        this.key = new PartitionKey(Uuids.fromProto(ref.getTopicId()), partition.partition());
        this.leaderEpoch = partition.leaderEpoch();
        this.source = previous != null && previous.ref.equals(ref)
                ? previous.source
                : new SourceProgress(shard.loop().wallClockMs());
        fetcher.add(this);
    }

    boolean isCurrent(TopicRef currentRef, int currentEpoch) {
        return ref.equals(currentRef) && leaderEpoch == currentEpoch;
    }

    String topic() {
        return topic;
    }

    PartitionKey key() {
        return key;
    }

    MirrorFetcher.Location location() {
        return Objects.requireNonNull(location);
    }

    private MirrorTopic mirrored() {
        return Objects.requireNonNull(shard.image().mirrors().topic(key.topicId()));
    }

    private MirrorPartitionRecord state() {
        return mirrored().partition(key.partition());
    }

    /** Null while this broker cannot act as the leader. */
    private @Nullable MirrorLog openLog() {
        @Nullable HostedPartition hosted = shard.leader(key, leaderEpoch);
        if (log != null && !log.hosted().equals(hosted)) {
            stopFetching();
            log = null;
        }
        if (log == null && hosted != null) {
            log = new MirrorLog(hosted);
            handover = new Handover(log);
        }
        return log;
    }

    void step() {
        if (closed) {
            return;
        }
        @Nullable MirrorLog open = openLog();
        MirrorTopic mirrored = mirrored();
        MirrorPartitionRecord state = state();
        if (!mirrored.isCopying() || state.hasFailure()) {
            stopFetching();
            stage = CopyStage.LOCATING;
            problem = null;
            sourceStep.complete(false);
        }
        if (busy
                || state.getParting().getSealed()
                || (mirrored.isRunning() && (!mirrored.isCopying() || state.hasFailure()))) {
            return;
        }
        try {
            if (open == null) {
                later();
            } else if (!mirrored.isRunning()) {
                await(Objects.requireNonNull(handover).end(mirrored, source).thenCompose(this::report));
            } else if (stage instanceof CopyStage.Failing(MirrorFailure failure)) {
                await(report(Optional.of(PartitionReport.newBuilder().setFailure(failure))));
            } else if (state.hasRejoin()) {
                await(report(Objects.requireNonNull(handover).join(state.getRejoin())));
            } else {
                copy(open);
            }
        } catch (MirrorException e) {
            onError(e);
        }
    }

    /** Completes with false: whether the report has had an effect, only the metadata shows. */
    private CompletableFuture<Boolean> report(Optional<PartitionReport.Builder> report) {
        return report.map(found -> shard.report(
                        fetcher.settings().name(),
                        found.setTopic(ref)
                                .setPartition(key.partition())
                                .setLeaderEpoch(leaderEpoch)
                                .build()))
                .orElseGet(() -> CompletableFuture.completedFuture(false))
                .thenApply(sent -> {
                    if (sent && !closed && state().hasParting()) {
                        delayMs.reset();
                    }
                    return false;
                });
    }

    /** @param work completes with whether the next step can follow at once */
    private void await(CompletableFuture<Boolean> work) {
        busy = true;
        var _ = work.whenComplete((next, cause) -> {
            busy = false;
            if (cause != null) {
                onError(MirrorException.of(cause));
            } else if (next) {
                step();
            } else {
                later();
            }
        });
    }

    private void awaitSource(CompletableFuture<Boolean> work) {
        sourceStep = work;
        await(work);
    }

    private void later() {
        if (!scheduled && !closed) {
            scheduled = true;
            Shard.Timer _ = shard.loop()
                    .schedule(
                            () -> {
                                scheduled = false;
                                step();
                            },
                            TimeUnit.MILLISECONDS.toNanos(delayMs.next()));
        }
    }

    // ------------------------------------------------------------------ copying

    private void copy(MirrorLog open) {
        if (!open.isLoaded()) {
            await(open.load());
        } else if (stage instanceof CopyStage.Locating) {
            Optional<MirrorFetcher.Location> cached =
                    location == null ? fetcher.cached(topic, key.partition()) : Optional.empty();
            awaitSource(cached.map(CompletableFuture::completedFuture)
                    .orElseGet(() -> fetcher.locate(topic, key.partition()))
                    .thenApply(this::onLocated));
        } else if (stage instanceof CopyStage.Skipping && open.start() < open.end()) {
            // These records go first: the markers of their open transactions were skipped.
            await(open.isCommitted() ? open.deleteBefore(open.end()) : CompletableFuture.completedFuture(false));
        } else if (!open.acceptsMore()) {
            leaveBroker();
            fetcher.setThrottledByLog(this, open.hosted().replica().hasMinIsr());
            later();
        } else {
            if (broker == null) {
                fetcher.setThrottledByLog(this, false);
                broker = fetcher.broker(location().leader());
                broker.add(this);
            }
            followLogStart(open);
        }
    }

    private boolean onLocated(MirrorFetcher.Location found) {
        if (!closed && !found.topic().mayBeSourceOf(mirrored())) {
            diverged("The topic was deleted and created again at the source.");
        } else {
            location = found;
            stage = CopyStage.VERIFYING;
        }
        return true;
    }

    /** While there is a cut, the records that its groups have yet to read stay. */
    private void followLogStart(MirrorLog open) {
        MirrorTopic mirrored = mirrored();
        long wanted = shard.image().mirrors().endsAtCheckpoint(mirrored)
                ? MirrorTopic.at(mirrored.checkpoint().getStartOffsetsList(), key.partition())
                : source.start();
        long possible = Math.min(wanted, open.watermark());
        if (deleting || wanted <= open.start() || !isCopying()) {
            return;
        }
        if (possible > open.start()) {
            deleting = true;
            var _ = open.deleteBefore(possible).whenComplete((_, _) -> {
                deleting = false;
                later();
            });
        } else {
            later();
        }
    }

    long fetchOffset() {
        MirrorLog open = Objects.requireNonNull(log);
        if (stage instanceof CopyStage.Skipping(long offset)) {
            return offset;
        }
        return isCopying()
                ? open.end()
                : open.last().map(BatchIdentity::lastOffset).orElse(open.end());
    }

    /** @param records valid until this returns */
    void onResponse(FetchResponse.PartitionData data, ByteBuffer records) {
        @Nullable MirrorLog open = openLog();
        if (open == null || broker == null) {
            later();
            return;
        }
        try {
            switch (ErrorCode.forCode(data.errorCode())) {
                case NONE -> {
                    // A new partition of a restored source serves a lower offset from its log start.
                    if (data.logStartOffset() > fetchOffset()) {
                        onOutOfRange(open);
                    } else {
                        onRecords(open, data, records);
                    }
                }
                case OFFSET_OUT_OF_RANGE -> onOutOfRange(open);
                case TOPIC_AUTHORIZATION_FAILED -> throw MirrorFetcher.denied();
                default -> MirrorException.check(data.errorCode(), "fetch from the source");
            }
        } catch (MalformedRecordException e) {
            onError(corrupt(open, String.valueOf(e.getMessage())));
        } catch (MirrorException e) {
            onError(e);
        }
    }

    private static MirrorException corrupt(MirrorLog open, String reason) {
        return new MirrorException(
                ErrorCode.CORRUPT_MESSAGE,
                "The source sent corrupt records after offset %d: %s.".formatted(open.end() - 1, reason));
    }

    private void onRecords(MirrorLog open, FetchResponse.PartitionData data, ByteBuffer records) {
        SourceBroker from = Objects.requireNonNull(broker);
        if (isCopying()) {
            source.confirm(open.watermark(), from.respondedMs());
        }
        if (recoveryOffset(open) >= open.watermark()) {
            recoverableMs = source.caughtUpMs();
        }
        long asked = fetchOffset();
        ByteBuffer batches = SourceBatches.from(records, asked);
        if (stage instanceof CopyStage.Skipping(long offset)) {
            stage = skipGap(open, offset, batches, data.highWatermark()) ? CopyStage.COPYING : stage;
        } else if (stage instanceof CopyStage.Verifying) {
            batches = verify(open, batches);
        }
        if (isCopying() && batches.hasRemaining()) {
            append(open, batches, data.highWatermark());
        }
        if (!(stage instanceof CopyStage.Failing)) {
            source.observe(
                    data.logStartOffset(),
                    data.highWatermark(),
                    open.watermark(),
                    shard.loop().wallClockMs());
            recovered();
            if (fetchOffset() != asked) {
                from.moved(this);
            }
        }
        step();
    }

    /** Returns whether the log now ends where the source's records continue. */
    private boolean skipGap(MirrorLog open, long skipTo, ByteBuffer batches, long sourceEnd) {
        long nowMs = shard.loop().wallClockMs();
        if (batches.hasRemaining()) {
            RecordBatchView next = new RecordBatchView().wrap(batches, 0);
            open.skipTo(next.baseOffset(), Math.min(nowMs, next.maxTimestamp()));
        } else if (sourceEnd <= skipTo) {
            open.skipTo(skipTo, nowMs);
        } else {
            return false;
        }
        return true;
    }

    /** Compares the last batch with the source's, and returns the batches that follow it. */
    private ByteBuffer verify(MirrorLog open, ByteBuffer batches) {
        Optional<BatchIdentity> last = open.last();
        if (last.isPresent() && !batches.hasRemaining()) {
            return batches;
        }
        RecordBatchView first = new RecordBatchView().wrap(batches, 0);
        if (last.isEmpty() || first.baseOffset() > last.get().lastOffset()) {
            stage = CopyStage.COPYING;
            return batches;
        }
        if (last.get().isSameAs(BatchIdentity.of(first))) {
            stage = CopyStage.COPYING;
        } else {
            diverged("The source has another record at offset %d: it was truncated, or created again."
                    .formatted(last.get().lastOffset()));
        }
        return batches.slice(first.sizeInBytes(), batches.remaining() - first.sizeInBytes());
    }

    private void append(MirrorLog open, ByteBuffer batches, long sourceEnd) {
        long first = new RecordBatchView().wrap(batches, 0).baseOffset();
        if (first - open.end() > OFFSET_MAX) {
            throw corrupt(open, "its offsets jump too far");
        }
        if (mayHaveMissedTombstones(open, batches)) {
            fail(MirrorFailure.newBuilder()
                    .setSkipBelow(sourceEnd)
                    .setMessage(
                            "It was behind for longer than delete.retention.ms, and the source has compacted the records after offset %d, so deletions and transaction markers may be missing. --recover accepts that. To copy it from the start, stop it with --force, delete it and start it again."
                                    .formatted(open.end() - 1)));
            return;
        }
        open.beginEpochBefore(first);
        open.append(batches).ifPresent(rejected -> {
            if (rejected.reason() != RejectReason.UNEXPECTED_OFFSET) {
                throw corrupt(open, rejected.message());
            }
            diverged("The source's batches do not continue at offset %d: it was truncated, or created again."
                    .formatted(open.end()));
        });
    }

    /**
     * A tombstone stays for {@code delete.retention.ms} after it was written. Any that is missing was written after the
     * records that precede it, and after the last moment at which everything had arrived.
     */
    private boolean mayHaveMissedTombstones(MirrorLog open, ByteBuffer batches) {
        OptionalLong precedingMs = open.hosted().isCompacted() && open.start() < open.end()
                ? SourceBatches.timestampBeforeHole(
                        batches, open.end(), state().getFirstCopy() ? 0 : state().getMaySkipBelow())
                : OptionalLong.empty();
        if (precedingMs.isEmpty()) {
            return false;
        }
        MirrorTopicRecord record = mirrored().record();
        long recordsMs = Math.max(precedingMs.getAsLong(), open.lastTimestampMs());
        // After a failback, the log is older than the mirror.
        long startedMs = record.getReplacedFromCount() == 0 || recordsMs < 0 ? record.getStartedMs() : -1;
        long writtenAfterMs = Math.max(Math.max(recordsMs, startedMs), source.caughtUpMs());
        return shard.loop().wallClockMs() - writtenAfterMs
                > shard.host().replicas().topicConfig(shard.image(), topic, TopicKeys.DELETE_RETENTION_MS);
    }

    private void onOutOfRange(MirrorLog open) {
        leaveBroker();
        SourceClient client = fetcher.client();
        MetadataResponse.MetadataResponsePartition partition = location().partition();
        awaitSource(client.offset(topic, partition, SourceClient.EARLIEST)
                .thenCombine(client.offset(topic, partition, SourceClient.LATEST), (start, end) -> {
                    if (!closed && open.equals(log)) {
                        onSourceRange(open, start, end);
                    }
                    return false;
                }));
    }

    private void onSourceRange(MirrorLog open, long start, long end) {
        if (end < open.end() && ++shortReports < SHORT_REPORTS_MIN) {
            fetcher.client().rotate();
            throw MirrorException.retriable("The source's log ends at offset " + end + ".");
        } else if (end < open.end()) {
            diverged("The source ends at offset %d, but this copy at %d: it was truncated, or created again."
                    .formatted(end, open.end()));
        } else if (start == open.end()) {
            stage = CopyStage.COPYING;
        } else if (start > open.end() && start <= state().getMaySkipBelow() && start - open.end() <= OFFSET_MAX) {
            stage = new CopyStage.Skipping(start);
        } else if (start > open.end()
                && fetcher.settings().matches(MirrorKeys.GAPS, topic)
                && start - open.end() <= OFFSET_MAX) {
            LOG.warn(
                    "Skipping the offsets {} to {} of {}-{}, which the source deleted before they were copied",
                    open.end(),
                    start - 1,
                    topic,
                    key.partition());
            stage = new CopyStage.Skipping(start);
        } else if (start > open.end()) {
            fail(MirrorFailure.newBuilder()
                    .setSkipBelow(end)
                    .setMessage(
                            "The source deleted the offsets %d to %d before they were copied. --recover skips them, and deletes the earlier records here too."
                                    .formatted(open.end(), start - 1)));
        }
    }

    // ------------------------------------------------------------------ failures

    private void diverged(String message) {
        fail(
                MirrorFailure.newBuilder()
                        .setDiverged(true)
                        .setMessage(
                                message
                                        + " Nothing was deleted here. To copy it from the start, stop it with --force, delete it and start it again."));
    }

    private void fail(MirrorFailure.Builder cause) {
        stopFetching();
        stage = new CopyStage.Failing(cause.build());
        shortReports = 0;
        LOG.error(
                "Mirror {} stopped copying {}-{}. {}",
                fetcher.settings().name(),
                topic,
                key.partition(),
                cause.getMessage());
    }

    /** Starts again from the source's metadata, after a delay. */
    void onError(MirrorException cause) {
        stopFetching();
        if (!closed && cause.needsOperator() && (problem == null || !problem.needsOperator())) {
            LOG.warn(
                    "Mirror {} cannot copy {}-{}; retrying. {}",
                    fetcher.settings().name(),
                    topic,
                    key.partition(),
                    cause.getMessage());
        }
        problem = cause;
        later();
    }

    private void recovered() {
        problem = null;
        shortReports = 0;
        delayMs.reset();
    }

    private void leaveBroker() {
        if (broker != null) {
            if (isCopying() && log != null) {
                source.confirm(log.watermark(), broker.respondedMs());
            }
            broker.remove(this);
            broker = null;
        }
    }

    private void stopFetching() {
        leaveBroker();
        fetcher.setThrottledByLog(this, false);
        stage = stage instanceof CopyStage.Failing ? stage : CopyStage.LOCATING;
    }

    private boolean isCopying() {
        return stage instanceof CopyStage.Copying;
    }

    /** A failover to a cut gives up what follows the first later commit. */
    private long recoveryOffset(MirrorLog open) {
        MirrorTopic mirrored = mirrored();
        long cut = MirrorTopic.at(mirrored.checkpoint().getEndOffsetsList(), key.partition());
        return shard.image().mirrors().endsAtCheckpoint(mirrored) && open.mayHaveMarkerFrom(cut)
                ? Math.min(cut, open.watermark())
                : open.watermark();
    }

    PartitionProgress progress() {
        MirrorTopic mirrored = mirrored();
        @Nullable MirrorLog open = log;
        long offset = open == null || state().hasRejoin() ? -1 : open.watermark();
        if (broker != null && isCopying()) {
            source.confirm(offset, broker.respondedMs());
        }
        String message = problem != null ? problem.getMessage() : "";
        if (open != null && !open.hosted().replica().hasMinIsr()) {
            message =
                    "It has fewer in-sync replicas than min.insync.replicas, or in fewer racks than min.insync.racks.";
        }
        boolean failed = mirrored.isRunning() && (state().hasFailure() || (problem != null && problem.needsOperator()));
        long nowMs = shard.loop().wallClockMs();
        long lagMs = source.lagMs(offset, nowMs);
        long recoveryOffset = open == null || offset < 0 ? -1 : recoveryOffset(open);
        long cutMs =
                Math.max(mirrored.checkpoint().getTakenMs(), mirrored.record().getStartedMs());
        return new PartitionProgress(
                mirrored.mirror(),
                topic,
                key.partition(),
                failed ? MirrorState.FAILED : mirrored.state(),
                failed && state().hasFailure() ? state().getFailure().getMessage() : message,
                source.end(),
                offset,
                lagMs,
                recoveryOffset,
                recoveryOffset < offset ? Math.max(lagMs, nowMs - Math.max(cutMs, recoverableMs)) : lagMs,
                source.quietMs());
    }

    void close() {
        stopFetching();
        closed = true;
        fetcher.remove(this);
    }
}
