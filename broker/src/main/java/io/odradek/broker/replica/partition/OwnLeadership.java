package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.ProducerState;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells whoever keeps state in a partition when this broker leads it, and what is committed there.
 * Confined to its shard.
 */
final class OwnLeadership {
    /** Appends what this broker itself keeps in the partition. */
    @FunctionalInterface
    interface Appender {
        AppendOutcome append(ByteBuffer batch, int bytesMax) throws LogException;
    }

    private final PartitionAccess partition;
    private final Map<String, LeadershipListener> listeners;
    private final Appender appender;
    private final LongConsumer dropper;
    private final LongConsumer verifier;
    private final PartitionTransactions transactions;
    private @Nullable Term term;
    private long toldCommitted;

    /**
     * @param listeners by topic
     * @param dropper lets the log start at an offset
     */
    OwnLeadership(
            PartitionAccess partition,
            Map<String, LeadershipListener> listeners,
            Appender appender,
            LongConsumer dropper,
            PartitionTransactions transactions,
            LongConsumer verifier) {
        this.verifier = verifier;
        this.partition = partition;
        this.listeners = listeners;
        this.appender = appender;
        this.dropper = dropper;
        this.transactions = transactions;
    }

    void begins() {
        @Nullable LeadershipListener listener = listeners.get(partition.topic());
        if (listener != null) {
            Term begun =
                    new Term(partition, partition.replica().leaderEpoch(), appender, dropper, verifier, transactions);
            term = begun;
            toldCommitted = partition.replica().highWatermark();
            listener.begins(begun);
        }
    }

    /** The high watermark may have moved. */
    void settle() {
        if (term == null) {
            return;
        }
        @Nullable LeadershipListener listener = listeners.get(partition.topic());
        if (listener != null && partition.replica().highWatermark() > toldCommitted) {
            toldCommitted = partition.replica().highWatermark();
            listener.committed(term);
        }
    }

    /** A transaction's marker is about to be written. */
    void marking() {
        @Nullable LeadershipListener listener = listeners.get(partition.topic());
        if (term != null && listener != null) {
            listener.marking(term);
        }
    }

    /** It was written. */
    void marked(long producerId, boolean commit) {
        @Nullable LeadershipListener listener = listeners.get(partition.topic());
        if (term != null && listener != null) {
            listener.marked(term, producerId, commit);
        }
    }

    void ends() {
        @Nullable Term over = term;
        @Nullable LeadershipListener listener = listeners.get(partition.topic());
        if (over != null && listener != null) {
            term = null;
            listener.ends(over);
        }
    }

    /** One partition led in one epoch. */
    private record Term(
            PartitionAccess partition,
            int leaderEpoch,
            Appender appender,
            LongConsumer dropper,
            LongConsumer verifier,
            PartitionTransactions transactions)
            implements LedPartition {

        @Override
        public PartitionKey key() {
            return partition.key();
        }

        @Override
        public String topic() {
            return partition.topic();
        }

        @Override
        public long logStartOffset() {
            return partition.log().logStartOffset();
        }

        @Override
        public long logEndOffset() {
            return partition.log().logEndOffset();
        }

        @Override
        public long highWatermark() {
            return partition.replica().highWatermark();
        }

        @Override
        public boolean enoughInSync() {
            return partition.replica().enoughInSync();
        }

        @Override
        public ReadOutcome read(long offset, int bytesMax) throws LogException {
            return partition.log().read(offset, bytesMax, logEndOffset(), true);
        }

        @Override
        public AppendOutcome append(ByteBuffer batch, int bytesMax) throws LogException {
            return appender.append(batch, bytesMax);
        }

        @Override
        public void dropBefore(long offset) {
            dropper.accept(offset);
        }

        @Override
        public void verify(long offset) {
            verifier.accept(offset);
        }

        @Override
        public void enter(TransactionalWriter writer, Consumer<ErrorCode> then) {
            transactions.enter(writer, then);
        }

        @Override
        public @Nullable ProducerState producer(long producerId) {
            return partition.log().producer(producerId);
        }
    }
}
