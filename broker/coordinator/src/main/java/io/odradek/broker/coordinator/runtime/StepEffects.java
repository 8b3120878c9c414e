package io.odradek.broker.coordinator.runtime;

import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.ArrayList;
import java.util.List;

/** Buffers the records and responses of one step, so that nothing is released before the step completes. */
final class StepEffects implements CoordinatorEffects {
    /** A response with its destination. */
    record PendingReply<R>(ReplyTo<R> to, R response) {
        void send() {
            to.send(response);
        }
    }

    private final List<CoordinatorRecord> records = new ArrayList<>();
    private final List<PendingReply<?>> responses = new ArrayList<>(1);
    private final ReplyTo<CoordinatorEvent> events;

    /** @param events the destination of the step's events, which wait for the commit among its responses */
    StepEffects(ReplyTo<CoordinatorEvent> events) {
        this.events = events;
    }

    @Override
    public void append(CoordinatorRecord record) {
        records.add(record);
    }

    @Override
    public <R> void reply(ReplyTo<R> to, R response) {
        responses.add(new PendingReply<>(to, response));
    }

    @Override
    public void report(CoordinatorEvent event) {
        reply(events, event);
    }

    List<CoordinatorRecord> records() {
        return records;
    }

    List<PendingReply<?>> responses() {
        return responses;
    }
}
