package io.odradek.broker.replica;

import io.odradek.broker.replica.disk.HungDisks;
import io.odradek.broker.replica.partition.CleanerSettings;
import io.odradek.broker.replica.partition.ShardCompactionCandidates;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules log compaction across this broker's partitions: the dirtiest first, and at most {@code log.cleaner.threads}
 * at a time. Logs on a hung disk are skipped. Confined to the control event loop.
 */
final class LogCleaner {
    private record QueuedCandidate(int shard, ShardCompactionCandidates.Candidate candidate) {}

    private final PartitionShards shards;
    private final List<ShardCompactionCandidates> shardCleaners;
    private final Shard control;
    private final BooleanSupplier closed;
    private final HungDisks disks;
    private final List<PartitionLog> running = new ArrayList<>();
    private final PriorityQueue<QueuedCandidate> waiting =
            new PriorityQueue<>(Comparator.comparingDouble((QueuedCandidate c) -> -c.candidate.dirtyRatio()));
    private CleanerSettings settings;

    private int pendingScans;
    private volatile long lastRunNanos;
    private volatile double maxDirtyRatio;
    private volatile long lastCleanNanos;

    LogCleaner(
            CleanerSettings settings,
            PartitionShards shards,
            List<ShardCompactionCandidates> shardCleaners,
            Shard control,
            HungDisks disks,
            BooleanSupplier closed) {
        this.disks = disks;
        this.settings = settings;
        this.shards = shards;
        this.shardCleaners = shardCleaners;
        this.control = control;
        this.closed = closed;
        this.lastRunNanos = control.nanoTime();
    }

    /** May be called from any thread. */
    LogCleanerStats stats() {
        return new LogCleanerStats(Math.max(0, control.nanoTime() - lastRunNanos), maxDirtyRatio, lastCleanNanos);
    }

    /** Takes effect with the next compaction. */
    void configure(CleanerSettings changed) {
        settings = changed;
    }

    /** The backoff between two calls of {@link #scan}. */
    long backoffNanos() {
        return settings.backoffNanos();
    }

    /** Collects compaction candidates from every event loop, unless all cleaner threads are busy. */
    void scan() {
        if (!mayStart() || pendingScans > 0) {
            return;
        }
        waiting.clear();
        pendingScans = shardCleaners.size();
        for (int i = 0; i < shardCleaners.size(); i++) {
            int index = i;
            ShardCompactionCandidates shardCleaner = shardCleaners.get(i);
            shards.shard(i).execute(() -> {
                List<ShardCompactionCandidates.Candidate> found = new ArrayList<>(shardCleaner.candidates(disks));
                control.execute(() -> onCandidates(index, found));
            });
        }
    }

    private void onCandidates(int shard, List<ShardCompactionCandidates.Candidate> candidates) {
        candidates.forEach(candidate -> waiting.add(new QueuedCandidate(shard, candidate)));
        if (--pendingScans == 0) {
            maxDirtyRatio = waiting.isEmpty() ? 0 : waiting.element().candidate.dirtyRatio();
            startMore();
        }
    }

    private void startMore() {
        long now = control.nanoTime();
        lastRunNanos = now;
        while (mayStart() && !closed.getAsBoolean()) {
            @Nullable QueuedCandidate next = waiting.poll();
            if (next == null) {
                return;
            }
            PartitionLog log = next.candidate.log();
            if (disks.isHung(log)) {
                continue;
            }
            running.add(log);
            ShardCompactionCandidates shardCleaner = shardCleaners.get(next.shard);
            shards.shard(next.shard)
                    .execute(() -> shardCleaner.start(
                            next.candidate.partition(), settings, () -> control.execute(() -> onCleaned(log, now))));
        }
    }

    /** A run that hangs keeps its offset map, so only one more may start in place of all such runs. */
    private boolean mayStart() {
        return running.size() < settings.threads() + (running.stream().anyMatch(disks::isHung) ? 1 : 0);
    }

    private void onCleaned(PartitionLog log, long startNanos) {
        lastCleanNanos = control.nanoTime() - startNanos;
        running.remove(log);
        startMore();
    }
}
