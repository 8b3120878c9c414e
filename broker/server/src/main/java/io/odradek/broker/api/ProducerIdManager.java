package io.odradek.broker.api;

import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.AllocateProducerIdsRequest;
import io.odradek.wire.control.AllocateProducerIdsResponse;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allocates producer ids from blocks obtained from the controller, and prefetches the next block before the current one
 * is exhausted. Confined to the control event loop, except for {@link #next}.
 */
public final class ProducerIdManager {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerIdManager.class);
    private static final int MAX_WAITERS = 10_000;

    /** No producer id is available at the moment. */
    public static final long NONE = -1;

    private final Shard shard;
    private final ControlTransport transport;
    private final RequestIdGenerator ids;
    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final LongPredicate isRetired;
    private final Queue<LongConsumer> waiters = new ArrayDeque<>();
    private long next;
    private long end;
    private @Nullable AllocateProducerIdsResponse nextBlock;
    private boolean requestInFlight;

    public ProducerIdManager(
            Shard shard, ControlTransport transport, RequestIdGenerator ids, int brokerId, LongSupplier brokerEpoch) {
        this(shard, transport, ids, brokerId, brokerEpoch, _ -> false);
    }

    /** @param isRetired whether an id must no longer be given out, although it is in a block of this broker */
    public ProducerIdManager(
            Shard shard,
            ControlTransport transport,
            RequestIdGenerator ids,
            int brokerId,
            LongSupplier brokerEpoch,
            LongPredicate isRetired) {
        this.isRetired = isRetired;
        this.shard = shard;
        this.transport = transport;
        this.ids = ids;
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
    }

    /**
     * Passes one id, or {@link #NONE}, to {@code callback}, which runs on the control event loop. May be called from
     * any thread.
     */
    public void next(LongConsumer callback) {
        shard.execute(() -> take(callback));
    }

    private void take(LongConsumer callback) {
        if (isRetired.test(next)) {
            next = end;
        }
        if (nextBlock != null && isRetired.test(nextBlock.getFirstProducerId())) {
            nextBlock = null;
        }
        if (next == end && nextBlock != null) {
            next = nextBlock.getFirstProducerId();
            end = next + nextBlock.getCount();
            nextBlock = null;
        }
        if (next < end) {
            callback.accept(next++);
        } else if (waiters.size() < MAX_WAITERS) {
            waiters.add(callback);
        } else {
            callback.accept(NONE);
        }
        if (nextBlock == null && !requestInFlight && end - next < 200) {
            requestBlock();
        }
    }

    private void requestBlock() {
        requestInFlight = true;
        var _ = transport
                .allocateProducerIds(AllocateProducerIdsRequest.newBuilder()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch.getAsLong())
                        .setRequestId(ids.next())
                        .build())
                .whenComplete(this::onResponse);
    }

    private void onResponse(@Nullable AllocateProducerIdsResponse response, @Nullable Throwable failure) {
        requestInFlight = false;
        Queue<LongConsumer> waited = new ArrayDeque<>(waiters);
        waiters.clear();
        if (response == null || response.getErrorCode() != 0) {
            LOG.warn(
                    "Failed to allocate producer ids from the controller: {}",
                    response == null ? String.valueOf(failure) : ErrorCode.forCode(response.getErrorCode()));
            waited.forEach(callback -> callback.accept(NONE));
            return;
        }
        nextBlock = response;
        waited.forEach(this::take);
    }
}
