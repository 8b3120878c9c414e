package io.odradek.broker.coordinator.runtime;

import io.odradek.wire.api.ErrorCode;

/** Captures the outcome of a request. */
final class Reply implements ReplyTo<Long> {
    private String outcome = "";

    @Override
    public void send(Long response) {
        set(response.toString());
    }

    @Override
    public void fail(ErrorCode error) {
        set(error.name());
    }

    private void set(String what) {
        if (!outcome.isEmpty()) {
            throw new AssertionError("responded twice: " + outcome + ", " + what);
        }
        outcome = what;
    }

    /** The number, the error name, or empty while pending. */
    @Override
    public String toString() {
        return outcome;
    }
}
