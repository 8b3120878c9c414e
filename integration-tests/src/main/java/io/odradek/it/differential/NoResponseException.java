package io.odradek.it.differential;

import org.jspecify.annotations.Nullable;

/** A server closed the connection, or did not respond or reach an expected state in time. */
final class NoResponseException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NoResponseException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
