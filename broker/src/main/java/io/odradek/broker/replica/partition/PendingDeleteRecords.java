package io.odradek.broker.replica.partition;

import io.odradek.broker.wait.OffsetWaiters;
import io.odradek.wire.api.ErrorCode;

/**
 * Who waits until records are gone from every in-sync replica of one partition (KIP-107). Confined
 * to its shard.
 */
final class PendingDeleteRecords {
    private record Waiter(DeleteRecordsSink sink, int index) {}

    private final OffsetWaiters<Waiter> waiting = new OffsetWaiters<>();

    /** Answers when the low watermark reaches {@code offset}. */
    void add(long offset, int index, DeleteRecordsSink sink) {
        waiting.add(offset, new Waiter(sink, index));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void onLowWatermark(long lowWatermark) {
        waiting.release(lowWatermark, waiter -> waiter.sink.deleted(waiter.index, ErrorCode.NONE, lowWatermark));
    }

    /** Somebody else leads. */
    void onRoleEnded() {
        waiting.releaseAll(waiter -> waiter.sink.deleted(waiter.index, ErrorCode.NOT_LEADER_OR_FOLLOWER, -1));
    }
}
