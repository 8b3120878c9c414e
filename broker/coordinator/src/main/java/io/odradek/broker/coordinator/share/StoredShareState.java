package io.odradek.broker.coordinator.share;

import io.odradek.wire.coordinator.ShareSnapshotValue;
import io.odradek.wire.coordinator.ShareUpdateValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of one share partition in the share coordinator. Changed only by replaying records. */
final class StoredShareState {
    private final int snapshotEpoch;
    private final int stateEpoch;
    private final long createdMs;
    private final OffsetSpanMap<DeliveryStatus> records = new OffsetSpanMap<>();
    private final ShareStateDeltaLog deltaLog;
    private int leaderEpoch;
    private long startOffset;

    /** @param before what the snapshot replaces, if anything */
    StoredShareState(ShareSnapshotValue snapshot, @Nullable StoredShareState before) {
        this.snapshotEpoch = snapshot.snapshotEpoch();
        this.stateEpoch = snapshot.stateEpoch();
        this.createdMs = snapshot.createTimestamp();
        this.leaderEpoch = snapshot.leaderEpoch();
        this.startOffset = snapshot.startOffset();
        if (before != null && before.stateEpoch == stateEpoch && before.snapshotEpoch + 1 == snapshotEpoch) {
            deltaLog = before.deltaLog;
            deltaLog.onSnapshot(snapshotEpoch);
        } else {
            deltaLog = new ShareStateDeltaLog(snapshotEpoch);
        }
        for (ShareSnapshotValue.StateBatch batch : snapshot.stateBatches()) {
            merge(DeliveryStatus.span(
                    batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()));
        }
    }

    void replay(ShareUpdateValue update) {
        leaderEpoch = Math.max(leaderEpoch, update.leaderEpoch());
        startOffset = Math.max(startOffset, update.startOffset());
        records.removeBelow(startOffset);
        for (ShareUpdateValue.StateBatch batch : update.stateBatches()) {
            merge(DeliveryStatus.span(
                    batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()));
            deltaLog.add(batch.firstOffset(), batch.lastOffset());
        }
        // With more changes than spans, the whole state is the smaller response.
        deltaLog.trimTo(records.spans());
    }

    /** State never regresses, so a duplicate or reordered write is harmless. */
    private void merge(OffsetSpan<DeliveryStatus> update) {
        long first = Math.max(Math.max(0, startOffset), update.first());
        if (first > update.last() || update.last() == Long.MAX_VALUE) {
            return;
        }
        List<OffsetSpan<DeliveryStatus>> known = records.within(first, update.last());
        records.put(first, update.last(), update.value());
        for (OffsetSpan<DeliveryStatus> span : known) {
            if (span.value().isLaterThan(update.value())) {
                records.put(span.first(), span.last(), span.value());
            }
        }
    }

    int stateEpoch() {
        return stateEpoch;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    int spans() {
        return records.spans();
    }

    ShareState state() {
        return new ShareState(stateEpoch, leaderEpoch, startOffset, records.all());
    }

    long version() {
        return deltaLog.version();
    }

    /** The state with at least the records that have changed since {@code version}. */
    ShareState stateSince(long version) {
        return deltaLog.since(version)
                .map(changes -> {
                    OffsetSpanMap<DeliveryStatus> changed = new OffsetSpanMap<>();
                    for (ShareStateDeltaLog.Change change : changes) {
                        if (change.first() <= change.last()) {
                            records.within(change.first(), change.last())
                                    .forEach(span -> changed.put(span.first(), span.last(), span.value()));
                        }
                    }
                    return new ShareState(stateEpoch, leaderEpoch, startOffset, changed.all());
                })
                .orElseGet(this::state);
    }

    /** Whether {@code change} contains anything new. */
    boolean isChangedBy(ShareState change) {
        return change.leaderEpoch() > leaderEpoch
                || change.startOffset() > startOffset
                || !change.records().isEmpty();
    }

    ShareUpdateValue update(ShareState change) {
        return new ShareUpdateValue(
                snapshotEpoch,
                Math.max(leaderEpoch, change.leaderEpoch()),
                Math.max(startOffset, change.startOffset()),
                -1,
                DeliveryStatus.batches(change.records(), ShareUpdateValue.StateBatch::new));
    }

    ShareSnapshotValue nextSnapshot(long nowMs) {
        return snapshot(snapshotEpoch + 1, state(), createdMs, nowMs);
    }

    static ShareSnapshotValue snapshot(int snapshotEpoch, ShareState state, long createdMs, long nowMs) {
        return new ShareSnapshotValue(
                snapshotEpoch,
                state.stateEpoch(),
                state.leaderEpoch(),
                state.startOffset(),
                state.done(),
                createdMs,
                nowMs,
                DeliveryStatus.batches(state.records(), ShareSnapshotValue.StateBatch::new));
    }
}
