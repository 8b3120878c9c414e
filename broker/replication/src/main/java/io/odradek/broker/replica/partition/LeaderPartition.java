package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.producer.TransactionalWriter;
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
 * A coordinator's handle to a partition, valid while this broker leads it in one leader epoch. Confined to the
 * partition's event loop.
 */
public interface LeaderPartition {
    PartitionKey key();

    String topic();

    int leaderEpoch();

    long logStartOffset();

    long logEndOffset();

    /** Records below it are committed. */
    long highWatermark();

    /** Whether the ISR has at least {@code min.insync.replicas} members, so that appended records can be committed. */
    boolean hasMinIsr();

    /** Reads up to the log end, including uncommitted records; returns at least one batch regardless of its size. */
    ReadOutcome read(long offset, int bytesMax) throws LogException;

    /**
     * Appends one batch regardless of the ISR size. The listener is notified when the high watermark covers it,
     * possibly before this returns.
     *
     * @param bytesMax the size limit to apply instead of the topic's {@code max.message.bytes}
     */
    AppendOutcome append(ByteBuffer batch, int bytesMax) throws LogException;

    /** Has the segment of {@code offset} verified, and repaired from another replica if it is corrupt. */
    void verify(long offset);

    /** Advances the log start offset to {@code offset}, which must be committed. */
    void deleteBefore(long offset);

    /**
     * Checks whether a producer may append in its transaction. The callback runs immediately or when the transaction
     * coordinator has responded, and the partition does not change between the check and its return.
     */
    void verifyTransaction(TransactionalWriter writer, Consumer<ErrorCode> callback);

    /** The log's state for an idempotent producer; null if it has none. */
    @Nullable
    ProducerState producer(long producerId);
}
