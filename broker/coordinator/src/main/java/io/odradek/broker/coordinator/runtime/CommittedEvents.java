package io.odradek.broker.coordinator.runtime;

import io.odradek.common.history.HistorySink;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;

/** Passes a coordinator's events to the node's sink once their step is committed, however long that takes. */
record CommittedEvents(Shard shard, HistorySink sink) implements ReplyTo<CoordinatorEvent> {
    @Override
    public void send(CoordinatorEvent event) {
        sink.record(event.at(shard.wallClockMs()));
    }

    @Override
    public void fail(ErrorCode error) {}

    @Override
    public boolean neverTimesOut() {
        return true;
    }
}
