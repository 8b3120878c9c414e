package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.CleanerSettings;
import io.odradek.broker.replica.partition.ShardCleaning;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which partitions of this broker are compacted next, the dirtiest first, so many at once.
 * Confined to the control shard.
 */
final class LogCleaner {
    private record Chosen(int shard, ShardCleaning.Candidate candidate) {}

    private final PartitionShards shards;
    private final List<ShardCleaning> parts;
    private final Shard control;
    private final BooleanSupplier closed;
    private final PriorityQueue<Chosen> waiting =
            new PriorityQueue<>(Comparator.comparingDouble((Chosen c) -> -c.candidate.dirtyRatio()));
    private CleanerSettings settings;
    private int running;
    private int asked;
    private volatile long choseAt;
    private volatile double dirtiest;
    private volatile long lastNanos;

    LogCleaner(
            CleanerSettings settings,
            PartitionShards shards,
            List<ShardCleaning> parts,
            Shard control,
            BooleanSupplier closed) {
        this.settings = settings;
        this.shards = shards;
        this.parts = parts;
        this.control = control;
        this.closed = closed;
        this.choseAt = control.nanoTime();
    }

    /** From any thread. */
    CleanerFigures figures() {
        return new CleanerFigures(Math.max(0, control.nanoTime() - choseAt), dirtiest, lastNanos);
    }

    /** From the next partition on. */
    void configure(CleanerSettings changed) {
        settings = changed;
    }

    /** The pause between two calls of {@link #look}. */
    long backoffNanos() {
        return settings.backoffNanos();
    }

    /** Asks every shard what is worth compacting, unless enough is under way. */
    void look() {
        if (running >= settings.threads() || asked > 0) {
            return;
        }
        waiting.clear();
        asked = parts.size();
        for (int i = 0; i < parts.size(); i++) {
            int index = i;
            ShardCleaning part = parts.get(i);
            shards.shard(i).execute(() -> {
                List<ShardCleaning.Candidate> found = new ArrayList<>(part.candidates());
                control.execute(() -> found(index, found));
            });
        }
    }

    private void found(int shard, List<ShardCleaning.Candidate> candidates) {
        candidates.forEach(candidate -> waiting.add(new Chosen(shard, candidate)));
        if (--asked == 0) {
            dirtiest = waiting.isEmpty() ? 0 : waiting.element().candidate.dirtyRatio();
            startMore();
        }
    }

    private void startMore() {
        long now = control.nanoTime();
        choseAt = now;
        while (running < settings.threads() && !closed.getAsBoolean()) {
            @Nullable Chosen next = waiting.poll();
            if (next == null) {
                return;
            }
            running++;
            ShardCleaning part = parts.get(next.shard);
            shards.shard(next.shard)
                    .execute(() ->
                            part.start(next.candidate.partition(), settings, () -> control.execute(() -> ended(now))));
        }
    }

    private void ended(long begunAt) {
        lastNanos = control.nanoTime() - begunAt;
        running--;
        startMore();
    }
}
