package io.odradek.broker.replica;

import io.odradek.broker.convert.OrderedConversionQueue;
import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.Repacking;
import io.odradek.log.shard.Shard;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Batches on their way to a topic that stores them in another codec, or wants a look at their keys,
 * and those whose header does not say how young they are: unpacked on I/O threads, a partition's in
 * the order in which they came. Who waits here is a request in flight, and those are bounded by the
 * port. Confined to its shard.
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

    /** Whether these records must go this way: for what they are, or behind what went before. */
    boolean mustHandle(PartitionKey key, ByteBuffer records, TopicSettings topic) {
        return (!queues.isEmpty() && queues.containsKey(key))
                || Repacking.isNeeded(records, topic.log().rules(), topic.compression());
    }

    /**
     * Calls {@code callback} on the shard, for each partition in the order of the calls; with null when
     * a bug kept it from being done.
     */
    void recompress(PartitionKey key, ByteBuffer records, TopicSettings topic, Consumer<Repacking.@Nullable Outcome> callback) {
        PartitionQueue queue = queues.computeIfAbsent(key, any -> new PartitionQueue(new OrderedConversionQueue(shard, conversions)));
        queue.pending++;
        long nowMs = shard.wallClockMs();
        Repacking.@Nullable Outcome[] outcome = new Repacking.Outcome[1];
        queue.jobs.submit(() -> outcome[0] = Repacking.of(records, topic.log().rules(), topic.compression(), nowMs), () -> {
            queue.pending--;
            if (queue.pending == 0) {
                queues.remove(key);
            }
            callback.accept(outcome[0]);
        });
    }
}
