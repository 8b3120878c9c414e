package io.odradek.broker.net;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.Optional;

/** Serves one API. What is registered is what ApiVersions tells clients. */
public interface ApiHandler<Q extends Request> {

    ApiKey key();

    /** The oldest version whose meaning this handler keeps. */
    short minVersion();

    short maxVersion();

    /** Whether ApiVersions tells of it now. Who asks for it all the same is served. */
    default boolean isAdvertised() {
        return true;
    }

    /**
     * Handles {@code request}. Called on the connection's shard, in the order of arrival; must not
     * block. Answers through {@code responder}, now or later.
     */
    void handle(RequestContext context, Q request, Responder responder);

    /**
     * The answer in which every part of {@code request} failed with {@code error}: when {@link
     * #handle} threw, or when the client may not have it. Empty when the protocol has no place for
     * it; then the connection is closed.
     *
     * @param message a sentence, where the protocol has a place for it
     */
    default Optional<Response> failure(RequestContext context, Q request, ErrorCode error, String message) {
        return Optional.empty();
    }

    /**
     * The answer, in version 0, to a version outside the range. Empty, as for all but ApiVersions:
     * the connection is closed.
     */
    default Optional<Response> unsupportedVersion() {
        return Optional.empty();
    }
}
