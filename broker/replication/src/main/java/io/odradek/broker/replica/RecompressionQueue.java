package io.odradek.broker.replica;

import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.convert.OrderedConversionQueue;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.Repacking;
import io.odradek.log.shard.Shard;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses produced batches on I/O threads, preserving each partition's order. This is needed to recompress them
 * with the topic's codec, to validate their keys for a compacted topic, or to find their maximum timestamp if the
 * header lacks it. Each queued batch belongs to an in-flight request, so the socket server's limits bound the queue.
 * Confined to its event loop.
 */
final class RecompressionQueue {
    private static final class PartitionQueue {
        final OrderedConversionQueue jobs;
        int pending;

        PartitionQueue(OrderedConversionQueue jobs) {
            this.jobs = jobs;
        }
    }

    private final Shard shard;
    private final ConversionExecutor conversions;
    private final Map<PartitionKey, PartitionQueue> queues = new HashMap<>();

    RecompressionQueue(Shard shard, ConversionExecutor conversions) {
        this.shard = shard;
        this.conversions = conversions;
    }

    boolean hasWaiting(PartitionKey key) {
        return !queues.isEmpty() && queues.containsKey(key);
    }

    /** Whether the records need decompression, or must queue behind earlier ones that do. */
    boolean mustHandle(PartitionKey key, ByteBuffer records, TopicSettings topic) {
        return hasWaiting(key) || Repacking.isNeeded(records, topic.log().rules(), topic.compression());
    }

    /**
     * Calls {@code callback} on the event loop, in call order for each partition; with null if a bug prevented the
     * conversion.
     */
    void recompress(
            PartitionKey key, ByteBuffer records, TopicSettings topic, Consumer<Repacking.@Nullable Outcome> callback) {
        PartitionQueue queue =
                queues.computeIfAbsent(key, any -> new PartitionQueue(new OrderedConversionQueue(shard, conversions)));
        queue.pending++;
        long nowMs = shard.wallClockMs();
        Repacking.@Nullable Outcome[] outcome = new Repacking.Outcome[1];
        queue.jobs.submit(
                () -> outcome[0] = Repacking.of(records, topic.log().rules(), topic.compression(), nowMs), () -> {
                    queue.pending--;
                    if (queue.pending == 0) {
                        queues.remove(key);
                    }
                    callback.accept(outcome[0]);
                });
    }
}
