package io.odradek.common.http;

import java.util.List;

/** Identifies the caller of every request. Any other exception than the declared one fails the request with status 500. */
public interface Authenticator {
    Caller authenticate(Credentials credentials, Peer peer) throws AuthenticationException;

    /** The values of {@code WWW-Authenticate} in a response with status 401, such as {@code Basic realm="odradek"}. */
    List<String> challenges();

    /**
     * Whether a client without credentials or a certificate is accepted. A loopback server then checks the {@code Host}
     * header, and every server treats an {@code Authorization} header that it cannot parse as absent.
     */
    boolean acceptsAnonymous();
}
