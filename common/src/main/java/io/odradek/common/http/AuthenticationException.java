package io.odradek.common.http;

import java.time.Duration;

/** The caller was not identified. The message is sent to the client, so it must not contain the credentials. */
public final class AuthenticationException extends Exception {
    private final Duration retryAfter;

    /** Missing or wrong credentials: status 401, which clients do not retry. */
    public AuthenticationException(String message) {
        this(message, Duration.ZERO);
    }

    /** With a positive delay, the credentials cannot be checked now, as during a login rate limit: status 503. */
    public AuthenticationException(String message, Duration retryAfter) {
        super(message, null, false, false);
        this.retryAfter = retryAfter;
    }

    public Duration retryAfter() {
        return retryAfter;
    }
}
