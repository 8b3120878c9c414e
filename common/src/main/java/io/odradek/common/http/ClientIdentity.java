package io.odradek.common.http;

import java.util.Map;
import java.util.Optional;

/** The credentials with which Kafka clients act for a caller. Thread-safe. */
public interface ClientIdentity {
    /**
     * Callers with equal keys may share a client. They can have different principals, so a key does not show who owns
     * a consumer instance. It contains no secret.
     */
    String key();

    /** The properties for Apache's client: servers, client id, TLS and SASL. They contain secrets. */
    Map<String, String> settings();

    /**
     * The newest OAuth token of the callers with this key; empty unless they use OAUTHBEARER. A client must read it at
     * every authentication, because the token changes while the key stays the same. Does not block.
     */
    Optional<String> bearerToken();

    /**
     * Whether the caller's credentials still hold; for a bearer token, the newest one. Once it is false, close the
     * consumer instances that the caller created. May block.
     */
    boolean isValid();
}
