package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.PartitionAppendResult;
import io.odradek.broker.replica.partition.ShardAppendRequest;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.stats.ShardTraffic;
import io.odradek.broker.validation.SchemaValidation;
import io.odradek.broker.validation.TopicValidation;
import io.odradek.broker.validation.ValidationQueue;
import io.odradek.broker.validation.ValidationRequest;
import io.odradek.config.SchemaValidationKeys;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The first stage of an append: schema validation. A batch that fails it continues with its refusal, because only the log
 * knows whether it is the retry of one that was accepted. Confined to its event loop.
 */
final class ProduceValidation {
    /** The rest of the append. */
    interface Next {
        /** @param needsRepacking false if the records are already in the topic's format, or will not be written */
        void append(ShardAppendRequest batch, ShardAppendRequest.Item item, boolean needsRepacking);
    }

    private static final long TIMEOUT_NANOS_MIN = 1_000_000_000L;
    private static final long TIMEOUT_NANOS_MAX = 30_000_000_000L;

    private final Shard loop;
    private final ShardTraffic traffic;
    private final Next next;
    private @Nullable ValidationQueue queue;

    ProduceValidation(Shard loop, ShardTraffic traffic, Next next) {
        this.loop = loop;
        this.traffic = traffic;
        this.next = next;
    }

    void start(SchemaValidation shared) {
        queue = new ValidationQueue(loop, shared);
    }

    boolean hasWaiting(PartitionKey key) {
        return queue != null && queue.hasWaiting(key);
    }

    /** Whether the partition's batches are validated, or must queue behind earlier ones that are. */
    boolean mustHandle(PartitionKey key, AssignedPartition assigned) {
        return validationOf(assigned) != null || hasWaiting(key);
    }

    /** An import can bring configs that the controller would refuse. */
    private static @Nullable TopicValidation validationOf(AssignedPartition assigned) {
        @Nullable TopicValidation validation = assigned.settings.validation();
        return validation != null && SchemaValidationKeys.appliesTo(assigned.topic) ? validation : null;
    }

    /** Runs {@code write} after the partition's batches, if it {@link #hasWaiting has any}. */
    void runAfterWaiting(PartitionKey key, Runnable write) {
        if (queue == null) {
            throw new IllegalStateException("No batch is waiting");
        }
        queue.runAfterWaiting(key, write);
    }

    /** Continues the append later, in order for each partition. */
    void submit(ShardAppendRequest batch, ShardAppendRequest.Item item, AssignedPartition assigned) {
        @Nullable TopicValidation validation = validationOf(assigned);
        if (validation == null) {
            runAfterWaiting(item.key(), () -> next.append(batch, item, true));
        } else if (queue == null) {
            var refusal = PartitionAppendResult.failed(
                    ErrorCode.NOT_ENOUGH_REPLICAS, "The broker has not started schema validation yet.", -1, -1);
            loop.execute(() -> next.append(batch, batch.refuse(item, refusal), false));
        } else {
            // With acks=0 nobody waits for a response, and nobody would retry.
            long timeoutNanos = batch.acks() == 0
                    ? TIMEOUT_NANOS_MAX
                    : Math.clamp(batch.startDelay(loop), TIMEOUT_NANOS_MIN, TIMEOUT_NANOS_MAX);
            TopicSettings settings = assigned.settings;
            var request = new ValidationRequest(
                    item.key(),
                    assigned.topic,
                    validation,
                    settings.log().rules(),
                    settings.compression(),
                    item.records(),
                    timeoutNanos);
            queue.validate(request, outcome -> {
                traffic.validated(request.topic(), outcome.counts());
                if (outcome.refusal() != null) {
                    next.append(batch, batch.refuse(item, outcome.refusal()), false);
                } else if (outcome.repacked() != null) {
                    next.append(batch, item.with(outcome.repacked()), false);
                } else {
                    next.append(batch, item, true);
                }
            });
        }
    }
}
