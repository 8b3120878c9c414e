package io.odradek.broker.tls;

import java.io.IOException;

/**
 * Thrown when a keystore, truststore or TLS setting cannot be used. The message names the setting, the file and the
 * cause.
 */
public final class TlsException extends IOException {
    private static final long serialVersionUID = 1;

    /** Returns the message of the root cause, which identifies the certificate or file and the problem. */
    public static String reason(Throwable e) {
        Throwable inner = e;
        while (inner.getCause() != null) {
            inner = inner.getCause();
        }
        String message = inner.getMessage();
        return message == null ? inner.getClass().getSimpleName() : message;
    }

    TlsException(String message) {
        super(message);
    }

    TlsException(String message, Throwable cause) {
        super(message, cause);
    }
}
