package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.ProducerState;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A partition for as long as this broker leads it in one leader epoch, for who keeps state in it.
 * Confined to the partition's shard.
 */
public interface LeaderPartition {
    PartitionKey key();

    String topic();

    int leaderEpoch();

    long logStartOffset();

    long logEndOffset();

    /** What is below it is committed. */
    long highWatermark();

    /** Whether there are so many in-sync replicas that what is appended can be committed. */
    boolean hasMinIsr();

    /** Reads up to the log's end, committed or not; at least one batch however large. */
    ReadOutcome read(long offset, int bytesMax) throws LogException;

    /**
     * Appends one batch, whatever the in-sync replicas. That the watermark covers it is told later,
     * or before this returns.
     *
     * @param bytesMax bounds the batch instead of the topic's {@code max.message.bytes}
     */
    AppendOutcome append(ByteBuffer batch, int bytesMax) throws LogException;

    /** Has the segment of {@code offset} verified, and repaired from another replica if it is corrupt. */
    void verify(long offset);

    /** Lets the log start at {@code offset}, which is committed. */
    void deleteBefore(long offset);

    /**
     * Tells whether a producer may append in its transaction: now, or when the coordinator has
     * answered, and so that nothing happens to the partition before {@code callback} returns.
     */
    void verifyTransaction(TransactionalWriter writer, Consumer<ErrorCode> callback);

    /** What the log knows of an idempotent producer; null if nothing. */
    @Nullable
    ProducerState producer(long producerId);
}
