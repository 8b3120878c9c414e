package io.odradek.broker.replica.request;

import io.odradek.broker.replica.producer.TransactionalClient;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one produce request that belong to one event loop, with one timeout for all of them. The
 * connection's thread fills it and hands it over; from then on it is confined to that event loop.
 */
public final class ShardAppendRequest {
    /** Bounds the size of a response that rejects many batches. */
    private static final int RECORD_ERRORS_MAX = 1_000;

    /** To a client, the timeout concerns replication. A short one must not keep its records from being checked or fsynced. */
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

    /** An item whose result may have to wait: for its turn to be appended, or for its acknowledgement. */
    public static class Waiter {
        protected final ShardAppendRequest request;
        protected final int index;

        /** Its place among the request's waiters; -1 unless it has had to wait. */
        private int slot = -1;

        private boolean finished;

        protected Waiter(ShardAppendRequest request, int index) {
            this.request = request;
            this.index = index;
        }

        public final boolean isFinished() {
            return finished;
        }

        /** Gives the item its result, unless it is finished. */
        public final void complete(PartitionAppendResult result) {
            if (!finished) {
                request.complete(index, result);
                finish();
            }
        }

        /** It has its result, or another waiter has taken its place. */
        public void finish() {
            finished = true;
            if (slot >= 0) {
                request.remove(slot);
            }
        }

        /** The request's timeout has passed. If it does not finish, it is told again after {@link #startTimer}. */
        protected void timeOut() {
            complete(PartitionAppendResult.failed(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "The records are in the leader's log, but its disk (acks=1) or the in-sync replicas"
                            + " (acks=all) have not confirmed them within the request's timeout.",
                    -1,
                    -1));
        }
    }

    /** Appended records whose acknowledgement is pending. */
    public static final class PendingAck extends Waiter {
        private final PartitionAppendResult success;

        public PendingAck(ShardAppendRequest request, int index, PartitionAppendResult success) {
            super(request, index);
            this.success = success;
            request.add(this);
        }

        public void succeed() {
            complete(success);
        }
    }

    private final AppendResultSink sink;
    private final short acks;
    private final long timeoutNanos;
    private final @Nullable TransactionalClient client;
    private final List<Item> items = new ArrayList<>(1);

    /** Null where a waiter has finished. */
    private final List<@Nullable Waiter> waiting = new ArrayList<>(1);

    private boolean conditional;
    private long expectedEnd;
    private int recordErrors;
    private int unconsumed;
    private int pendingCount;
    private boolean awaitsFollowers;

    /** Whether an item has had to wait to be appended. */
    private boolean delayed;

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

    public boolean conflictsWith(PartitionLog log) {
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

    /** Whether its timeout is so short that it applies only once {@link #markAwaitsFollowers} is called. */
    public boolean hasShortTimeout() {
        return timeoutNanos < PATIENCE_NANOS_MIN;
    }

    public void markAwaitsFollowers() {
        awaitsFollowers = true;
    }

    public @Nullable TransactionalClient client() {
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

    private void add(Waiter waiter) {
        waiter.slot = waiting.size();
        waiting.add(waiter);
        pendingCount++;
    }

    private void remove(int slot) {
        waiting.set(slot, null);
        if (--pendingCount == 0 && timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /** Starts the request timeout, if any item is still waiting to be appended or acknowledged. */
    public void startTimer(Shard shard) {
        if (timer == null && pendingCount > 0) {
            long undelayed = awaitsFollowers ? timeoutNanos : patienceNanos();
            long nanos = delayed ? patienceNanos() - (shard.nanoTime() - delayedSinceNanos) : undelayed;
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
        if (!delayed) {
            delayed = true;
            delayedSinceNanos = shard.nanoTime();
        }
        add(waiter);
    }

    private void timedOut() {
        // The timer stays set meanwhile, so that an item that ends does not restart it for one that cannot.
        for (int slot = 0; slot < waiting.size(); slot++) {
            @Nullable Waiter waiter = waiting.get(slot);
            if (waiter != null) {
                waiter.timeOut();
            }
        }
        timer = null;
    }
}
