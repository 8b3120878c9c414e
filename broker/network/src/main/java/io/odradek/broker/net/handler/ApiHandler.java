package io.odradek.broker.net.handler;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.Optional;

/** Handles one Kafka API. ApiVersions advertises the registered handlers and their version ranges. */
public interface ApiHandler<Q extends Request> {

    ApiKey key();

    default short minVersion() {
        return key().minVersion();
    }

    /** {@code EveryVersionTest} reports it if a newer specification raises it. */
    default short maxVersion() {
        return key().latestStableVersion();
    }

    /** Whether ApiVersions currently advertises this API. Requests are served even if it does not. */
    default boolean isAdvertised() {
        return true;
    }

    /**
     * Handles {@code request}. Called on the connection's event loop, in arrival order; must not block. Responds
     * through {@code responder}, immediately or later.
     */
    void handle(RequestContext context, Q request, Responder responder);

    /**
     * Builds the response in which every part of {@code request} has failed with {@code error}. Used when
     * {@link #handle} throws or the client is not authorized. Empty if the protocol cannot express the error; the
     * connection is then closed.
     *
     * @param message the error message, used if the response has a field for it
     */
    default Optional<Response> failure(RequestContext context, Q request, ErrorCode error, String message) {
        return Optional.empty();
    }

    /**
     * Returns the version 0 response to an unsupported version. If empty, as for every API except ApiVersions, the
     * connection is closed.
     */
    default Optional<Response> unsupportedVersion() {
        return Optional.empty();
    }
}
