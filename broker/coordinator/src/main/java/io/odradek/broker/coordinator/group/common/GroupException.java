package io.odradek.broker.coordinator.group.common;

import io.odradek.wire.api.ErrorCode;
import java.io.Serial;

/** Rejects a group request with a Kafka error code. No state has changed. */
public final class GroupException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final ErrorCode error;

    /**
     * @param message for the user: the object, the cause and the remedy
     */
    public GroupException(ErrorCode error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    public ErrorCode error() {
        return error;
    }
}
