package io.odradek.broker.mirror.host;

import io.odradek.wire.api.ErrorCode;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An expected failure of a mirror's work. Its message is for the operator. */
public final class MirrorException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final Logger LOG = LoggerFactory.getLogger(MirrorException.class);

    private final ErrorCode error;

    public MirrorException(ErrorCode error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    /** One that is expected to pass by itself. */
    public static MirrorException retriable(String message) {
        return new MirrorException(ErrorCode.REQUEST_TIMED_OUT, message);
    }

    /** Does nothing for NONE. */
    public static void check(short code, String action) {
        if (code != 0) {
            throw new MirrorException(
                    ErrorCode.forCode(code), "Failed to %s: %s.".formatted(action, ErrorCode.forCode(code)));
        }
    }

    /** Unwraps the failure of a future. Anything unexpected is logged. */
    public static MirrorException of(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof MirrorException known) {
            return known;
        }
        LOG.error("Unexpected failure of a cluster mirror", cause);
        return new MirrorException(ErrorCode.UNKNOWN_SERVER_ERROR, "Unexpected failure: " + cause);
    }

    public ErrorCode error() {
        return error;
    }

    /** Whether retries will fail until an operator changes something. */
    public boolean needsOperator() {
        return switch (error) {
            case SASL_AUTHENTICATION_FAILED,
                    UNSUPPORTED_SASL_MECHANISM,
                    ILLEGAL_SASL_STATE,
                    TOPIC_AUTHORIZATION_FAILED,
                    CLUSTER_AUTHORIZATION_FAILED,
                    INCONSISTENT_CLUSTER_ID,
                    UNSUPPORTED_VERSION,
                    INVALID_CONFIG,
                    RESOURCE_NOT_FOUND,
                    CORRUPT_MESSAGE -> true;
            default -> false;
        };
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNullElse(super.getMessage(), "");
    }
}
