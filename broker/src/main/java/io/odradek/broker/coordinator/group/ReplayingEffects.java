package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.function.Consumer;

/** Effects of which each record has been replayed when the next is decided. */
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
