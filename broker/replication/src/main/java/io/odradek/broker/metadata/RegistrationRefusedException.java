package io.odradek.broker.metadata;

/**
 * Thrown when this broker cannot register with any controller and retrying will not help. The message is for the
 * operator.
 */
public final class RegistrationRefusedException extends RuntimeException {
    public RegistrationRefusedException(String message) {
        super(message);
    }
}
