package io.odradek.broker.coordinator.runtime;

import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.ArrayList;
import java.util.List;

/** What one step decided. Nothing leaves before the step is over. */
final class StepEffects implements CoordinatorEffects {
    /** An answer with its addressee. */
    record PendingReply<R>(ReplyTo<R> to, R response) {
        void send() {
            to.send(response);
        }
    }

    private final List<CoordinatorRecord> records = new ArrayList<>();
    private final List<PendingReply<?>> responses = new ArrayList<>(1);

    @Override
    public void append(CoordinatorRecord record) {
        records.add(record);
    }

    @Override
    public <R> void reply(ReplyTo<R> to, R response) {
        responses.add(new PendingReply<>(to, response));
    }

    List<CoordinatorRecord> records() {
        return records;
    }

    List<PendingReply<?>> responses() {
        return responses;
    }
}
