package io.odradek.tools.web.http;

/** A request that is not served: an HTTP status, and a sentence with cause and next step. */
public final class ConsoleException extends RuntimeException {
    private final int status;

    public ConsoleException(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    public static ConsoleException invalid(String message) {
        return new ConsoleException(400, message);
    }

    public static ConsoleException busy() {
        return new ConsoleException(503, "This console is busy with other requests: try again, or use another node's.");
    }

    public int status() {
        return status;
    }
}
