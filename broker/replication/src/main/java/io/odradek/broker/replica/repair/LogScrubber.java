package io.odradek.broker.replica.repair;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.config.LogKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically re-reads an event loop's committed records at a bounded rate and verifies their CRCs, so that disk
 * corruption is repaired while another replica still has a valid copy. Confined to its event loop.
 *
 * <p>A pass reads only what existed when it began, so it ends however fast a partition grows. The first pass, soon
 * after startup, reads only what earlier processes wrote; newer records were just validated on append.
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

    /** The part of one partition that a pass reads. */
    private record ScrubRange(PartitionKey key, long endOffset) {}

    /**
     * @param partitionKeys supplies the current partitions
     * @param partitionLookup looks one up; returns null once it is offline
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

    /** Most partitions are idle, and should not keep files open that only the scrubber used. */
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

    /** Verifies the next chunk of the partition, or moves on to the next partition. */
    private void step() {
        ScrubRange range = Objects.requireNonNull(current, "no scrub pass is in progress");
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
            if (reader.tryRead(() -> partition.log().read(from, STEP_BYTES, committed, true))
                    instanceof LogSlice slice) {
                context.disk().run(slice.path(), () -> verify(partition, slice));
            } else {
                // A committed offset cannot be found, so a batch before it is corrupt.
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
                    "Failed to read {}-{} while scrubbing: {}",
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

    /** Starts a repair, which also verifies the rest of that segment. If another is running, the same chunk is read again. */
    private void onCorruption(PartitionAccess partition, long offset) {
        if (repairs.tryRepair(partition, offset)) {
            nextOffset = partition.log().segmentEnd(offset);
        }
        schedule(settings.nanosFor(STEP_BYTES), this::step);
    }

    /**
     * The settings of the scrubber, which re-reads committed records to detect disk corruption.
     *
     * @param intervalNanos the time between the starts of two passes; 0 or less disables scrubbing
     * @param bytesPerSecond the read rate limit
     */
    public record ScrubSettings(long intervalNanos, long bytesPerSecond) {

        public static ScrubSettings of(BrokerConfig config) {
            return new ScrubSettings(
                    TimeUnit.MILLISECONDS.toNanos(config.get(LogKeys.SCRUB_INTERVAL_MS)),
                    config.get(LogKeys.SCRUB_BYTES_PER_SECOND));
        }

        /** Divides the rate limit among the event loops. */
        public ScrubSettings perShard(int shards) {
            return new ScrubSettings(intervalNanos, Math.max(1, bytesPerSecond / shards));
        }

        boolean isEnabled() {
            return intervalNanos > 0;
        }

        long nanosFor(long bytes) {
            return (long) (bytes * 1e9 / bytesPerSecond);
        }
    }
}
