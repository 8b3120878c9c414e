package io.odradek.broker.coordinator.runtime;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A coordinator's log is unreadable or contains an invalid record. */
final class CoordinatorLoadException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    CoordinatorLoadException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
