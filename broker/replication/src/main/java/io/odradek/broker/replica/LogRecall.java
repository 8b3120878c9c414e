package io.odradek.broker.replica;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.broker.remote.rebuild.BucketReader;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.store.FutureLog;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.broker.replica.store.RecalledLog;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds one replica's log from the log start offset after tiering was switched off. A future log is filled from the
 * bucket and then with the committed local records, while the replica stays online; it is suspended only for the swap.
 * Confined to its event loop; one step runs at a time.
 */
final class LogRecall {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecall.class);

    private static final int REMOTE_CHUNK_BYTES_MAX = 8 << 20;
    private static final int LOCAL_CHUNK_BYTES = 1 << 20;
    private static final int HEAP_DIVISOR = 128;
    private static final long POLL_NANOS = 50_000_000;

    /** After this many failures in a row, an object that is missing or corrupt lets other partitions go first. */
    private static final int OBJECT_FAILURES_MAX = 5;

    /** Receives the end of a recall, which frees its turn. */
    interface Listener {
        /** @param failure null if it succeeded or was cancelled */
        void onEnded(@Nullable String failure);
    }

    /** Work for an I/O thread. */
    @FunctionalInterface
    private interface IoStep {
        void run() throws IOException;
    }

    private final ShardContext context;
    private final SuspendableReplicas replicas;
    private final LogStore store;
    private final AssignedPartition assigned;
    private final HostedPartition hosted;
    private final PartitionTier tier;
    private final PartitionLog source;
    private final Listener listener;
    private final BucketReader bucket;
    private final NonBlockingReader reader = new NonBlockingReader();

    /** Handed back and forth between the event loop and the I/O thread of a step. */
    private @Nullable RecalledLog copy;

    /** The copy has everything below it; -1 until it exists. */
    private long copiedTo = -1;

    /** The leader epoch of the last record that was copied from the local log, which shows a truncation since. */
    private int lastLocalEpoch = -1;

    private boolean caughtUp;
    private int failures;
    private boolean cancelled;

    LogRecall(
            ShardContext context,
            SuspendableReplicas replicas,
            LogStore store,
            HostedPartition hosted,
            PartitionTier tier,
            Listener listener) {
        this.context = context;
        this.replicas = replicas;
        this.store = store;
        this.assigned = Objects.requireNonNull(replicas.get(hosted.key()));
        this.hosted = hosted;
        this.tier = tier;
        this.source = hosted.log();
        this.listener = listener;
        this.bucket = new BucketReader(tier.services(), hosted.key());
    }

    long copiedTo() {
        return copiedTo;
    }

    /** Stops at the next step and deletes the copy. */
    void cancel() {
        cancelled = true;
    }

    void step() {
        @Nullable RemoteLogHead head = tier.head();
        @Nullable RecalledLog target = copy;
        if (cancelled || head == null || tier.isClosed()) {
            end(null);
            return;
        }
        try {
            if (target == null) {
                begin(head);
            } else if (copiedTo < head.startOffset()) {
                long start = head.startOffset();
                lastLocalEpoch = -1;
                runOnIoThread(() -> target.future().log().truncateFullyAndStartAt(start), start);
            } else if (copiedTo < head.endOffset()) {
                copyRemote(target, head);
            } else if (!continuesLocally()) {
                end(null);
            } else if (caughtUp || copiedTo >= hosted.replica().highWatermark()) {
                swapWhenSafe(target, head);
            } else {
                copyLocal(target);
            }
        } catch (PageCacheMissException miss) {
            context.disk().prefetch(miss, this::step);
        } catch (LogException e) {
            context.disk().logFailed(hosted.access(), e);
            end(LogException.reason(e));
        }
    }

    private void begin(RemoteLogHead head) throws PageCacheMissException, LogException {
        long start = head.startOffset();
        long tailStart = Math.max(head.nextUploadOffset(), source.logStartOffset());
        long bytes = (head.endOffset() > start ? head.manifest().bytes() : 0)
                + reader.tryRead(() -> source.sizeInBytesFrom(tailStart));
        var id = new UUID(
                tier.services().random().nextLong(), tier.services().random().nextLong());
        LogConfig config = assigned.settings.log();
        runOnIoThread(
                () -> {
                    FutureLog future =
                            store.futures().openBeside(source, bytes, hosted.key(), hosted.topic(), id, start);
                    future.log().reconfigure(config);
                    copy = new RecalledLog(store, future);
                    LOG.info(
                            "Copying {} back from the bucket: about {} bytes from offset {} on",
                            hosted.access(),
                            bytes,
                            start);
                },
                start);
    }

    private void copyRemote(RecalledLog target, RemoteLogHead head) {
        if (tier.services().cache().isQuotaExceeded()) {
            Shard.Timer _ = context.loop().schedule(this::step, POLL_NANOS);
            return;
        }
        long chunkBytes = Math.min(
                tier.services().heapBytes() / HEAP_DIVISOR,
                tier.services().settings().fetchBytesPerSecond());
        var _ = bucket.read(head, copiedTo, (int) Math.min(REMOTE_CHUNK_BYTES_MAX, chunkBytes))
                .whenComplete((chunk, failure) -> context.loop().execute(() -> {
                    if (failure != null) {
                        onReadFailed(ObjectStoreException.of(failure));
                        return;
                    }
                    failures = 0;
                    tier.resolve(TieringProblem.Kind.RECALL_FAILED);
                    tier.services().cache().chargeQuota(chunk.sizeInBytes());
                    long nowMs = context.wallClockMs();
                    runOnIoThread(
                            () -> {
                                store.futures().requireSpace(target.future().directory(), chunk.sizeInBytes());
                                target.appendRemote(chunk.batches(), chunk.epochs(), chunk.nextOffset(), nowMs);
                            },
                            chunk.nextOffset());
                }));
    }

    /** An outage keeps what has been copied. */
    private void onReadFailed(ObjectStoreException failure) {
        String reason = "Failed to read offset %d: %s".formatted(copiedTo, failure.getMessage());
        tier.onReadFailed(failure);
        if (++failures >= OBJECT_FAILURES_MAX && failure.isDamage()) {
            end(reason);
            return;
        }
        if (!cancelled) {
            tier.report(TieringProblem.Kind.RECALL_FAILED, reason);
        }
        Shard.Timer _ = context.loop().schedule(this::step, tier.services().retryDelayNanos(failures));
    }

    /** False if an unclean election has truncated records that were copied, or the local log begins later. */
    private boolean continuesLocally() {
        return source.logStartOffset() <= copiedTo
                && copiedTo <= source.logEndOffset()
                && (lastLocalEpoch < 0
                        || copiedTo == source.logStartOffset()
                        || source.epochAt(copiedTo - 1) == lastLocalEpoch);
    }

    private void copyLocal(RecalledLog target) throws PageCacheMissException, LogException {
        long committed = hosted.replica().highWatermark();
        if (!(reader.tryRead(() -> source.read(copiedTo, LOCAL_CHUNK_BYTES, committed, true))
                instanceof LogSlice slice)) {
            caughtUp = true;
            step();
            return;
        }
        long next = slice.nextOffset();
        boolean last = next >= committed;
        long nowMs = context.wallClockMs();
        lastLocalEpoch = source.epochAt(next - 1);
        caughtUp = last;
        runOnIoThread(
                () -> {
                    target.appendLocal(slice, nowMs);
                    store.futures().requireSpace(target.future().directory(), 0);
                    if (last) {
                        target.flush();
                    }
                },
                next);
    }

    private void swapWhenSafe(RecalledLog target, RemoteLogHead head) {
        if (!replicas.canSuspend(hosted) || source.isTruncationPending()) {
            caughtUp = false;
            Shard.Timer _ = context.loop().schedule(this::step, POLL_NANOS);
            return;
        }
        // The cleaner starts over, because it has seen none of the recalled records.
        var state = new LogCheckpoint(
                hosted.topic(),
                hosted.key().partition(),
                hosted.replica().highWatermark(),
                source.logEndOffset(),
                head.startOffset(),
                0);
        long from = copiedTo;
        long nowMs = context.wallClockMs();
        Runnable reopen = replicas.suspend(hosted);
        hosted.close(() -> {
            source.whenUnusable(_ -> {});
            context.disk()
                    .run(
                            hosted.log().directory(),
                            () -> target.replace(
                                    source,
                                    from,
                                    state,
                                    nowMs,
                                    swapped -> context.loop().execute(() -> onSwapped(swapped, reopen))));
        });
    }

    private void onSwapped(boolean swapped, Runnable reopen) {
        if (swapped) {
            LOG.info("Copied {} back from the bucket", hosted.access());
        }
        assigned.recalled = swapped;
        listener.onEnded(swapped ? null : "Failed to replace the local log; see the server log");
        reopen.run();
    }

    private void runOnIoThread(IoStep work, long copiedAfterwards) {
        context.disk()
                .run(
                        hosted.log().directory(),
                        () -> {
                            try {
                                work.run();
                                return Optional.<IOException>empty();
                            } catch (IOException e) {
                                return Optional.of(e);
                            }
                        },
                        failure -> {
                            if (failure.isPresent()) {
                                hosted.repairIfCorrupt(copiedTo, failure.get());
                                end(LogException.reason(failure.get()));
                            } else {
                                copiedTo = copiedAfterwards;
                                step();
                            }
                        });
    }

    private void end(@Nullable String failure) {
        @Nullable RecalledLog discarded = copy;
        copy = null;
        if (discarded == null) {
            listener.onEnded(failure);
            return;
        }
        // The next recall needs the space.
        context.disk().run(hosted.log().directory(), () -> {
            store.futures().discard(discarded.future(), hosted.topic(), hosted.key());
            context.loop().execute(() -> listener.onEnded(failure));
        });
    }
}
