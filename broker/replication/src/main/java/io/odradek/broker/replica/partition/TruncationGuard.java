package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.integrity.IntegrityIncidents.Kind;
import io.odradek.broker.replica.integrity.IntegrityStats;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.Quarantine;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's defence against a leader that lacks committed records: it truncates them only after an unclean election,
 * and quarantines them first. It also quarantines what it truncates after an unverified election, which may have been
 * committed. Confined to its event loop.
 */
public final class TruncationGuard {
    private static final Logger LOG = LoggerFactory.getLogger(TruncationGuard.class);

    private final ShardContext context;
    private final Disk disk;
    private final IntegrityStats stats;
    private final Map<PartitionAccess, QuarantineCopy> copies = new HashMap<>();

    public TruncationGuard(ShardContext context, Disk disk, IntegrityStats stats) {
        this.context = context;
        this.disk = disk;
        this.stats = stats;
    }

    enum TruncationDecision {
        TRUNCATE,
        /** The records are being quarantined. */
        RETRY,
        REFUSE
    }

    TruncationDecision decide(PartitionAccess partition, EpochEnd leaderEnd, long target) {
        PartitionReplica replica = partition.replica();
        boolean unclean = replica.predatesUncleanElection();
        if (!unclean && replica.leaderLacksCommitted(leaderEnd)) {
            return TruncationDecision.REFUSE;
        }
        // Quarantine everything that is truncated: a follower's high watermark lags behind what was acknowledged.
        return (!unclean && !replica.predatesUnverifiedElection()) || isQuarantined(partition, target)
                ? TruncationDecision.TRUNCATE
                : TruncationDecision.RETRY;
    }

    /** Whether the records from {@code offset} on may be removed. If not, they are being copied; ask again later. */
    boolean isQuarantined(PartitionAccess partition, long offset) {
        long from = Math.max(offset, partition.log().logStartOffset());
        if (from >= partition.log().logEndOffset()) {
            return true;
        }
        @Nullable QuarantineCopy quarantineCopy = copies.get(partition);
        if (quarantineCopy == null
                || (quarantineCopy.done
                        && (from < quarantineCopy.from || partition.log().logEndOffset() > quarantineCopy.to))) {
            quarantineCopy = new QuarantineCopy(partition, from);
            copies.put(partition, quarantineCopy);
            quarantineCopy.next(from);
        }
        return quarantineCopy.done;
    }

    /** The log was truncated or closed. */
    void forget(PartitionAccess partition) {
        copies.remove(partition);
    }

    /** Copies the end of a log, a segment at a time. */
    private final class QuarantineCopy {
        final long from;
        final long to;
        boolean done;
        private boolean warned;
        private final PartitionAccess partition;
        private final NonBlockingReader reader = new NonBlockingReader();
        private volatile @Nullable Path directory;

        QuarantineCopy(PartitionAccess partition, long from) {
            this.partition = partition;
            this.from = from;
            this.to = partition.log().logEndOffset();
        }

        void next(long offset) {
            if (copies.get(partition) != this) {
                return;
            }
            try {
                if (reader.tryRead(() -> partition.log().read(offset, Integer.MAX_VALUE, to, true))
                        instanceof LogSlice slice) {
                    long nowMs = context.wallClockMs();
                    context.disk().run(slice.path(), () -> save(offset, slice, nowMs));
                    return;
                }
                done = true;
                if (directory != null) {
                    report("are in " + directory);
                }
            } catch (PageCacheMissException miss) {
                context.disk().prefetch(miss, () -> next(offset));
            } catch (LogException e) {
                failed(offset, e);
            }
        }

        private void save(long offset, LogSlice slice, long nowMs) {
            try (slice) {
                Path target = directory;
                if (target == null) {
                    target = Quarantine.createFor(disk, partition.log().directory(), nowMs);
                    directory = target;
                }
                Quarantine.save(disk, target, slice);
                context.loop().execute(() -> next(slice.nextOffset()));
            } catch (IOException e) {
                context.disk().failed(partition, e);
                context.loop().execute(() -> failed(offset, e));
            }
        }

        private void failed(long offset, IOException e) {
            // The election has already given these records up, so a full disk must not keep the replica out of the ISR.
            if (e instanceof AccessDeniedException || LogException.categoryOf(e) == LogException.Category.RETRIABLE) {
                if (!warned) {
                    warned = true;
                    LOG.warn(
                            "Failed to quarantine records of {}; retrying: {}",
                            partition.name(),
                            LogException.reason(e));
                }
                context.disk().retryLater(() -> next(offset));
            } else {
                done = true;
                report("could not be quarantined: " + LogException.reason(e));
            }
        }

        private String uncleanCause() {
            return context.brokers()
                            .image()
                            .mirrors()
                            .discards(partition.key().topicId(), partition.key().partition(), from)
                    ? "a mirror's failover or failback gave up its last records"
                    : "an unclean election chose a leader without its last records";
        }

        private void report(String outcome) {
            boolean unclean = partition.replica().predatesUncleanElection();
            String detail = "offsets %d to %d %s".formatted(from, to - 1, outcome);
            stats.quarantinedOffsets().add(to - from);
            stats.incidents()
                    .add(
                            unclean ? Kind.QUARANTINED : Kind.POSSIBLY_LOST,
                            context.wallClockMs(),
                            partition.key(),
                            detail);
            LOG.warn(
                    "Truncating {}: {}; {}",
                    partition.name(),
                    unclean
                            ? uncleanCause()
                            : "possible data loss, because a leader without its last records was elected while this replica was down",
                    detail);
        }
    }
}
