package io.odradek.broker.net;

/** Thrown when a response could not be written completely. */
final class ResponseWriteException extends Exception {
    private static final long serialVersionUID = 1;

    ResponseWriteException(String message, Throwable cause) {
        super(message, cause);
    }

    ResponseWriteException(InFlightRequest inFlightRequest, Throwable cause) {
        super(
                "Failed to write the response to %s version %d".formatted(inFlightRequest.key, inFlightRequest.version),
                cause);
    }
}
