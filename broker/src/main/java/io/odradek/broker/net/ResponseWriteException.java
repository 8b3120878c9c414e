package io.odradek.broker.net;

/** An answer could not be written to its end. */
final class ResponseWriteException extends Exception {
    private static final long serialVersionUID = 1;

    ResponseWriteException(String message, Throwable cause) {
        super(message, cause);
    }

    ResponseWriteException(InFlightRequest inFlightRequest, Throwable cause) {
        super("The answer to %s version %d cannot be written".formatted(inFlightRequest.key, inFlightRequest.version), cause);
    }
}
