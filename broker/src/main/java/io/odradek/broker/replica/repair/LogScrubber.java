package io.odradek.broker.replica.repair;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a shard's committed records over and over, at a bounded rate, and has repaired what a disk
 * changed, so that it is found while another replica still has it right. Confined to its shard.
 *
 * <p>A pass reads what was there when it began, and so it ends however fast a partition grows. The first, soon after the
 * start, reads what earlier processes wrote: the rest was checked a moment ago, on its way in.
 */
public final class LogScrubber {
    private static final Logger LOG = LoggerFactory.getLogger(LogScrubber.class);
    private static final int STEP_BYTES = 1 << 20;
    private static final long INITIAL_DELAY_NANOS = 60_000_000_000L;

    private final ShardContext context;
    private final ScrubSettings settings;
    private final Supplier<Collection<PartitionKey>> partitionKeys;
    private final Function<PartitionKey, @Nullable PartitionAccess> partitionLookup;
    private final SegmentRepairer repairs;
    private final ArrayDeque<ScrubRange> remaining = new ArrayDeque<>();
    private final NonBlockingReader reader = new NonBlockingReader();
    private @Nullable ScrubRange current;
    private long nextOffset;
    private long passStartNanos;
    private boolean closed;

    /** What a pass reads of one partition. */
    private record ScrubRange(PartitionKey key, long endOffset) {}

    /**
     * @param partitionKeys the partitions there are
     * @param partitionLookup one of them, null once it has left
     */
    public LogScrubber(
            ShardContext context,
            ScrubSettings settings,
            Supplier<Collection<PartitionKey>> partitionKeys,
            Function<PartitionKey, @Nullable PartitionAccess> partitionLookup,
            SegmentRepairer repairs) {
        this.context = context;
        this.settings = settings;
        this.partitionKeys = partitionKeys;
        this.partitionLookup = partitionLookup;
        this.repairs = repairs;
    }

    public void start() {
        if (settings.isEnabled()) {
            schedule(
                    Math.min(INITIAL_DELAY_NANOS, settings.intervalNanos()),
                    () -> beginPass(PartitionLog::endOffsetAtOpening));
        }
    }

    public void close() {
        closed = true;
    }

    private void schedule(long nanos, Runnable step) {
        var _ = context.loop()
                .schedule(
                        () -> {
                            if (!closed) {
                                step.run();
                            }
                        },
                        Math.max(1, nanos));
    }

    private void beginPass(ToLongFunction<PartitionLog> endOffset) {
        passStartNanos = context.now();
        for (PartitionKey key : partitionKeys.get()) {
            @Nullable PartitionAccess partition = partitionLookup.apply(key);
            if (partition != null) {
                remaining.add(new ScrubRange(key, endOffset.applyAsLong(partition.log())));
            }
        }
        nextPartition();
    }

    private void nextPartition() {
        closeFiles();
        current = remaining.poll();
        if (current == null) {
            long rest = settings.intervalNanos() - (context.now() - passStartNanos);
            schedule(rest, () -> beginPass(PartitionLog::logEndOffset));
            return;
        }
        nextOffset = -1;
        step();
    }

    /** Most partitions are idle: they do not keep the files open that were only looked at. */
    private void closeFiles() {
        @Nullable PartitionAccess partition = current == null ? null : partitionLookup.apply(current.key);
        if (partition != null) {
            try {
                partition.log().releaseHandles();
            } catch (LogException e) {
                context.disk().logFailed(partition, e);
            }
        }
    }

    /** Reads the next piece of the partition, or goes on to another. */
    private void step() {
        ScrubRange range = Objects.requireNonNull(current, "a pass is under way");
        @Nullable PartitionAccess partition = partitionLookup.apply(range.key);
        if (partition == null) {
            schedule(1, this::nextPartition);
            return;
        }
        long from = from(partition);
        long committed = partition.replica().highWatermark();
        if (from >= Math.min(committed, range.endOffset)) {
            schedule(1, this::nextPartition);
            return;
        }
        try {
            if (reader.tryRead(() -> partition.log().read(from, STEP_BYTES, committed, true)) instanceof LogSlice slice) {
                context.disk().run(() -> verify(partition, slice));
            } else {
                // Committed, and not to be found: something before it is not what it was.
                onCorruption(partition, from);
            }
        } catch (PageCacheMissException miss) {
            context.disk().prefetch(miss, () -> schedule(1, this::step));
        } catch (LogException e) {
            context.disk().logFailed(partition, e);
            schedule(1, this::nextPartition);
        }
    }

    private long from(PartitionAccess partition) {
        return Math.max(nextOffset, partition.log().logStartOffset());
    }

    private void verify(PartitionAccess partition, LogSlice slice) {
        int validBytes = -1;
        try (slice) {
            validBytes = slice.validBytes();
        } catch (IOException e) {
            LOG.warn(
                    "Reading {}-{} again failed: {}",
                    partition.topic(),
                    partition.key().partition(),
                    e.getMessage());
            context.disk().failed(partition, e);
        }
        boolean valid = validBytes == slice.sizeInBytes();
        context.loop().execute(() -> {
            if (closed) {
                return;
            }
            if (valid) {
                nextOffset = slice.nextOffset();
                schedule(settings.nanosFor(slice.sizeInBytes()), this::step);
            } else {
                onCorruption(partition, slice.firstOffset());
            }
        });
    }

    /** Somebody repairs it; the rest of that segment is read by the repair. */
    private void onCorruption(PartitionAccess partition, long offset) {
        repairs.onCorruption(partition, offset);
        nextOffset = partition.log().segmentEnd(offset);
        schedule(settings.nanosFor(STEP_BYTES), this::step);
    }
}
