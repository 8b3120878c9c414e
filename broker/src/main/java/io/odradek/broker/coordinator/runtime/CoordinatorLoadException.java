package io.odradek.broker.coordinator.runtime;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** The log of a coordinator does not say what its records should. */
final class CoordinatorLoadException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    CoordinatorLoadException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
