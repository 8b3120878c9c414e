package io.odradek.it.chaos.environment;

/** A prerequisite of a chaos run is missing. The message says which, and how to provide it. */
public final class CannotRunException extends RuntimeException {
    public CannotRunException(String message) {
        super(message);
    }
}
