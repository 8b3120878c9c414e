package io.odradek.broker.coordinator.runtime;

import io.odradek.wire.coordinator.CoordinatorRecord;

/** Effects that name the request's principal in every event that has a cause. */
record AttributedEffects(CoordinatorEffects delegate, String principal) implements CoordinatorEffects {
    @Override
    public void append(CoordinatorRecord record) {
        delegate.append(record);
    }

    @Override
    public <R> void reply(ReplyTo<R> to, R response) {
        delegate.reply(to, response);
    }

    @Override
    public void report(CoordinatorEvent event) {
        delegate.report(
                event.cause().equals(CoordinatorEvent.NO_CAUSE)
                        ? event
                        : event.withCause(event.cause().by(principal)));
    }
}
