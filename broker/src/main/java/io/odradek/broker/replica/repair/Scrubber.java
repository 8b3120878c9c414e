package io.odradek.broker.replica.repair;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ShardTools;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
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
public final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final int STEP_BYTES = 1 << 20;
    private static final long FIRST_AFTER_NANOS = 60_000_000_000L;

    private final ShardTools shard;
    private final Scrubbing settings;
    private final Supplier<Collection<PartitionKey>> all;
    private final Function<PartitionKey, @Nullable PartitionAccess> find;
    private final Repairs repairs;
    private final ArrayDeque<Stretch> left = new ArrayDeque<>();
    private final Impatience reader = new Impatience();
    private @Nullable Stretch at;
    private long next;
    private long passBegan;
    private boolean closed;

    /** What a pass reads of one partition. */
    private record Stretch(PartitionKey key, long endOffset) {}

    /**
     * @param all the partitions there are
     * @param find one of them, null once it has left
     */
    public Scrubber(
            ShardTools shard,
            Scrubbing settings,
            Supplier<Collection<PartitionKey>> all,
            Function<PartitionKey, @Nullable PartitionAccess> find,
            Repairs repairs) {
        this.shard = shard;
        this.settings = settings;
        this.all = all;
        this.find = find;
        this.repairs = repairs;
    }

    public void start() {
        if (settings.isOn()) {
            later(
                    Math.min(FIRST_AFTER_NANOS, settings.intervalNanos()),
                    () -> beginPass(PartitionLog::endOffsetAtOpening));
        }
    }

    public void close() {
        closed = true;
    }

    private void later(long nanos, Runnable step) {
        var _ = shard.loop()
                .schedule(
                        () -> {
                            if (!closed) {
                                step.run();
                            }
                        },
                        Math.max(1, nanos));
    }

    private void beginPass(ToLongFunction<PartitionLog> endOffset) {
        passBegan = shard.now();
        for (PartitionKey key : all.get()) {
            @Nullable PartitionAccess partition = find.apply(key);
            if (partition != null) {
                left.add(new Stretch(key, endOffset.applyAsLong(partition.log())));
            }
        }
        nextPartition();
    }

    private void nextPartition() {
        closeFiles();
        at = left.poll();
        if (at == null) {
            long rest = settings.intervalNanos() - (shard.now() - passBegan);
            later(rest, () -> beginPass(PartitionLog::logEndOffset));
            return;
        }
        next = -1;
        step();
    }

    /** Most partitions are idle: they do not keep the files open that were only looked at. */
    private void closeFiles() {
        @Nullable PartitionAccess partition = at == null ? null : find.apply(at.key);
        if (partition != null) {
            try {
                partition.log().releaseHandles();
            } catch (LogException e) {
                shard.disk().logFailed(partition, e);
            }
        }
    }

    /** Reads the next piece of the partition, or goes on to another. */
    private void step() {
        Stretch stretch = Objects.requireNonNull(at, "a pass is under way");
        @Nullable PartitionAccess partition = find.apply(stretch.key);
        if (partition == null) {
            later(1, this::nextPartition);
            return;
        }
        long from = from(partition);
        long committed = partition.replica().highWatermark();
        if (from >= Math.min(committed, stretch.endOffset)) {
            later(1, this::nextPartition);
            return;
        }
        try {
            if (reader.look(() -> partition.log().read(from, STEP_BYTES, committed, true)) instanceof LogSlice slice) {
                shard.disk().run(() -> check(partition, slice));
            } else {
                // Committed, and not to be found: something before it is not what it was.
                damaged(partition, from);
            }
        } catch (ColdRead cold) {
            shard.disk().bring(cold, () -> later(1, this::step));
        } catch (LogException e) {
            shard.disk().logFailed(partition, e);
            later(1, this::nextPartition);
        }
    }

    private long from(PartitionAccess partition) {
        return Math.max(next, partition.log().logStartOffset());
    }

    private void check(PartitionAccess partition, LogSlice slice) {
        int sound = -1;
        try (slice) {
            sound = slice.soundBytes();
        } catch (IOException e) {
            LOG.warn(
                    "Reading {}-{} again failed: {}",
                    partition.topic(),
                    partition.key().partition(),
                    e.getMessage());
            shard.disk().failed(partition, e);
        }
        boolean whole = sound == slice.sizeInBytes();
        shard.loop().execute(() -> {
            if (closed) {
                return;
            }
            if (whole) {
                next = slice.nextOffset();
                later(settings.nanosFor(slice.sizeInBytes()), this::step);
            } else {
                damaged(partition, slice.firstOffset());
            }
        });
    }

    /** Somebody repairs it; the rest of that segment is read by the repair. */
    private void damaged(PartitionAccess partition, long offset) {
        repairs.damaged(partition, offset);
        next = partition.log().segmentEnd(offset);
        later(settings.nanosFor(STEP_BYTES), this::step);
    }
}
