package io.odradek.broker.sasl;

/** Thrown when a JWT is rejected. The message is a phrase for the log and never contains the token. */
final class InvalidTokenException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidTokenException(String message) {
        super(message, null, false, false);
    }
}
