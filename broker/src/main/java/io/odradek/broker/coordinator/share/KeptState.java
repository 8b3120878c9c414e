package io.odradek.broker.coordinator.share;

import io.odradek.wire.coordinator.ShareSnapshotValue;
import io.odradek.wire.coordinator.ShareUpdateValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One share partition in its coordinator. Changed by replay alone. */
final class KeptState {
    private final int snapshotEpoch;
    private final int stateEpoch;
    private final long createdMs;
    private final Spans<Delivery> records = new Spans<>();
    private final Trail trail;
    private int leaderEpoch;
    private long startOffset;

    /** @param before what the snapshot replaces, if anything */
    KeptState(ShareSnapshotValue snapshot, @Nullable KeptState before) {
        this.snapshotEpoch = snapshot.snapshotEpoch();
        this.stateEpoch = snapshot.stateEpoch();
        this.createdMs = snapshot.createTimestamp();
        this.leaderEpoch = snapshot.leaderEpoch();
        this.startOffset = snapshot.startOffset();
        if (before != null && before.stateEpoch == stateEpoch && before.snapshotEpoch + 1 == snapshotEpoch) {
            trail = before.trail;
            trail.restated(snapshotEpoch);
        } else {
            trail = new Trail(snapshotEpoch);
        }
        for (ShareSnapshotValue.StateBatch batch : snapshot.stateBatches()) {
            merge(Delivery.span(batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()));
        }
    }

    void replay(ShareUpdateValue update) {
        leaderEpoch = Math.max(leaderEpoch, update.leaderEpoch());
        startOffset = Math.max(startOffset, update.startOffset());
        records.removeBelow(startOffset);
        for (ShareUpdateValue.StateBatch batch : update.stateBatches()) {
            merge(Delivery.span(batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()));
            trail.add(batch.firstOffset(), batch.lastOffset());
        }
        // Beyond that, the whole state is the shorter answer.
        trail.keep(records.spans());
    }

    /** Nothing goes back, so a write that is repeated, or overtaken by the next one, does no harm. */
    private void merge(Span<Delivery> news) {
        long first = Math.max(Math.max(0, startOffset), news.first());
        if (first > news.last() || news.last() == Long.MAX_VALUE) {
            return;
        }
        List<Span<Delivery>> known = records.within(first, news.last());
        records.put(first, news.last(), news.value());
        for (Span<Delivery> span : known) {
            if (span.value().isBeyond(news.value())) {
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

    long mark() {
        return trail.mark();
    }

    /** With at least the records that have changed since {@code mark}. */
    ShareState stateSince(long mark) {
        return trail.since(mark)
                .map(steps -> {
                    Spans<Delivery> changed = new Spans<>();
                    for (Trail.Step step : steps) {
                        if (step.first() <= step.last()) {
                            records.within(step.first(), step.last())
                                    .forEach(span -> changed.put(span.first(), span.last(), span.value()));
                        }
                    }
                    return new ShareState(stateEpoch, leaderEpoch, startOffset, changed.all());
                })
                .orElseGet(this::state);
    }

    /** Whether there is anything new in it. */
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
                Delivery.batches(change.records(), ShareUpdateValue.StateBatch::new));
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
                Delivery.batches(state.records(), ShareSnapshotValue.StateBatch::new));
    }
}
