package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Disk;
import io.odradek.log.io.Impatience;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.Quarantine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's defence against a leader that lacks committed records: it truncates them only after an unclean election, and
 * quarantines them first. Confined to its shard.
 */
public final class TruncationGuard {
    private static final Logger LOG = LoggerFactory.getLogger(TruncationGuard.class);

    private final ShardTools shard;
    private final Disk disk;
    private final IntegrityStats stats;
    private final Map<PartitionAccess, Copy> copies = new HashMap<>();

    public TruncationGuard(ShardTools shard, Disk disk, IntegrityStats stats) {
        this.shard = shard;
        this.disk = disk;
        this.stats = stats;
    }

    enum Verdict {
        TRUNCATE,
        /** The records are being quarantined. */
        RETRY,
        REFUSE
    }

    Verdict judge(PartitionAccess partition, EpochEnd leaderEnd, long target) {
        PartitionReplica replica = partition.replica();
        if (!replica.predatesUncleanElection()) {
            return replica.leaderLacksCommitted(leaderEnd) ? Verdict.REFUSE : Verdict.TRUNCATE;
        }
        // All of it: a follower's high watermark lags behind what was acknowledged.
        long from = Math.max(target, partition.log().logStartOffset());
        @Nullable Copy copy = copies.get(partition);
        if (copy == null || (copy.done && (from < copy.from || partition.log().logEndOffset() > copy.to))) {
            copy = new Copy(partition, from);
            copies.put(partition, copy);
            copy.next(from);
        }
        return copy.done ? Verdict.TRUNCATE : Verdict.RETRY;
    }

    /** The log was truncated or closed. */
    void forget(PartitionAccess partition) {
        copies.remove(partition);
    }

    /** Copies the end of a log, a segment at a time. */
    private final class Copy {
        final long from;
        final long to;
        boolean done;
        private final PartitionAccess partition;
        private final Impatience reader = new Impatience();
        private volatile @Nullable Path directory;

        Copy(PartitionAccess partition, long from) {
            this.partition = partition;
            this.from = from;
            this.to = partition.log().logEndOffset();
        }

        void next(long offset) {
            if (copies.get(partition) != this) {
                return;
            }
            try {
                if (reader.look(() -> partition.log().read(offset, Integer.MAX_VALUE, to, true))
                        instanceof LogSlice slice) {
                    long nowMs = shard.wallClockMs();
                    shard.disk().run(() -> save(slice, nowMs));
                    return;
                }
                done = true;
                if (directory != null) {
                    stats.quarantinedOffsets().add(to - from);
                    LOG.warn(
                            "Quarantined offsets {} to {} of {} in {}: an unclean election chose a leader without them",
                            from,
                            to - 1,
                            partition.name(),
                            directory);
                }
            } catch (ColdRead cold) {
                shard.disk().bring(cold, () -> next(offset));
            } catch (LogException e) {
                failed(e);
            }
        }

        private void save(LogSlice slice, long nowMs) {
            try (slice) {
                Path target = directory;
                if (target == null) {
                    target = Quarantine.createFor(disk, partition.log().directory(), nowMs);
                    directory = target;
                }
                Quarantine.save(disk, target, slice);
                shard.loop().execute(() -> next(slice.nextOffset()));
            } catch (IOException e) {
                shard.disk().failed(partition, e);
                shard.loop().execute(() -> failed(e));
            }
        }

        /** The election has given these records up, so a full disk does not keep the replica out of the ISR. */
        private void failed(IOException e) {
            done = true;
            LOG.error(
                    "Failed to quarantine offsets {} to {} of {}; truncating them: {}",
                    from,
                    to - 1,
                    partition.name(),
                    LogException.reason(e));
        }
    }
}
