package io.odradek.broker.coordinator.runtime;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySubject;
import io.odradek.controller.image.Cause;

/** A state change that a coordinator step reports for the server log and the history. The runtime adds the time. */
public record CoordinatorEvent(EventKind kind, HistorySubject subject, String oldValue, String newValue, Cause cause) {
    /** For an event that only completes an earlier one. */
    public static final Cause NO_CAUSE = new Cause("", "", "");

    public CoordinatorEvent withCause(Cause newCause) {
        return new CoordinatorEvent(kind, subject, oldValue, newValue, newCause);
    }

    HistoryEvent at(long wallMs) {
        return cause.event(wallMs, kind, subject).change(oldValue, newValue).build();
    }
}
