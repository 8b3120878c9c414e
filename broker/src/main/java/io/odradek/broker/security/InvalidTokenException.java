package io.odradek.broker.security;

/** A JWT is refused. The message is a clause for the log, without the token. */
final class InvalidTokenException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidTokenException(String message) {
        super(message, null, false, false);
    }
}
