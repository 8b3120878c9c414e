package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.producer.TransactionalClient;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one produce request that belong to one event loop, with one timeout for all of them. The
 * connection's thread fills it and hands it over; from then on it is confined to that event loop.
 */
public final class ShardAppendRequest {
    /** Bounds the size of a response that rejects many batches. */
    private static final int RECORD_ERRORS_MAX = 1_000;

    /** To a client, the timeout concerns replication. A short one must not keep its records from being checked. */
    private static final long PATIENCE_NANOS_MIN = 1_000_000_000;

    /**
     * One partition's records.
     *
     * @param refusal if not null, they must not be written, and this is their result unless the log already has them
     */
    public record Item(
            int index,
            PartitionKey key,
            ByteBuffer records,
            @Nullable PartitionAppendResult refusal) {
        public Item with(ByteBuffer replacement) {
            return new Item(index, key, replacement, refusal);
        }
    }

    /** An item that waits to be appended. */
    public interface Waiter {
        /** The request's timeout has passed. Unless it calls {@link #endDelay}, it is told again after {@link #startTimer}. */
        void timeOut();
    }

    /** Appended records whose acknowledgement is pending. Confined to the partition's event loop. */
    static final class PendingAck {
        private final ShardAppendRequest batch;
        private final int index;
        private final PartitionAppendResult successResult;
        private boolean done;

        private PendingAck(ShardAppendRequest batch, int index, PartitionAppendResult successResult) {
            this.batch = batch;
            this.index = index;
            this.successResult = successResult;
        }

        void succeed() {
            finish(successResult);
        }

        void finish(PartitionAppendResult result) {
            if (!done) {
                done = true;
                batch.finished(index, result);
            }
        }
    }

    private final AppendResultSink sink;
    private final short acks;
    private final long timeoutNanos;
    private final @Nullable TransactionalClient client;
    private final List<Item> items = new ArrayList<>(1);
    private final List<PendingAck> waiting = new ArrayList<>(1);
    private boolean conditional;
    private long expectedEnd;
    private int recordErrors;
    private int unconsumed;
    private int pendingCount;

    /** Null until an item has had to wait. */
    private @Nullable Set<Waiter> delayed;

    private long delayedSinceNanos;
    private Shard.@Nullable Timer timer;

    public ShardAppendRequest(AppendResultSink sink, short acks, long timeoutNanos) {
        this(sink, acks, timeoutNanos, null);
    }

    /**
     * @param client the transactional producer, if the request has a transactional id
     */
    public ShardAppendRequest(
            AppendResultSink sink, short acks, long timeoutNanos, @Nullable TransactionalClient client) {
        this.sink = sink;
        this.acks = acks;
        this.timeoutNanos = timeoutNanos;
        this.client = client;
    }

    /** A request with acks=all for one batch, which is appended only if the log end offset is {@code expectedEnd}. */
    public static ShardAppendRequest conditional(AppendResultSink sink, long timeoutNanos, long expectedEnd) {
        ShardAppendRequest request = new ShardAppendRequest(sink, (short) -1, timeoutNanos);
        request.conditional = true;
        request.expectedEnd = expectedEnd;
        return request;
    }

    boolean conflictsWith(PartitionLog log) {
        return conditional && expectedEnd != log.logEndOffset();
    }

    public void add(int index, PartitionKey key, ByteBuffer records) {
        items.add(new Item(index, key, records, null));
        unconsumed++;
    }

    public List<Item> items() {
        return items;
    }

    /** Returns the item with this refusal. */
    public Item refuse(Item item, PartitionAppendResult refusal) {
        recordErrors += refusal.invalidRecords().size();
        return new Item(
                item.index,
                item.key,
                item.records,
                recordErrors > RECORD_ERRORS_MAX ? refusal.withoutRecordErrors() : refusal);
    }

    public short acks() {
        return acks;
    }

    @Nullable
    TransactionalClient client() {
        return client;
    }

    /** Records that the buffer of one more item will not be read again. */
    public void markConsumed() {
        if (--unconsumed == 0) {
            // The buffers may be reused from now on, long before the response is sent.
            items.clear();
            sink.onRecordsConsumed();
        }
    }

    public void complete(int index, PartitionAppendResult result) {
        sink.acked(index, result);
    }

    /** Registers an item whose result comes later. */
    PendingAck await(int index, PartitionAppendResult successResult) {
        PendingAck pendingAck = new PendingAck(this, index, successResult);
        waiting.add(pendingAck);
        pendingCount++;
        return pendingAck;
    }

    void finished(int index, PartitionAppendResult result) {
        pendingCount--;
        cancelTimerIfDone();
        sink.acked(index, result);
    }

    private boolean isWaiting() {
        return pendingCount > 0 || (delayed != null && !delayed.isEmpty());
    }

    private void cancelTimerIfDone() {
        if (timer != null && !isWaiting()) {
            timer.cancel();
            timer = null;
        }
    }

    /** Starts the request timeout, if any item is still waiting to be appended or acknowledged. */
    public void startTimer(Shard shard) {
        if (timer == null && isWaiting()) {
            long nanos = delayed == null ? timeoutNanos : patienceNanos() - (shard.nanoTime() - delayedSinceNanos);
            timer = shard.schedule(this::timedOut, Math.max(0, nanos));
        }
    }

    /** How long its items may wait to be appended. With acks=0 nobody waits for a response, and nobody would retry. */
    public long patienceNanos() {
        return acks == 0 ? Long.MAX_VALUE : Math.max(timeoutNanos, PATIENCE_NANOS_MIN);
    }

    /** Notes that an item waits to be appended, which counts towards the timeout. */
    public void delay(Waiter waiter, Shard shard) {
        if (acks == 0) {
            return;
        }
        if (delayed == null) {
            delayed = new LinkedHashSet<>();
            delayedSinceNanos = shard.nanoTime();
        }
        delayed.add(waiter);
    }

    public void endDelay(Waiter waiter, Shard shard) {
        if (delayed != null) {
            delayed.remove(waiter);
        }
        cancelTimerIfDone();
        startTimer(shard);
    }

    private void timedOut() {
        // The timer stays set meanwhile, so that an item that ends does not restart it for one that cannot.
        for (Waiter waiter : delayed == null ? List.<Waiter>of() : List.copyOf(delayed)) {
            if (delayed != null && delayed.contains(waiter)) {
                waiter.timeOut();
            }
        }
        timer = null;
        PartitionAppendResult timedOutResult = PartitionAppendResult.failed(
                ErrorCode.REQUEST_TIMED_OUT,
                "The records are in the leader's log, but its disk (acks=1) or the in-sync replicas"
                        + " (acks=all) have not confirmed them within the request's timeout.",
                -1,
                -1);
        for (PendingAck pendingAck : List.copyOf(waiting)) {
            pendingAck.finish(timedOutResult);
        }
    }
}
