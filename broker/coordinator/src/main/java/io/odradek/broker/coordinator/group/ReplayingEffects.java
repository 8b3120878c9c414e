package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.function.Consumer;

/** Effects that replay each record as it is appended, so that the rest of the step sees the new state. */
record ReplayingEffects(CoordinatorEffects delegate, Consumer<CoordinatorRecord> replay) implements CoordinatorEffects {
    @Override
    public void append(CoordinatorRecord record) {
        replay.accept(record);
        delegate.append(record);
    }

    @Override
    public <R> void reply(ReplyTo<R> to, R response) {
        delegate.reply(to, response);
    }
}
