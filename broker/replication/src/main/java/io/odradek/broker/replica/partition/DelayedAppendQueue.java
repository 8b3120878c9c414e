package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.shard.Shard;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The produced batches that wait for the {@link RecoveryBudget}, and the transaction markers that arrived after them,
 * in order for each partition. A queue belongs to the partition and not to its log, so the order survives a move to
 * another log directory. Each entry belongs to an in-flight request, which bounds their number. Confined to its event
 * loop.
 */
public final class DelayedAppendQueue {
    private static final class Entry {
        final boolean needsBudget;
        final Runnable write;
        Shard.Timer timeout = () -> {};

        Entry(boolean needsBudget, Runnable write) {
            this.needsBudget = needsBudget;
            this.write = write;
        }
    }

    private final Shard shard;
    private final Function<PartitionKey, @Nullable HostedPartition> partitions;

    /** Each queue, even one that timeouts have emptied, has exactly one retry pending. */
    private final Map<PartitionKey, SequencedSet<Entry>> queues = new HashMap<>();

    /** @param partitions returns null while a partition's log is not open */
    public DelayedAppendQueue(Shard shard, Function<PartitionKey, @Nullable HostedPartition> partitions) {
        this.shard = shard;
        this.partitions = partitions;
    }

    /** Whether any write to the partition is waiting. */
    public boolean hasWaiting(PartitionKey key) {
        @Nullable SequencedSet<Entry> queue = queues.isEmpty() ? null : queues.get(key);
        return queue != null && !queue.isEmpty();
    }

    /** Whether a produced batch must be {@link #add added}. */
    public boolean mustDelay(PartitionKey key, @Nullable HostedPartition hosted) {
        return hasWaiting(key) || (hosted != null && lacksBudget(hosted));
    }

    private static boolean lacksBudget(HostedPartition hosted) {
        return hosted.mustDelayAppend() && hosted.replica().isLeader();
    }

    /**
     * Later runs either {@code write}, or {@code onTimeout} if the request times out first.
     *
     * @param needsBudget false if it waits only for earlier writes
     */
    public void add(
            PartitionKey key, ShardAppendRequest request, boolean needsBudget, Runnable write, Runnable onTimeout) {
        boolean isNew = !queues.containsKey(key);
        SequencedSet<Entry> queue = queues.computeIfAbsent(key, _ -> new LinkedHashSet<>());
        var entry = new Entry(needsBudget, write);
        queue.add(entry);
        // With acks=0 nobody waits for a response, and nobody would retry.
        if (request.acks() != 0) {
            entry.timeout = shard.schedule(
                    () -> {
                        if (queue.remove(entry)) {
                            onTimeout.run();
                        }
                    },
                    request.startDelay(shard));
        }
        if (isNew) {
            shard.execute(() -> retry(key, queue));
        }
    }

    private void retry(PartitionKey key, SequencedSet<Entry> queue) {
        while (!queue.isEmpty()) {
            @Nullable HostedPartition hosted = partitions.apply(key);
            if (queue.getFirst().needsBudget && hosted != null && lacksBudget(hosted)) {
                hosted.delayAppend(() -> retry(key, queue));
                return;
            }
            Entry next = queue.removeFirst();
            next.timeout.cancel();
            next.write.run();
        }
        queues.remove(key);
    }
}
